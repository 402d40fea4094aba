import { Connection, type Route } from './connection.ts';
import type { Listener } from './listener.ts';
import type { Network } from './network.ts';
import type { NetworkNamespace } from './network-namespace.ts';
import type { Destination } from './packet-filter.ts';
import type { Process } from './process.ts';
import type { SynStep } from './tap.ts';
import { SECOND } from './time.ts';
import type { CancelWait, Wait } from './wait.ts';

export type DialError = 'ECONNREFUSED' | 'ETIMEDOUT' | 'EHOSTUNREACH';

/** Linux sends three ARP requests (`mcast_solicit`), a second apart, before giving up. */
export const ARP_TIMEOUT_US = 3 * SECOND;

export function isLoopback(address: string): boolean {
  return address.startsWith('127.');
}

/**
 * The TCP handshake. The SYN is retransmitted after 1 s, 2 s, 4 s and so on until it is answered.
 * `wanted` is the dialled destination, and `to` is the destination after local DNAT.
 */
export function handshake(
  network: Network,
  process: Process,
  wanted: Destination,
  to: Destination,
): Wait<Connection | DialError> {
  return {
    arm(wake, timers) {
      let retry: CancelWait = () => undefined;
      let isOver = false;
      const finish = (result: Connection | DialError): void => {
        if (isOver) return;
        isOver = true;
        retry();
        wake(result);
      };
      const syn = new Syn(network, process.netns, to, {
        accepted: (listener, route) => {
          if (!isOver) finish(Connection.open(process, listener, wanted, route));
        },
        failed: finish,
        forwarded: (reached) => {
          for (const tap of network.taps) tap.forwarded?.(process, reached);
        },
        stepped: (step) => {
          if (!isOver) network.noteStep(process, wanted, step);
        },
      });
      const send = (waitUs: number): void => {
        syn.send();
        retry = timers.after(waitUs, () => send(waitUs * 2));
      };
      send(SECOND);
      return () => {
        isOver = true;
        retry();
      };
    },
  };
}

interface Outcome {
  readonly accepted: (listener: Listener, route: Route) => void;
  readonly failed: (why: DialError) => void;
  readonly forwarded: (reached: Destination) => void;
  readonly stepped: (step: SynStep) => void;
}

/** Routes a connection's SYN to its destination. */
class Syn {
  readonly #network: Network;
  readonly #from: NetworkNamespace;
  readonly #to: Destination;
  readonly #outcome: Outcome;
  /** Each host's DNAT result, kept so that retransmissions go to the same backend. */
  #translations: Map<NetworkNamespace, Destination> | undefined;

  constructor(network: Network, from: NetworkNamespace, to: Destination, outcome: Outcome) {
    this.#network = network;
    this.#from = from;
    this.#to = to;
    this.#outcome = outcome;
  }

  send(): void {
    if (this.#to.isDropped) return;
    const target = this.#network.find(this.#to.address, this.#from);
    if (target === undefined) this.#miss(this.#from, this.#to);
    else {
      const { port } = this.#to;
      const passage = { ports: { destination: port } };
      const arrive = (): void => this.#arrive(target);
      const arrivesAtUs = this.#network.transmit(this.#from, target, arrive, 0, passage);
      if (arrivesAtUs === undefined) this.#outcome.stepped({ kind: 'lost', at: target, port });
    }
  }

  /** Handles a SYN that reaches `target`, whose DNAT rules may redirect it to a pod on any node. */
  #arrive(target: NetworkNamespace): void {
    const to = this.#to;
    const isFromOutside = target.host !== this.#from.host;
    const reached = isFromOutside ? this.#translateAt(target) : to;
    if (reached !== to) this.#outcome.stepped({ kind: 'translated', at: target, to: reached });
    if (reached.isDropped) return;
    if (reached === to) {
      this.#answer(target, { address: to.address }, to.port);
      return;
    }
    this.#outcome.forwarded(reached);
    const pod = this.#network.find(reached.address, target);
    const { address, port } = reached;
    if (pod === undefined) this.#miss(target, reached);
    else if (pod.host === target.host) this.#answer(pod, { address }, port);
    else {
      const route = { address, via: target };
      const arrivesAtUs = this.#network.transmit(target, pod, () => this.#answer(pod, route, port));
      if (arrivesAtUs === undefined) this.#outcome.stepped({ kind: 'lost', at: pod, port });
    }
  }

  #translateAt(target: NetworkNamespace): Destination {
    const known = this.#translations?.get(target);
    if (known !== undefined) return known;
    const to = target.filter.translate(this.#to, this.#from);
    if (!to.isDropped) (this.#translations ??= new Map()).set(target, to);
    return to;
  }

  #answer(target: NetworkNamespace, route: Route, port: number): void {
    const { accepted, failed, stepped } = this.#outcome;
    const listener = target.listeners.get(port);
    const wasOpen = listener?.isBoundTo(route.address);
    const arrive = (): void => {
      if (listener && wasOpen && target.listeners.get(port) === listener) {
        accepted(listener, route);
        return;
      }
      if (wasOpen) stepped({ kind: 'refused', at: target, port });
      failed('ECONNREFUSED');
    };
    const passage = { via: route.via, ports: { source: port } };
    const arrivesAtUs = this.#network.transmit(target, this.#from, arrive, 0, passage);
    if (arrivesAtUs === undefined) stepped({ kind: 'lost', at: target, port });
    else if (!wasOpen) stepped({ kind: 'refused', at: target, port });
  }

  /** Handles an unassigned pod IP: the node's ARP lookup times out and it reports EHOSTUNREACH. */
  #miss(at: NetworkNamespace, to: Destination): void {
    const network = this.#network;
    const { address } = to;
    const router = network.routerTo(address)?.netns;
    if (router === undefined) {
      this.#outcome.stepped({ kind: 'unassigned', to, isLost: false });
      return;
    }
    const arrivesAtUs = network.transmit(at, router, () => {
      network.kernel.after(ARP_TIMEOUT_US, () => {
        if (network.find(address, router) !== undefined) return;
        const via = at === this.#from ? undefined : at;
        network.transmit(router, this.#from, () => this.#outcome.failed('EHOSTUNREACH'), 0, {
          via,
        });
      });
    });
    this.#outcome.stepped({ kind: 'unassigned', to, isLost: arrivesAtUs === undefined });
  }
}
