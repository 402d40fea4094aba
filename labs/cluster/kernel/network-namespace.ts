import type { Connection } from './connection.ts';
import type { DatagramSocket } from './datagram-socket.ts';
import type { Host } from './host.ts';
import type { Listener } from './listener.ts';
import { PacketFilter } from './packet-filter.ts';
import type { RawSocket } from './raw-socket.ts';

/**
 * A Linux network namespace: IP addresses, sockets and a packet filter. Each host has one, and so
 * does each pod without `hostNetwork`, whose packets its host forwards.
 *
 * A namespace has no listeners or connections once it is closed or its host is powered off.
 */
export class NetworkNamespace {
  readonly host: Host;
  /** Permanent IP addresses. The first is the default source address. */
  readonly addresses: readonly string[];
  /** The virtual IPs currently held, with their prefix lengths. */
  readonly movableAddresses = new Map<string, number>();
  /** The ARP cache for virtual IPs. */
  readonly neighbours = new Map<string, NetworkNamespace>();
  /** TCP listeners, by port. */
  readonly listeners = new Map<number, Listener>();
  /** For observers: when each port was first listened on. */
  readonly firstListenUs = new Map<number, number>();
  /** For observers: when a listener last closed each port. */
  readonly closedPortsUs = new Map<number, number>();
  readonly rawSockets = new Set<RawSocket>();
  /** UDP sockets, by port. */
  readonly datagramSockets = new Map<number, DatagramSocket>();
  readonly filter = new PacketFilter();
  readonly connections = new Set<Connection>();
  #isClosed = false;
  #nextPort = 32_768;

  constructor(host: Host, addresses: readonly string[]) {
    this.host = host;
    this.addresses = addresses;
    host.kernel.network.attach(this);
  }

  get isUp(): boolean {
    return this.host.isOn && !this.#isClosed;
  }

  /** True for a permanent address or a currently held virtual IP. */
  holds(address: string): boolean {
    return this.addresses.includes(address) || this.movableAddresses.has(address);
  }

  /** Adds a virtual IP without announcing it. Another host may hold it at the same time. */
  takeAddress(address: string, prefixLength = 32): void {
    if (this.movableAddresses.has(address)) return;
    this.movableAddresses.set(address, prefixLength);
    this.host.kernel.network.moveAddress(address, this, true);
  }

  /** Releases a virtual IP. Returns false if it wasn't held. */
  giveUpAddress(address: string): boolean {
    if (!this.movableAddresses.delete(address)) return false;
    this.host.kernel.network.moveAddress(address, this, false);
    return true;
  }

  /** Sends a gratuitous ARP for the address. */
  announce(address: string): void {
    this.host.kernel.network.announce(address, this);
  }

  /**
   * Picks the source IP for packets to `to`. Traffic from a host to its own pods, and a pod's
   * hairpin traffic to itself, comes from the pod CIDR's gateway.
   *
   * @param wanted The address that was dialled.
   * @param reached The address after DNAT.
   */
  sourceFor(to: NetworkNamespace, wanted: string, reached: string): string {
    const { netns, podRange } = this.host;
    if (to === this && wanted === reached) return reached;
    const isOwnPod = to !== netns && to.host === this.host;
    const isFromHere = to === this || (this === netns && !this.holds(wanted));
    return (isOwnPod && isFromHere && podRange?.gateway) || this.addresses[0]!;
  }

  /** Returns the next port in Linux's ephemeral range. */
  takePort(): number {
    const port = this.#nextPort;
    this.#nextPort = port === 60_999 ? 32_768 : port + 1;
    return port;
  }

  /** Clears all in-memory network state. */
  losePower(): void {
    for (const connection of [...this.connections]) connection.discard();
    this.listeners.clear();
    this.datagramSockets.clear();
    for (const address of this.movableAddresses.keys()) this.giveUpAddress(address);
    this.neighbours.clear();
    this.filter.clear();
  }

  /** Destroys the namespace and drops its sockets and connections. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.losePower();
    this.host.kernel.network.detach(this);
    this.host.namespaces.delete(this);
  }
}
