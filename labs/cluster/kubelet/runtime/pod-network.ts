import {
  addressAt,
  parseRange,
  type AddressRange,
  type Destination,
  type NetworkNamespace,
  type DnatRule,
} from '../../kernel/index.ts';
import type { Machine } from '../../machine/index.ts';
import { HostLocal } from './host-local.ts';

export const CNI_FOLDER = '/etc/cni/net.d';
/** Source: containerd internal/cri/server/update_runtime_config.go `cniConfigFileName` */
const CONFIGURATION = `${CNI_FOLDER}/10-containerd-net.conflist`;
const NAME = 'containerd-net';
const CONFIGURATIONS = /\.(conf|conflist|json)$/;
const NOT_INITIALIZED = 'cni plugin not initialized';

export interface PortMapping {
  readonly hostPort: number;
  readonly containerPort: number;
  /** The node IP to listen on. Defaults to all of them. */
  readonly hostIp?: string;
}

/**
 * A node's pod network, as the CNI plugins set it up: a bridge with the first IP of the node's pod
 * CIDR, an IP for each pod, and host port mappings.
 *
 * containerd writes the CNI configuration file once the kubelet passes it the pod CIDR, so no pod
 * gets a network before that. Changes to the file take effect on the next `load`.
 *
 * The plugins aren't separate binaries here, and only the configuration's subnet has an effect.
 *
 * Source: containerd docs/cri/config.md "CNI Config Template"; containernetworking/plugins bridge,
 * host-local, portmap
 */
export class PodNetwork {
  readonly #machine: Machine;
  readonly #addresses: HostLocal;
  /** Host port DNAT rules, by sandbox ID. */
  readonly #rules = new Map<string, DnatRule>();
  #range: AddressRange | undefined;
  /** The loaded configuration, unless it's the one that containerd writes. */
  custom: { readonly path: string; readonly text: string } | undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
    this.#addresses = new HostLocal(machine.files, `/var/lib/cni/networks/${NAME}`);
  }

  /** Why the pod network isn't ready, or undefined if it is. */
  get fault(): string | undefined {
    return this.#range === undefined ? NOT_INITIALIZED : undefined;
  }

  /**
   * Loads the first configuration file in the CNI directory, and returns the error, if any.
   *
   * Source: containerd/go-cni opts.go `loadFromConfDir`
   */
  load(): string | undefined {
    const { files } = this.#machine;
    const [name] = (files.list(CNI_FOLDER) ?? []).filter((one) => CONFIGURATIONS.test(one));
    const text = name === undefined ? '' : (files.read(`${CNI_FOLDER}/${name}`) ?? '');
    const subnet = /"subnet":\s*"([^"]*)"/.exec(text)?.[1] ?? '';
    this.#range = parseRange(subnet);
    const isCustom = this.#range !== undefined && text !== formatConfiguration(subnet);
    this.custom = isCustom ? { path: `${CNI_FOLDER}/${name}`, text } : undefined;
    if (this.#range !== undefined) return undefined;
    const why =
      name === undefined
        ? `no network config found in ${CNI_FOLDER}: ${NOT_INITIALIZED}`
        : `failed to load CNI config list file ${CNI_FOLDER}/${name}: this lab only reads files ` +
          'with a "subnet": invalid cni config';
    return `cni config load failed: ${why}: failed to load cni config`;
  }

  /** Writes a CNI configuration for the pod CIDR, unless a usable one exists. */
  configure(podCidr: string): void {
    if (this.#range !== undefined || this.load() === undefined) return;
    this.#machine.install(CONFIGURATION, formatConfiguration(podCidr));
    this.load();
  }

  /** Sets up a sandbox's network for `pod` (`namespace/name`), or returns the plugin's error. */
  add(id: string, pod: string, mappings: readonly PortMapping[]): NetworkNamespace | string {
    const range = this.#range;
    if (range === undefined) return NOT_INITIALIZED;
    const gateway = addressAt(range, 1);
    const reserved = this.#addresses.reserve(range, gateway, id, (next, isFree) =>
      this.#machine.kernel.decisions.decide(`ip/${pod}`, next, isFree),
    );
    if (typeof reserved === 'string') {
      return `plugin type="bridge" name="${NAME}" failed (add): ${reserved}`;
    }
    const machine = this.#machine;
    machine.kernel.network.setPodRange(machine, { ...range, gateway });
    const netns = machine.addNamespace(reserved.address);
    if (mappings.length > 0) {
      const rule = this.#portMapRule(mappings, netns);
      this.#rules.set(id, rule);
      machine.netns.filter.translations.add(rule);
    }
    return netns;
  }

  /** Tears down a sandbox's network and releases its IP. Returns the plugin's error, if any. */
  remove(id: string, netns: NetworkNamespace): string | undefined {
    if (this.#range === undefined) return NOT_INITIALIZED;
    const rule = this.#rules.get(id);
    if (rule) this.#machine.netns.filter.translations.delete(rule);
    this.#rules.delete(id);
    netns.close();
    this.#addresses.release(netns.addresses[0]!, id);
    return undefined;
  }

  /** The `portmap` plugin's DNAT rule. Without `hostIp`, it matches every IP of the node. */
  #portMapRule(mappings: readonly PortMapping[], pod: NetworkNamespace): DnatRule {
    const { netns, podRange } = this.#machine;
    const isOurs = ({ address }: Destination, from: NetworkNamespace): boolean =>
      netns.holds(address) ||
      address === podRange?.gateway ||
      (address.startsWith('127.') && from === netns);
    return (wanted, from) => {
      if (wanted.protocol === 'UDP' || !isOurs(wanted, from)) return undefined;
      const found = mappings.find(
        ({ hostIp, hostPort }) =>
          hostPort === wanted.port && (hostIp === undefined || hostIp === wanted.address),
      );
      return found && { address: pod.addresses[0]!, port: found.containerPort };
    };
  }
}

function formatConfiguration(podCidr: string): string {
  const ipam = { type: 'host-local', subnet: podCidr, routes: [{ dst: '0.0.0.0/0' }] };
  const bridge = { type: 'bridge', bridge: 'cni0', isGateway: true, ipMasq: false, ipam };
  const portmap = { type: 'portmap', capabilities: { portMappings: true } };
  const plugins = [bridge, portmap];
  const text = JSON.stringify({ cniVersion: '1.0.0', name: NAME, plugins }, undefined, 2);
  return `${text}\n`;
}
