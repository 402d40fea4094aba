/* Pairs the team's hosts with the lab's. */
import type { MachineSpec, TopologySpec } from '../topology/spec.ts';
import type { Place } from './inventory.ts';
import { describeName } from './placeholders.ts';

export const IP_ADDRESS = /^\d+\.\d+\.\d+\.\d+$/;
const ROLES = {
  any: 'workstation',
  node: 'worker',
  'control-plane': 'control-plane',
  etcd: 'etcd',
  lb: 'balancer',
} as const;

/** The kind of host that a name or a phrase suggests. */
export function guessPlace(name: string): Place | undefined {
  const text = describeName(name);
  if (/etcd/.test(text)) return 'etcd';
  if (/master|control|\b(?:cp|ctrl|api ?server)\b/.test(text)) return 'control-plane';
  if (/\b(?:lb|vip)\b|haproxy|balancer/.test(text)) return 'lb';
  if (/bastion|jump|laptop|workstation/.test(text)) return 'any';
  return /worker|node|minion|agent/.test(text) ? 'node' : undefined;
}

/** As in “the control plane node `db1`”. */
export function isCalledControlPlane(name: string, prose: readonly string[]): boolean {
  const found = prose
    .join('\n')
    .matchAll(/(?:control[ -]plane|master)(?: node)? [(`*]*([\w.-]*\w)/gi);
  return [...found].some(([, one]) => one === name);
}

export class LabHosts {
  readonly machines: readonly MachineSpec[];
  readonly pinned = new Map<string, MachineSpec>();
  readonly #paired = new Map<string, MachineSpec>();

  constructor(topology: TopologySpec) {
    this.machines = topology.machines;
  }

  find(nameOrAddress: string | undefined): MachineSpec | undefined {
    const host = nameOrAddress?.replace(/.*@/, '');
    return this.machines.find(({ address, name }) => name === host || address === host);
  }

  /** Never empty: a control plane node stands in for a kind that the cluster lacks. */
  at(place: Place): MachineSpec[] {
    const found = this.machines.filter(({ isSpare, role }) => role === ROLES[place] && !isSpare);
    if (found.length > 0) return found;
    return place === 'control-plane' ? [...this.machines] : this.at('control-plane');
  }

  /** Settles a name's host, whatever its number or role suggests. */
  pin(name: string, host: MachineSpec): void {
    this.pinned.set(name, host);
    this.#paired.set(IP_ADDRESS.test(name) ? name : name.split('.')[0]!, host);
  }

  /** Gives different names different hosts for as long as there are any, keeping their numbers. */
  pair(name: string, place: Place): MachineSpec {
    const isAddress = IP_ADDRESS.test(name);
    const key = isAddress ? name : name.split('.')[0]!;
    const known = this.find(key) ?? this.#paired.get(key);
    if (known) return known;
    const all = this.at(place);
    const taken = [...this.#paired].flatMap(([other, host]) =>
      IP_ADDRESS.test(other) === isAddress ? host : [],
    );
    const numbered = all[Number(/\d+$/.exec(key)?.[0]) - 1];
    const host = [numbered, ...all].find((one) => one && !taken.includes(one)) ?? all.at(-1)!;
    this.#paired.set(key, host);
    return host;
  }
}
