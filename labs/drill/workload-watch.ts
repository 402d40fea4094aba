/* Follows the reader's workloads through a failure, once per simulated second. */
import { claimNamesOf, type KubeObject, type Pod, type StatefulSet } from '../cluster/api/index.ts';
import { SELECTED_NODE } from '../cluster/api/volume-binding.ts';
import { SECOND, type HostTask } from '../cluster/kernel/index.ts';
import { hostsOf } from '../designer/design.ts';
import type { Baseline, WorkloadImpact } from '../designer/results.ts';
import { mayBePinned } from '../designer/workload-rules.ts';
import { formatWorkload, type WorkloadName, type Workloads } from '../designer/workloads.ts';
import { objectAt } from '../observers/objects.ts';
import type { PodState } from '../observers/state/state-shape.ts';
import { findBaseline } from './baseline.ts';
import type { DrillCluster } from './drill-cluster.ts';
import { explainLoss, type Cause } from './explain-workload.ts';

/** The pods have stopped changing after this long. `kubectl drain` retries every five seconds. */
const STABLE_US = 12 * SECOND;
/** A node is NotReady after 50 seconds, and its pods are evicted 300 seconds later. */
const RECOVERY_US = 480 * SECOND;
/** The extra time for pods that run but aren't ready yet. */
const STARTUP_US = 600 * SECOND;
/** A quota is recounted every five minutes, and a ReplicaSet's retries back off for longer. */
const QUOTA_US = 720 * SECOND;
const PAUSE_S_MAX = 300;
const EFFECTS = ['down', 'majority', 'degraded'] as const;

interface Tracked {
  readonly workload: WorkloadName;
  /** The node of each serving replica before the failure. */
  readonly nodes: readonly string[];
  /** The fewest serving replicas that avoid each effect. */
  readonly needed: Readonly<Record<WorkloadImpact['effect'], number>>;
  serving: number;
  /** Its pods at the last sample. */
  podKeys: readonly string[];
  fewest: number;
  seconds: Record<WorkloadImpact['effect'], number>;
  /** Why it stayed short of replicas during a drain. */
  cause?: Cause | undefined;
}

export class WorkloadWatch {
  baseline: Baseline = { judged: [], unjudged: [] };
  readonly #lab: DrillCluster;
  readonly #workloads: Workloads | undefined;
  readonly #tracked: Tracked[] = [];
  /** Each workload's pods, by `formatWorkload`. */
  readonly #pods = new Map<string, PodState[]>();
  readonly #wasReady = new Set<string>();
  #isolated: readonly string[] = [];
  #sampled: readonly PodState[] | undefined;
  #stableUs = STABLE_US;
  #changedUs = 0;
  #hasDrained = false;

  private constructor(lab: DrillCluster, workloads: Workloads | undefined) {
    this.#lab = lab;
    this.#workloads = workloads;
    for (const name of workloads?.names ?? []) this.#pods.set(formatWorkload(name), []);
  }

  /** Waits for the workloads to start. */
  static *start(lab: DrillCluster, workloads?: Workloads): HostTask<WorkloadWatch> {
    const { names = [] } = workloads ?? {};
    const watch = new WorkloadWatch(lab, workloads);
    if (names.length === 0) return watch;
    // A StatefulSet's controller checks again once per pause, so it can notice a whole pause late.
    watch.#stableUs += 2 * longestPauseOf(workloads!) * SECOND;
    lab.onSecond = () => watch.#sample();
    yield* watch.settle();
    watch.baseline = findBaseline(lab, workloads!, (name) => watch.#servingNodes(name));
    const { availability = [] } = lab.readState();
    for (const { nodes, workload } of watch.baseline.judged) {
      const healthy = nodes.length;
      // A DaemonSet is meant to lose the pod of a lost node.
      const degraded = workload.kind === 'DaemonSet' ? 0 : healthy;
      const state = availability.find((one) => formatWorkload(one) === formatWorkload(workload));
      const majority = Math.min(state?.majority ?? 0, healthy);
      const seconds = { down: 0, majority: 0, degraded: 0 };
      const needed = { down: 1, majority, degraded };
      watch.#tracked.push({
        workload,
        nodes,
        needed,
        seconds,
        serving: healthy,
        podKeys: watch.#pods.get(formatWorkload(workload))!.map(keyOf),
        fewest: healthy,
      });
    }
    return watch;
  }

  /** True if no pod has changed lately, and none is about to. */
  get isStable(): boolean {
    return this.#lab.nowUs - this.#changedUs >= this.#stableUs && !this.#isAnyChanging;
  }

  expectChange(): void {
    this.#changedUs = this.#lab.nowUs;
  }

  *settle(): HostTask {
    const endUs = this.#lab.nowUs + STARTUP_US;
    this.expectChange();
    while (!this.isStable && this.#lab.nowUs < endUs) {
      yield* this.#lab.wait(1);
      if (this.#tracked.length > 0 && this.#isWhole && !this.#isAnyChanging) return;
    }
  }

  *awaitRecovery(): HostTask {
    const endUs = this.#lab.nowUs + RECOVERY_US;
    const isWaiting = (): boolean =>
      this.#lab.nowUs < endUs || (this.#isAnyChanging && this.#lab.nowUs < endUs + STARTUP_US);
    while (!this.#isWhole && !this.#isFinal && isWaiting()) yield* this.#lab.wait(1);
    if (!this.#awaitsQuota) return;
    while (this.#awaitsQuota && this.#lab.nowUs < endUs + QUOTA_US) yield* this.#lab.wait(1);
    yield* this.settle();
  }

  /** From now on, this zone's pods don't count, because clients can't reach them. */
  isolate(zone: string): void {
    this.#isolated = hostsOf(this.#lab.design).flatMap((host) =>
      host.zone === zone ? host.name : [],
    );
  }

  /** Counts only what happens from now on. */
  forgetPast(): void {
    for (const tracked of this.#tracked) {
      tracked.seconds = { down: 0, majority: 0, degraded: 0 };
      tracked.fewest = tracked.serving;
      tracked.cause = undefined;
    }
  }

  /** Records why workloads are short of replicas, before a node is uncordoned. */
  noteCauses(): void {
    this.#hasDrained = true;
    for (const tracked of this.#tracked) {
      if (tracked.serving >= tracked.needed.degraded || tracked.cause) continue;
      tracked.cause = this.#causeOf(tracked, false);
    }
  }

  /** The worker whose loss would take down the most workloads, or else the most replicas. */
  findWorstNode(except: readonly string[]): string {
    const harmOf = (node: string): number =>
      this.#tracked.reduce((sum, { needed, workload }) => {
        const nodes = this.#servingNodes(workload);
        const left = nodes.filter((one) => one !== node).length;
        const isBroken = left < nodes.length && left < Math.max(needed.down, needed.majority);
        // A workload with one replica already fails without any maintenance.
        return sum + (isBroken && needed.degraded > 1 ? 1_000 : nodes.length - left);
      }, 0);
    const names = hostsOf(this.#lab.design, 'worker').map(({ name }) => name);
    return names
      .filter((name) => !except.includes(name))
      .toSorted((a, b) => harmOf(b) - harmOf(a))[0]!;
  }

  /** The workloads that were affected, worst first. */
  impacts(isApiDown: boolean): WorkloadImpact[] {
    const impacts = this.#tracked.flatMap((tracked) => this.#impactOf(tracked, isApiDown) ?? []);
    const lengthOf = ({ seconds = Number.MAX_VALUE }: WorkloadImpact): number => seconds;
    return impacts.toSorted(
      (a, b) => EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect) || lengthOf(b) - lengthOf(a),
    );
  }

  #impactOf(tracked: Tracked, isApiDown: boolean): WorkloadImpact | undefined {
    const { fewest, needed, nodes, seconds, serving, workload } = tracked;
    const effect = EFFECTS.find((one) => seconds[one] > 0);
    if (effect === undefined) return undefined;
    const isShort = serving < Math.max(1, needed.degraded);
    const cause = isShort ? this.#causeOf(tracked, isApiDown) : tracked.cause;
    const isHit = (node: string): boolean =>
      this.#isolated.includes(node) || !this.#lab.cluster.machine(node).isOn;
    const left = `It kept ${fewest === 0 ? 'none' : fewest} of its ${nodes.length} replicas.`;
    const parts = [
      nodes.length > 1 ? left : `Its only replica was ${this.#describeLoss(nodes[0]!)}.`,
      ...(this.#hasDrained || nodes.some(isHit) ? [] : ['A higher-priority pod preempted it.']),
      cause?.text ?? 'Kubernetes started a replacement.',
    ];
    const untilEvictionUs =
      cause?.evictionUs === undefined ? Infinity : cause.evictionUs - this.#lab.nowUs;
    const total =
      seconds[effect] + (serving >= needed[effect] ? 0 : Math.round(untilEvictionUs / SECOND));
    return {
      workload,
      effect,
      why: parts.join(' '),
      ...(total < Infinity && { seconds: total }),
      ...(!isShort && cause && { isUntilUncordoned: true }),
      ...(cause?.hasNoRoom && { hasNoRoom: true }),
    };
  }

  #describeLoss(node: string): string {
    if (this.#isolated.includes(node)) return 'cut off';
    return this.#lab.cluster.machine(node).isOn && this.#hasDrained ? 'evicted' : 'lost';
  }

  #causeOf({ workload }: Tracked, isApiDown: boolean): Cause {
    const pods = this.#pods.get(formatWorkload(workload))!.filter((pod) => !this.#isServing(pod));
    return explainLoss({
      workload,
      pods,
      isApiDown,
      mayBePinned: mayBePinned(workload, this.#workloads),
      volumeNodeOf: (pod) => this.#volumeNodeOf(pod),
      state: this.#lab.readState(),
      isolated: this.#isolated,
    });
  }

  #volumeNodeOf({ name, namespace }: PodState): string | undefined {
    const read = (resource: string, key: string): unknown =>
      objectAt(this.#lab.cluster, `/registry/${resource}/${namespace}/${key}`);
    const pod = read('pods', name) as Pod | undefined;
    return (pod ? claimNamesOf(pod) : [])
      .map((claim) => read('persistentvolumeclaims', claim) as KubeObject | undefined)
      .map((claim) => claim?.metadata.annotations?.[SELECTED_NODE])
      .find(Boolean);
  }

  get #isWhole(): boolean {
    return this.#tracked.every(({ needed, serving }) => serving >= needed.degraded);
  }

  /** A Terminating pod uses its quota until a recount finds that its grace period is over. */
  get #awaitsQuota(): boolean {
    return this.#tracked.some(({ needed, serving, workload }) => {
      if (serving >= needed.degraded) return false;
      const pods = this.#pods.get(formatWorkload(workload))!;
      const { availability = [] } = this.#lab.readState();
      const state = availability.find((one) => formatWorkload(one) === formatWorkload(workload));
      const live = pods.filter(({ status }) => status !== 'Terminating').length;
      return live < needed.degraded && /quota/i.test(state?.waitingFor ?? '');
    });
  }

  /** True once every lost pod has been evicted, and any replacement has started or can't. */
  get #isFinal(): boolean {
    const awaitsEviction = (pod: PodState): boolean =>
      pod.node !== undefined &&
      pod.status !== 'Terminating' &&
      !pod.isOrphan &&
      !this.#isServing(pod);
    const replaceable = this.#tracked.filter(({ needed }) => needed.degraded > 0);
    const pods = replaceable.flatMap(({ workload }) => this.#pods.get(formatWorkload(workload))!);
    return this.isStable && !pods.some(awaitsEviction);
  }

  /** True while a pod on a reachable node is starting or shutting down. */
  get #isAnyChanging(): boolean {
    const isChanging = (pod: PodState): boolean =>
      pod.isRunning && !this.#isolated.includes(pod.node!) && !this.#isServing(pod);
    return [...this.#pods.values()].some((pods) => pods.some(isChanging));
  }

  /**
   * A placeholder that was ready keeps serving for as long as it runs. Its status in the API can't
   * be trusted during a failure: without a load balancer, healthy workers turn NotReady.
   */
  #isServing(pod: PodState): boolean {
    const { isRunning, node = '', status } = pod;
    if (!isRunning || status === 'Terminating' || this.#isolated.includes(node)) return false;
    return this.#wasReady.has(keyOf(pod));
  }

  #servingPods(workload: WorkloadName): PodState[] {
    return this.#pods.get(formatWorkload(workload))!.filter((pod) => this.#isServing(pod));
  }

  #servingNodes(workload: WorkloadName): string[] {
    return this.#servingPods(workload).map(({ node }) => node!);
  }

  #sample(): void {
    const { pods } = this.#lab.readState();
    if (pods !== this.#sampled) this.#index(pods);
    for (const tracked of this.#tracked) {
      const serving = this.#servingPods(tracked.workload).map(keyOf);
      // A placeholder can be replaced between two samples. There was still a moment without it.
      const lowest = serving.filter((key) => tracked.podKeys.includes(key)).length;
      tracked.podKeys = this.#pods.get(formatWorkload(tracked.workload))!.map(keyOf);
      tracked.serving = serving.length;
      tracked.fewest = Math.min(tracked.fewest, lowest);
      for (const effect of EFFECTS) if (lowest < tracked.needed[effect]) tracked.seconds[effect]++;
    }
  }

  #index(pods: readonly PodState[]): void {
    this.#sampled = pods;
    this.expectChange();
    for (const key of this.#pods.keys()) this.#pods.set(key, []);
    for (const pod of pods) {
      const { name, namespace, owner = { kind: 'Pod', name } } = pod;
      if (pod.isReady) this.#wasReady.add(keyOf(pod));
      if (!pod.isFinished) this.#pods.get(formatWorkload({ ...owner, namespace }))?.push(pod);
    }
  }
}

/** A StatefulSet's replacement has the same name. */
function keyOf({ createdUs, name, namespace }: PodState): string {
  return `${namespace}/${name}/${createdUs}`;
}

/** A StatefulSet waits `minReadySeconds` between pods, during which nothing changes. */
function longestPauseOf({ objects }: Workloads): number {
  const sets = objects
    .map((line) => JSON.parse(line) as StatefulSet)
    .filter(({ kind }) => kind === 'StatefulSet');
  return Math.min(PAUSE_S_MAX, Math.max(0, ...sets.map(({ spec }) => spec.minReadySeconds ?? 0)));
}
