import { MILLISECOND, SECOND, type Random } from '../../labs/cluster/kernel/index.ts';
import type { SimulatedCluster } from './cluster.ts';
import { beginFault, endFault, formatFault, type Fault } from './fault.ts';

/** The longest gap between faults. `CALM_US` is used occasionally, so the cluster can settle. */
const PAUSE_US = 1_200 * MILLISECOND;
const CALM_US = 8 * SECOND;
/** A fault lasts from `SHORTEST_US` to `LONG_US`, or occasionally to `LONGEST_US`. */
const SHORTEST_US = 50 * MILLISECOND;
const LONG_US = 3 * SECOND;
const LONGEST_US = 8 * SECOND;

/**
 * Injects random, overlapping faults and ends each one after a while. It only acts from outside the
 * cluster, through signals, power, disks and the network.
 */
export class Nemesis {
  readonly #cluster: SimulatedCluster;
  readonly #random: Random;
  #ends: { readonly atUs: number; readonly fault: Fault }[] = [];
  #nextUs: number;

  constructor(cluster: SimulatedCluster) {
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
    for (const { fault } of due) {
      this.#note(`end of ${formatFault(fault)}`);
      endFault(this.#cluster, fault);
    }
    if (this.#nextUs > nowUs) return;
    this.#nextUs = nowUs + this.#random.int(1, this.#random.chance(0.1) ? CALM_US : PAUSE_US);
    const longestUs = this.#random.chance(0.2) ? LONGEST_US : LONG_US;
    const endUs = nowUs + this.#random.int(SHORTEST_US, longestUs);
    for (const fault of this.#draw()) {
      this.#note(formatFault(fault));
      beginFault(this.#cluster, fault);
      this.#ends.push({ atUs: endUs, fault });
    }
  }

  #note(what: string): void {
    const { kernel } = this.#cluster;
    kernel.trace.add({ atUs: kernel.nowUs, kind: 'note', from: 'nemesis', what });
  }

  #draw(): Fault[] {
    const random = this.#random;
    const roll = random.int(0, 16);
    if (roll < 2) return [{ kind: 'kill', members: this.#some() }];
    if (roll < 3) return [{ kind: 'terminate', members: this.#some() }];
    if (roll < 4) return [{ kind: 'restart', members: this.#some() }];
    if (roll < 6) return [{ kind: 'power', members: this.#some() }];
    if (roll < 7) return [{ kind: 'freeze', members: this.#some() }];
    if (roll < 9) {
      const syncMs = random.pick([10, 50, 200, 500, 1_500]);
      return [{ kind: 'disk', members: random.chance(0.5) ? this.#all() : this.#some(), syncMs }];
    }
    if (roll < 12) return this.#partition();
    if (roll < 14) return [this.#cut()];
    return this.#degradeLinks();
  }

  #all(): string[] {
    return this.#cluster.members.map(({ name }) => name);
  }

  /** Picks the members to hit: usually one, often the leader, sometimes several or all. */
  #some(): string[] {
    const random = this.#random;
    const roll = random.int(0, 10);
    if (roll === 0) return this.#all();
    if (roll < 3) return this.#all().filter(() => random.chance(0.5));
    const leader = this.#cluster.leader();
    if (roll < 6 && leader !== undefined) return [leader.name];
    return [random.pick(this.#all())];
  }

  /** Splits the members into two groups, with a two-way or one-way partition. */
  #partition(): Fault[] {
    const random = this.#random;
    const here = this.#some();
    const there = this.#all().filter((name) => !here.includes(name));
    if (random.chance(0.3)) there.push(...this.#cluster.clients.map(({ name }) => name));
    const change = { isCut: true };
    const out: Fault = { kind: 'link', from: here, to: there, change };
    const back: Fault = { kind: 'link', from: there, to: here, change };
    return random.pick([[out, back], [out, back], [out], [back]]);
  }

  /** Cuts a single link, in one or both directions. */
  #cut(): Fault {
    const random = this.#random;
    const a = random.pick(this.#all());
    const b = random.pick(this.#all().filter((name) => name !== a));
    const ends = random.chance(0.5) ? [a, b] : undefined;
    return { kind: 'link', from: ends ?? [a], to: ends ?? [b], change: { isCut: true } };
  }

  /** Adds latency or packet loss to the links of some or all members. */
  #degradeLinks(): Fault[] {
    const random = this.#random;
    const ms = random.pick([2, 10, 50, 150]);
    const change = random.chance(0.5)
      ? { loss: random.pick([0.02, 0.1, 0.3]) }
      : { latencyUs: ms * MILLISECOND, jitterUs: ms * MILLISECOND };
    const from = random.chance(0.4) ? this.#all() : this.#some();
    const out: Fault = { kind: 'link', from, to: this.#all(), change };
    if (random.chance(0.5)) return [out];
    return [out, { kind: 'link', from: this.#all(), to: from, change }];
  }
}
