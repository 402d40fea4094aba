/* One assignment of pods to nodes, made with the scheduler's own filters, scores and preemption. */
import type { Pod, Taint } from '../../cluster/api/index.ts';
import { decide, type Decision } from '../../cluster/scheduler/framework.ts';
import { NodeInfo } from '../../cluster/scheduler/node-info.ts';
import {
  unschedulableAndUnresolvable,
  type Cycle,
  type Volumes,
} from '../../cluster/scheduler/plugin.ts';
import { findVictims } from '../../cluster/scheduler/preemption.ts';
import type { Claim, Group, Model, Replica } from './model.ts';

export interface TieBreaker {
  /** Nodes within this many points of the best score count as tied. */
  readonly margin: number;
  /** @param siblings the nodes of the workload's other replicas */
  choose(tied: readonly string[], siblings: readonly string[]): string;
}

const OWN_LABEL = /^controller-revision-hash$|kubernetes\.io\/pod-(?:name|index)$/;
const NO_VOLUME = unschedulableAndUnresolvable('volume');

export class Placement {
  readonly model: Model;
  /** The replicas that have lost their node since this placement was created or copied. */
  readonly displaced = new Set<Replica>();
  /** The nodes that were too full to take their first replica of each workload. */
  readonly fullNodes: Map<Group, readonly string[]>;
  readonly #nodes: Map<string, NodeInfo>;
  readonly #nodeOf: Map<Replica, string>;
  /** The node that each claim's volume is tied to. */
  readonly #volumes: Map<string, string>;

  /** Without `original`, only the fixed pods are placed. */
  constructor(model: Model, original?: Placement) {
    const nodes = original
      ? [...original.#nodes.values()].map((node) => node.with([]))
      : model.nodes.map((node) => new NodeInfo(node));
    this.model = model;
    this.fullNodes = new Map(original?.fullNodes);
    this.#nodes = new Map(nodes.map((node) => [node.name, node]));
    this.#nodeOf = new Map(original && original.#nodeOf);
    this.#volumes = new Map(original && original.#volumes);
    if (!original) this.bindAsSimulated(model.groups.filter(({ isFixed }) => isFixed));
  }

  copy(): Placement {
    return new Placement(this.model, this);
  }

  nodeOf(replica: Replica): string | undefined {
    return this.#nodeOf.get(replica);
  }

  nodesOf({ replicas }: Group): string[] {
    return replicas.map((one) => this.#nodeOf.get(one)).filter((node) => node !== undefined);
  }

  replicasOn(node: string): Replica[] {
    return [...this.#nodeOf.keys()].filter((replica) => this.#nodeOf.get(replica) === node);
  }

  bind(replica: Replica, node: string): void {
    this.#nodes.get(node)!.add(replica.pod);
    this.#nodeOf.set(replica, node);
    for (const { isShared, key } of replica.claims) if (!isShared) this.#volumes.set(key, node);
  }

  bindAsSimulated(groups: readonly Group[]): void {
    for (const replica of groups.flatMap(({ replicas }) => replicas)) {
      const { nodeName = '' } = replica.pod.spec;
      if (this.#nodes.has(nodeName)) this.bind(replica, nodeName);
    }
  }

  /** @param leftover what the scheduler still sees on the node, such as a Terminating pod */
  unbind(replica: Replica, leftover?: Pod): void {
    const node = this.#nodes.get(this.#nodeOf.get(replica)!)!;
    node.remove(replica.pod);
    if (leftover) node.add(leftover);
    this.#nodeOf.delete(replica);
    this.displaced.add(replica);
  }

  /** Replaces the taints that were added to the node's own. */
  setTaints(name: string, added: readonly Taint[]): void {
    const node = this.model.nodes.find(({ metadata }) => metadata.name === name)!;
    const spec = { ...node.spec, taints: [...(node.spec?.taints ?? []), ...added] };
    this.#nodes.set(name, new NodeInfo({ ...node, spec }, this.#nodes.get(name)!.pods));
  }

  /** @param changes to the pod's spec, to find out which rule decides */
  evaluate(replica: Replica, changes: Partial<Pod['spec']>): Decision {
    const pod = { ...replica.pod, spec: { ...replica.pod.spec, ...changes } };
    return decide(this.#cycleOf({ ...replica, pod }));
  }

  /** Schedules the replicas in order, retrying those that don't fit. Returns the Pending ones. */
  schedule(replicas: readonly Replica[], ties: TieBreaker): Replica[] {
    for (let queue = replicas; ;) {
      const pending: Replica[] = [];
      let hasBound = false;
      for (const replica of queue) {
        const victims = this.#scheduleOne(replica, ties);
        hasBound ||= victims !== undefined;
        pending.push(...(victims?.filter(isReplaced) ?? [replica]));
      }
      if (!hasBound) return pending;
      queue = pending;
    }
  }

  /** Returns the replicas that it preempted, or undefined if it fits nowhere. */
  #scheduleOne(replica: Replica, ties: TieBreaker): Replica[] | undefined {
    const { group } = replica;
    const cycle = this.#cycleOf(replica);
    const decision = decide(cycle);
    const siblings = this.nodesOf(group);
    for (const [node, { plugin }] of decision.rejections) {
      if (plugin !== 'NodeResourcesFit' || siblings.includes(node)) continue;
      this.fullNodes.set(group, [...new Set(this.fullNodes.get(group)).add(node)]);
    }
    if (decision.best.length > 0) {
      this.bind(replica, ties.choose(listTied(cycle, decision, ties.margin), siblings));
      return [];
    }
    const preemption = findVictims(cycle, decision.rejections, this.model.budgets, '');
    if (!('victims' in preemption)) return undefined;
    const { node } = preemption;
    const victims = this.replicasOn(node).filter(({ pod }) => preemption.victims.includes(pod));
    for (const victim of victims) this.unbind(victim);
    this.bind(replica, node);
    return victims;
  }

  #cycleOf({ claims, group, pod }: Replica): Cycle {
    const shared = Object.entries(pod.metadata.labels ?? {}).filter(
      ([key]) => !OWN_LABEL.test(key),
    );
    const isInUse = (claim: Claim): boolean =>
      claim.isExclusive && [...this.#nodeOf.keys()].some((one) => one.claims.includes(claim));
    // The plugins call only these two methods.
    const volumes: Pick<Volumes, 'checkExclusive' | 'filter'> = {
      checkExclusive: () => (claims.some(isInUse) ? NO_VOLUME : undefined),
      filter: (_, node) =>
        claims.every((one) => this.#reaches(node, one)) ? undefined : NO_VOLUME,
    };
    return {
      pod,
      nodes: [...this.#nodes.values()],
      siblings: group.workload.kind === 'Pod' ? undefined : Object.fromEntries(shared),
      volumes: claims.length > 0 ? (volumes as Volumes) : undefined,
    };
  }

  #reaches({ labels, name }: NodeInfo, { key, topologies }: Claim): boolean {
    if (this.#volumes.has(key)) return this.#volumes.get(key) === name;
    return (
      topologies.length === 0 ||
      topologies.some(({ matchLabelExpressions: rules = [] }) =>
        rules.every((rule) => rule.values?.includes(labels[rule.key] ?? '')),
      )
    );
  }
}

/** Whether a controller creates another pod for the scheduler to place, once this one is gone. */
export function isReplaced({ group }: Replica): boolean {
  return !group.isFixed && group.workload.kind !== 'Pod';
}

function listTied({ nodes }: Cycle, { rejections, scores }: Decision, margin: number): string[] {
  const feasible = nodes.map(({ name }) => name).filter((name) => !rejections.has(name));
  const totals = feasible.map((_, at) =>
    scores.reduce((sum, { points, weight }) => sum + (points[at] ?? 0) * weight, 0),
  );
  const lowest = Math.max(...totals) - margin;
  return feasible.filter((_, at) => totals[at]! >= lowest);
}
