/* Measures what a rule leads to. It only reads, and only between ticks, so a replay agrees. */
import type { EtcdView } from '../../cluster/etcd/index.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { baseName } from '../../cluster/machine/index.ts';
import type { Measures, WriteAction } from '../../demos/demo.ts';
import { select } from '../../observers/account/facts.ts';
import type { ClientRequest } from '../../observers/clients/client-shape.ts';
import { hasDiverged } from '../../observers/health/edited-quorum.ts';
import { parseObject } from '../../observers/objects.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import type { NodeState, PodState } from '../../observers/state/state-shape.ts';
import { RESTART_WINDOW_S } from '../../observers/trial-shape.ts';
import type { Copy, Trial, TrialEvent, Write } from '../../observers/trial-shape.ts';
import type { RuleCall, RuleName } from '../../rules/index.ts';
import type { Cluster } from '../../topology/cluster.ts';

/** A kubelet sends one every 10 seconds, with a little jitter. */
export const HEARTBEAT_OVERDUE_US = 11 * SECOND;

export class TrialMeter {
  /** The latest call that the picture is about, since the rule last changed. */
  call: RuleCall | undefined;
  /** The restarts of the latest earlier trial that had any, in seconds from its start. */
  earlierRestarts: readonly number[] = [];
  readonly #cluster: Cluster;
  readonly #measures: Measures;
  readonly #heartbeatsUs = new Map<string, number>();
  /** By node, when it lost power. A failure can outlast the trial that caused it. */
  readonly #offSinceUs = new Map<string, number>();
  #leaderlessSinceUs: number | undefined;
  #startUs: number | undefined;
  #events: TrialEvent[] = [];
  #writes: readonly Write[] = [];
  /** The names of the pods that were there before this trial. */
  #oldPods = new Set<string>();
  #pods: readonly PodState[] = [];
  #nodes: readonly NodeState[] = [];

  constructor(cluster: Cluster, name: RuleName, measures: Measures) {
    this.#cluster = cluster;
    this.#measures = measures;
    cluster.kernel.rules.onCall = (call) => {
      if (call.name === name && measures.isShown(call, this.call)) this.call = call;
    };
  }

  get trial(): Trial {
    return { events: this.#events, writes: this.#writes, copies: this.#readCopies() };
  }

  /** For how long no controller manager has been leading. */
  get leaderlessSeconds(): number | undefined {
    return this.#countSecondsSince(this.#leaderlessSinceUs);
  }

  /** @param writes those that the trial is going to make */
  start(writes: readonly WriteAction[]): void {
    const restarts = this.#events.filter(({ kind }) => kind === 'restarted');
    if (restarts.length > 0) this.earlierRestarts = restarts.map(({ seconds }) => seconds);
    this.#startUs = this.#cluster.kernel.nowUs;
    this.#events = [];
    this.#oldPods = new Set(this.#pods.map(identify));
    if (writes.length === 0) return;

    const version = this.#readCopies()[0]?.version;
    this.#writes = writes.map(({ field, value, writer }) => ({
      writer,
      field,
      value,
      result: 'pending',
      ...(version !== undefined && { version }),
    }));
  }

  /** What an earlier rule decided would look like the work of the new one. */
  forgetDecisions(): void {
    this.call = undefined;
    this.#writes = [];
  }

  noteWrite({ writer }: WriteAction, isSaved: boolean): void {
    const result = isSaved ? 'saved' : 'failed';
    this.#writes = this.#writes.map((write) =>
      write.writer === writer ? { ...write, result } : write,
    );
  }

  noteRequest({ error, hops, kind, sentUs }: ClientRequest): void {
    if (error !== undefined) return;
    const host = hops[0]!.split('/')[0]!;
    if (kind === 'create') this.#add('created', host);
    if (kind === 'heartbeat') this.#heartbeatsUs.set(host, sentUs);
  }

  /** Compares a scene with the one before it. */
  update(scene: Scene): void {
    const { nodes = [], pods: allPods = [] } = scene.cluster ?? {};
    const pods = allPods.filter(({ namespace }) => namespace === 'default');
    const before = new Map(this.#pods.map((pod) => [identify(pod), pod]));
    for (const pod of pods) this.#comparePod(before.get(identify(pod)), pod);
    this.#countDeleted(pods);
    for (const node of nodes) this.#compareNode(node, scene.atUs);
    this.#compareLeader(scene);
    this.#pods = pods;
    this.#nodes = nodes;
  }

  get #seconds(): number {
    return (this.#cluster.kernel.nowUs - this.#startUs!) / SECOND;
  }

  #countSecondsSince(sinceUs: number | undefined): number | undefined {
    if (sinceUs === undefined) return undefined;
    return Math.round((this.#cluster.kernel.nowUs - sinceUs) / SECOND);
  }

  #compareNode({ isReady, name }: NodeState, atUs: number): void {
    const { isOn } = this.#cluster.machine(name);
    if (isOn) this.#offSinceUs.delete(name);
    else if (!this.#offSinceUs.has(name)) this.#offSinceUs.set(name, atUs);

    const wasReady = this.#nodes.some((node) => node.name === name && node.isReady);
    if (isReady || !wasReady) return;
    const silenceUs = atUs - (this.#heartbeatsUs.get(name) ?? -Infinity);
    if (!isOn) this.#add('detected', name, this.#countSecondsSince(this.#offSinceUs.get(name)));
    else if (silenceUs < HEARTBEAT_OVERDUE_US) this.#add('false-alarm', name);
  }

  #compareLeader(scene: Scene): void {
    const [leader] = select(scene, 'component', {
      name: 'kube-controller-manager',
      role: 'leader',
    });
    if (leader === undefined) {
      this.#leaderlessSinceUs ??= scene.atUs;
      return;
    }

    const { leaderlessSeconds } = this;
    if (leaderlessSeconds !== undefined) this.#add('took-over', leader.host, leaderlessSeconds);
    this.#leaderlessSinceUs = undefined;
  }

  #comparePod(before: PodState | undefined, pod: PodState): void {
    if (isRejected(pod) && !(before && isRejected(before))) this.#add('rejected', pod.node);
    if (this.#seconds >= RESTART_WINDOW_S) return;
    for (let count = before?.restarts ?? 0; count < pod.restarts; count++)
      this.#add('restarted', pod.node);
  }

  /** A pod can come and go between two ticks, so these are the created ones that aren't there. */
  #countDeleted(pods: readonly PodState[]): void {
    const count = (wanted: TrialEvent['kind']): number =>
      this.#events.filter(({ kind }) => kind === wanted).length;
    const kept = pods.filter(
      (pod) => pod.status !== 'Terminating' && !this.#oldPods.has(identify(pod)),
    );
    const uncounted = count('created') - kept.length - count('deleted');
    for (let at = 0; at < uncounted; at++) this.#add('deleted');
  }

  #add(kind: TrialEvent['kind'], host?: string, delaySeconds?: number): void {
    if (this.#startUs === undefined) return;
    const seconds = Math.floor(this.#seconds * 10) / 10;
    this.#events.push({
      kind,
      seconds,
      ...(host !== undefined && { host }),
      ...(delaySeconds !== undefined && { delaySeconds }),
    });
  }

  #readCopies(): Copy[] {
    const { key } = this.#measures;
    if (key === undefined) return [];
    const { machines } = this.#cluster.topology;
    const members = machines.filter(({ role }) => role === 'etcd' || role === 'control-plane');
    const views = members.map(({ name: host }) => {
      const processes = [...this.#cluster.machine(host).processes.values()];
      const member = processes.find(({ argv }) => baseName(argv[0] ?? '') === 'etcd');
      return member?.readView() as EtcdView | undefined;
    });
    const leaders = views.flatMap((view) => (view?.role === 'leader' ? [view] : []));
    return members.map(({ name: host }, at) => {
      const view = views[at];
      if (view === undefined) return { host, role: 'down', fields: {} };
      return { host, role: roleOf(view, leaders), ...readKey(view, key) };
    });
  }
}

/** A pod without a controller gets its old name again. */
function identify({ createdUs, name }: PodState): string {
  return `${name} ${createdUs}`;
}

function isRejected({ status }: PodState): boolean {
  return status.startsWith('OutOf');
}

function roleOf(view: EtcdView, leaders: readonly EtcdView[]): Copy['role'] {
  if (view.role === 'leader') return 'leader';
  if (view.leaderId === '') return 'leaderless';
  return leaders.length === 1 && hasDiverged(view, leaders[0]!) ? 'diverged' : 'follower';
}

/** A ConfigMap's data, or else the key's plain value under its last name. */
function readKey(view: EtcdView, key: string): Pick<Copy, 'fields' | 'version'> {
  const name = baseName(key);
  const stored = view.under(key.slice(0, -name.length)).find((entry) => entry.key === key);
  if (stored === undefined) return { fields: {} };
  const object = parseObject(stored.value) as { data?: Copy['fields'] } | undefined;
  if (!object?.data) return { fields: { [name]: stored.value } };
  return { fields: object.data, version: String(stored.mod_revision) };
}
