import { MILLISECOND, SECOND, type Random } from '../../../labs/cluster/kernel/index.ts';
import type { StackedCluster } from './cluster.ts';
import { beginFault, formatFault, type Fault } from './fault.ts';

/** The longest gap between faults. `CALM_US` is used occasionally, so the cluster can settle. */
const PAUSE_US = 12 * SECOND;
const CALM_US = 45 * SECOND;
/** Bounds on a fault's duration. Some outlast a Lease, or the 50 s node grace period. */
const SHORTEST_US = 100 * MILLISECOND;
const LONG_US = 25 * SECOND;
const LONGEST_US = 80 * SECOND;
/** A node becomes Unknown after 50 s without a heartbeat. */
const SILENCE_US = 55 * SECOND;

const pods = ['etcd', 'kube-apiserver', 'kube-controller-manager'];

/**
 * Injects random, overlapping faults and ends each one after a while. It only acts from outside the
 * cluster, through signals, manifests, power, disks and the network.
 */
export class Nemesis {
  readonly #cluster: StackedCluster;
  readonly #random: Random;
  #ends: { readonly atUs: number; readonly fault: Fault; readonly end: () => void }[] = [];
  #nextUs: number;

  constructor(cluster: StackedCluster) {
    this.#cluster = cluster;
    this.#random = cluster.kernel.random.fork('nemesis');
    this.#nextUs = cluster.nowUs;
  }

  get nextAtUs(): number {
    return this.#ends.reduce((least, { atUs }) => Math.min(least, atUs), this.#nextUs);
  }

  /** Ends the faults that have expired, and injects a new one if it's due. */
  act(): void {
    const { nowUs } = this.#cluster;
    const due = this.#ends.filter(({ atUs }) => atUs <= nowUs);
    this.#ends = this.#ends.filter(({ atUs }) => atUs > nowUs);
    for (const { fault, end } of due) {
      this.#note(`end of ${formatFault(fault)}`);
      end();
    }
    if (this.#nextUs > nowUs) return;
    this.#nextUs = nowUs + this.#random.int(1, this.#random.chance(0.1) ? CALM_US : PAUSE_US);
    const isSilence = this.#random.chance(0.12);
    const longestUs = isSilence || this.#random.chance(0.25) ? LONGEST_US : LONG_US;
    const endUs = nowUs + this.#random.int(isSilence ? SILENCE_US : SHORTEST_US, longestUs);
    for (const fault of isSilence ? this.#silence() : this.#draw()) {
      this.#note(formatFault(fault));
      this.#ends.push({ atUs: endUs, fault, end: beginFault(this.#cluster, fault) });
    }
  }

  #note(what: string): void {
    const { kernel } = this.#cluster;
    kernel.trace.add({ atUs: kernel.nowUs, kind: 'note', from: 'nemesis', what });
  }

  #draw(): Fault[] {
    const random = this.#random;
    const roll = random.int(0, 20);
    if (roll < 4) return [this.#killOrFreeze('kill')];
    if (roll < 8) return [this.#killOrFreeze('freeze')];
    if (roll < 10) return [{ kind: 'shelve', program: random.pick(pods), machines: this.#some() }];
    if (roll < 11) return [{ kind: 'restart', program: 'kubelet', machines: this.#some() }];
    if (roll < 13) return [{ kind: 'power', machines: [...this.#some(), ...this.#others()] }];
    if (roll < 14) {
      const machines = random.chance(0.4) ? this.#all() : this.#some();
      return [{ kind: 'disk', machines, syncMs: random.pick([20, 100, 500, 1_500]) }];
    }
    if (roll < 18) return this.#partition();
    return this.#degradeLinks();
  }

  /** Stops one node's heartbeats from reaching the control plane. */
  #silence(): Fault[] {
    const random = this.#random;
    const { nodes, balancer } = this.#cluster;
    const { name } = random.pick(nodes);
    const roll = random.int(0, 3);
    if (roll === 0) return [{ kind: 'power', machines: [name] }];
    if (roll === 1) return [{ kind: 'freeze', program: 'kubelet', machines: [name] }];
    const there = [...this.#all(), balancer.name];
    const change = { isCut: true };
    return [
      { kind: 'link', from: [name], to: there, change },
      { kind: 'link', from: there, to: [name], change },
    ];
  }

  #killOrFreeze(kind: 'kill' | 'freeze'): Fault {
    const random = this.#random;
    const roll = random.int(0, 8);
    if (roll === 0) {
      return { kind, program: 'haproxy', machines: [this.#cluster.balancer.name] };
    }
    const program = roll < 3 ? 'kube-controller-manager' : random.pick([...pods, 'kubelet']);
    return { kind, program, machines: this.#some() };
  }

  #all(): string[] {
    return this.#cluster.controlPlanes.map(({ name }) => name);
  }

  /** Picks control-plane nodes: usually one, often the leader's, sometimes two or all three. */
  #some(): string[] {
    const random = this.#random;
    const roll = random.int(0, 12);
    if (roll === 0) return this.#all();
    const one = roll < 7 ? this.#cluster.leader?.name : undefined;
    const first = one ?? random.pick(this.#all());
    if (roll % 6 !== 5) return [first];
    return [first, random.pick(this.#all().filter((name) => name !== first))];
  }

  /** Sometimes picks a worker or the load balancer to fail as well. */
  #others(): string[] {
    const random = this.#random;
    const rest = this.#cluster.machines.filter(({ name }) => !this.#all().includes(name));
    return random.chance(0.3) ? [random.pick(rest).name] : [];
  }

  /** Splits the machines into two groups, with a two-way or one-way partition. */
  #partition(): Fault[] {
    const random = this.#random;
    const here = [...this.#some(), ...this.#others()];
    const there = this.#cluster.machines
      .map(({ name }) => name)
      .filter((name) => !here.includes(name));
    if (random.chance(0.4)) there.push(...this.#cluster.clients.map(({ name }) => name));
    if (random.chance(0.3)) there.splice(0, there.length, random.pick(there));
    const change = { isCut: true };
    const out: Fault = { kind: 'link', from: here, to: there, change };
    const back: Fault = { kind: 'link', from: there, to: here, change };
    return random.pick([[out, back], [out, back], [out], [back]]);
  }

  /** Adds latency or packet loss to the links of some or all control-plane nodes. */
  #degradeLinks(): Fault[] {
    const random = this.#random;
    const ms = random.pick([5, 50, 200, 1_000]);
    const change = random.chance(0.5)
      ? { loss: random.pick([0.02, 0.1, 0.3]) }
      : { latencyUs: ms * MILLISECOND, jitterUs: ms * MILLISECOND };
    const from = random.chance(0.4) ? this.#all() : this.#some();
    const to = this.#cluster.machines.map(({ name }) => name);
    const out: Fault = { kind: 'link', from, to, change };
    return random.chance(0.5) ? [out] : [out, { kind: 'link', from: to, to: from, change }];
  }
}
