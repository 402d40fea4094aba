/* Tries a drill's failures on one placement. */
import type { PodDisruptionBudget } from '../../cluster/api/index.ts';
import { hostsOf, type Design } from '../../designer/design.ts';
import type { Obstacle, Risk } from '../../designer/exploration.ts';
import type { Failure } from '../../designer/failures.ts';
import { countKept, drainNode, findObstacles, loseNodes } from './disruptions.ts';
import { shuffle, type Install } from './installs.ts';
import type { Group } from './model.ts';
import type { Placement } from './placement.ts';

type Case = Pick<Risk, 'drained' | 'failure' | 'lost'>;

/** The sets of nodes that a failure can take away. In a pair, the first is under maintenance. */
export function listLosses(design: Design, failure: Failure): string[][] {
  const nodes = [...hostsOf(design, 'worker'), ...hostsOf(design, 'control-plane')];
  if ('zone' in failure) {
    return [nodes.filter(({ zone }) => zone === failure.zone).map(({ name }) => name)];
  }
  const role = failure.kind === 'drain' ? 'worker' : failure.role;
  const names = nodes.filter((node) => node.role === role).map(({ name }) => name);
  if (failure.kind === 'maintenance') {
    return names.flatMap((first) =>
      nodes.filter(({ name }) => name !== first).map(({ name }) => [first, name]),
    );
  }
  return 'host' in failure && failure.host ? [[failure.host]] : names.map((name) => [name]);
}

export class RiskFinder {
  readonly risks: Risk[] = [];
  /** The budgets that blocked a drain. */
  readonly blocking: PodDisruptionBudget[] = [];
  /** The workloads that a higher-priority pod displaced after a failure. */
  readonly preempted = new Set<Group>();
  readonly #install: Install;
  readonly #judged: readonly Group[];

  constructor(install: Install) {
    this.#install = install;
    this.#judged = install.placement.model.groups.filter(({ needed }) => needed > 0);
  }

  /** Counts the replicas that each loss leaves, which needs no scheduling. */
  countSurvivors({ id }: Failure, losses: readonly string[][]): void {
    const cases = losses.map((lost) => ({ failure: id, lost }));
    this.#count(this.#install.placement, cases);
  }

  /** Also schedules the replacements, which may not fit or may preempt other pods. */
  follow(failure: Failure, losses: readonly string[][]): void {
    if (failure.kind === 'drain') return this.#drainInTurn(failure, losses.flat());
    if (failure.kind === 'maintenance') return this.#failDuringMaintenance(failure, losses);
    this.countSurvivors(failure, losses);
    // A partition would repeat the loss of its zone.
    if (failure.kind === 'partition') return;
    for (const lost of losses) this.#recover(this.#install, { failure: failure.id, lost });
  }

  #drainInTurn({ id }: Failure, nodes: readonly string[]): void {
    const install = copyOf(this.#install);
    const { placement, random, ties } = install;
    for (const drained of shuffle(nodes, random)) {
      const { blocking, fewest, pending } = drainNode(install, drained);
      const about = { failure: id, drained, lost: [] };
      for (const [group, kept] of fewest) this.#addOutage(placement, about, group, kept);
      this.blocking.push(...blocking);
      this.#addObstacles(about, findObstacles(placement, pending));
      placement.setTaints(drained, []);
      placement.schedule(pending, ties);
    }
  }

  #failDuringMaintenance(failure: Failure & { role: string }, pairs: readonly string[][]): void {
    const inUse = pairs.filter(([first]) => this.#hasOwnPods(this.#install.placement, first!));
    // A control plane node is powered off for its maintenance, not drained.
    if (failure.role !== 'worker') return this.countSurvivors(failure, inUse);
    for (const drained of new Set(pairs.map(([first]) => first!))) {
      const install = copyOf(this.#install);
      const { placement, random } = install;
      this.blocking.push(...drainNode(install, drained).blocking);
      const cases = pairs
        .filter(([first, second]) => first === drained && this.#hasOwnPods(placement, second!))
        .map(([, second]) => ({ failure: failure.id, drained, lost: [second!] }));
      this.#count(placement, cases);
      // Workers are the same size, so the other placements cover the room that other pairs leave.
      if (cases.length > 0) this.#recover(install, random.pick(cases));
    }
  }

  #hasOwnPods(placement: Placement, node: string): boolean {
    return placement.replicasOn(node).some(({ group }) => group.needed > 0 || !group.isFixed);
  }

  #count(placement: Placement, cases: readonly Case[]): void {
    for (const group of this.#judged) {
      const nodes = placement.nodesOf(group);
      for (const about of cases) {
        const isHit = (node: string): boolean => about.lost.includes(node);
        // A control plane node's maintenance is harmless to a workload that doesn't run there.
        if (about.failure === 'maintenance/control-plane' && !nodes.includes(about.lost[0]!)) {
          continue;
        }
        const hasNotStarted = nodes.length === 0 && about.lost[0]?.startsWith('worker');
        if (!nodes.some(isHit) && !hasNotStarted) continue;
        const kept = nodes.filter((node) => !isHit(node)).length;
        if (this.#addOutage(placement, about, group, kept)) break;
      }
    }
  }

  #recover(original: Install, about: Case): void {
    if (!about.lost.some((node) => this.#hasOwnPods(original.placement, node))) return;
    const install = copyOf(original);
    const { placement } = install;
    this.#addObstacles(about, loseNodes(install, about.lost));
    for (const replica of placement.displaced) {
      const { group } = replica;
      const node = original.placement.nodeOf(replica)!;
      if (about.lost.includes(node)) continue;
      this.preempted.add(group);
      placement.fullNodes.set(group, [node]);
      this.#addOutage(placement, about, group, countKept(placement, group));
    }
  }

  #addOutage(placement: Placement, about: Case, group: Group, kept: number): boolean {
    if (kept >= group.needed) return false;
    const full = placement.fullNodes.get(group) ?? [];
    const isCrowded = group.replicas.length > 1 && full.some((one) => !about.lost.includes(one));
    const effect = kept === 0 ? 'down' : 'majority';
    this.#add(group, { ...about, effect, ...(isCrowded && { isCrowded }) });
    return true;
  }

  #addObstacles(about: Case, obstacles: ReadonlyMap<Group, Obstacle>): void {
    for (const [group, obstacle] of obstacles) {
      if (group.needed > 0) this.#add(group, { ...about, effect: 'unreplaced', obstacle });
    }
  }

  #add(group: Group, risk: Omit<Risk, 'nodes' | 'workload'>): void {
    const nodes = this.#install.placement.nodesOf(group).sort();
    this.risks.push({ ...risk, workload: group.workload, nodes });
  }
}

function copyOf(install: Install): Install {
  return { ...install, placement: install.placement.copy() };
}
