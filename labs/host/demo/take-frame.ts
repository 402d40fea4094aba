/* What a figure with a clock shows at this moment. */
import { parseTimestamp } from '../../cluster/api/index.ts';
import { EPOCH_SECONDS, SECOND } from '../../cluster/kernel/index.ts';
import { listActions } from '../../demos/demo.ts';
import type { ControlAction, Demo, DemoState } from '../../demos/demo.ts';
import type { Figure } from '../../demos/figure.ts';
import { isTrueOf } from '../../demos/phases.ts';
import { podsOf } from '../../demos/shop.ts';
import type { TrafficLayout, TrafficView } from '../../demos/view.ts';
import type { Website } from '../../lessons/write-operator/websites.ts';
import { quorumOf } from '../../observers/account/quorum.ts';
import { readBackends } from '../../observers/clients/backends.ts';
import { objectAt, objectsAt } from '../../observers/objects.ts';
import type { ComponentName, ComponentState, PodState } from '../../observers/state/state-shape.ts';
import type { FigureFrame, FigureHost, FigurePod, PanelFrame } from '../protocol/figure.ts';
import type { FigureOperator } from '../protocol/figure.ts';
import type { DemoRun } from './index.ts';
import { findEntry } from './monitors.ts';
import { takeRule, takeTrial } from './take-trial.ts';
import { HEARTBEAT_OVERDUE_US } from './trial-meter.ts';

const API: readonly ComponentName[] = ['haproxy', 'kube-apiserver', 'etcd'];

const COMPONENTS: Readonly<Record<TrafficLayout, readonly ComponentName[]>> = {
  nodes: [],
  balancer: ['haproxy', 'kube-apiserver'],
  endpoint: ['haproxy', 'kube-apiserver', 'kubelet'],
  members: API,
  lease: ['kube-scheduler'],
  zones: API,
  service: ['kube-proxy'],
  dns: [],
  operator: ['kube-apiserver'],
  overview: API,
  partition: [],
  edits: [],
  replicas: [],
  leaders: ['kube-controller-manager'],
  capacity: [],
  restarts: [],
  heartbeats: ['kubelet'],
};
/** What's left of a pod that a stale rule still points to. */
const DELETED_POD = {
  name: 'shop',
  status: 'Deleted',
  isReady: false,
  isRunning: false,
  isNew: false,
  restarts: 0,
};
/** A deleted Deployment's pods outlive it for a moment. */
const GENERATED_SUFFIX = /-\w{8,10}-\w{5}$/;
const WITHOUT_PODS: readonly TrafficLayout[] = [
  'balancer',
  'members',
  'lease',
  'partition',
  'edits',
  'replicas',
  'leaders',
  'capacity',
  'restarts',
];

export function takeFrame({ phases }: Figure, runs: readonly DemoRun[]): FigureFrame {
  const [first] = runs as [DemoRun];
  const states = runs.map(({ state }) => state);
  const panels = runs.map((run, at) => takePanel(run, states[at]!));
  const shared = phases?.find(({ asserts }) =>
    runs.every(({ demo }, at) => isTrueOf(demo, states[at]!.scene, asserts[at]!)),
  );
  const { isGoal, speed = 1 } = shared ?? first.phase;
  return {
    text: shared?.text ?? panels[0]!.text,
    speed,
    isGoalMet: isGoal === true,
    off: [...states[0]!.off, ...first.status.disabled],
    panels,
    ...(first.demo.rule && { rule: takeRule(first, panels[0]!) }),
  };
}

function takePanel(run: DemoRun, state: DemoState): PanelFrame {
  const { demo, session } = run;
  const view = demo.draws as TrafficView;
  const { levels, marks, milestones, text, verdicts } = run.status;
  const { components = [] } = state.scene.cluster ?? {};
  const drawn = view.components ?? COMPONENTS[view.type];
  const app = WITHOUT_PODS.includes(view.type) ? {} : takeApp(run, state);
  const deed = findDeed(demo, state);
  const trial = demo.rule && takeTrial(run, state, view.type);
  return {
    atUs: session.nowUs,
    text,
    hosts: listHosts(run, state, view),
    components: components
      .filter(({ name }) => drawn.includes(name))
      .map((one) => markStopping(demo, state, one))
      .map((one) =>
        one.name === 'etcd' && !view.traffic.includes('write') ? withoutRole(one) : one,
      ),
    etcd: quorumOf(state.scene),
    backends: drawn.includes('haproxy') ? readBackends(session.cluster.kernel) : [],
    verdicts,
    ...app,
    ...(deed !== undefined && { deed }),
    ...(view.type === 'lease' && { lease: takeLease(run, state) }),
    ...(view.type === 'leaders' && { lease: { holder: run.calls!.leaseHolder! } }),
    ...(trial && { trial }),
    ...(view.type === 'dns' && { dnsPods: countDnsPods(state) }),
    ...(view.type === 'operator' && { operator: takeOperator(run, state) }),
    ...(milestones.length > 0 && { milestones }),
    // It starts a second early, so that the first frame has something to draw.
    ...(demo.strip && {
      strip: { monitor: demo.strip, fromUs: run.readyUs - SECOND, marks, changes: levels },
    }),
  };
}

/** A process takes a moment to exit, and its clients fail before it has. */
function markStopping(demo: Demo, state: DemoState, component: ComponentState): ComponentState {
  const isStopped = demo.controls
    .flatMap((one) =>
      'off' in one && state.off.includes(one.id) ? listActions(one.off, state) : [],
    )
    .some((action) => isStopOf(action, component));
  return isStopped && component.status === 'running'
    ? { ...component, problem: 'stopping' }
    : component;
}

function isStopOf(action: ControlAction, { host, name }: ComponentState): boolean {
  if (typeof action !== 'object' || !('kind' in action) || action.kind !== 'stop') return false;
  return action.machine === host && action.unit === name;
}

function findDeed({ controls }: Demo, { used }: DemoState): string | undefined {
  const pressed = used.flatMap((id) => controls.filter((control) => control.id === id));
  return pressed.flatMap((one) => ('press' in one && one.deed) || []).at(-1);
}

/** Only a write shows which member leads. */
function withoutRole({ role: _role, ...member }: ComponentState): ComponentState {
  return member;
}

function listHosts({ calls, session }: DemoRun, state: DemoState, view: TrafficView): FigureHost[] {
  const { cluster, nowUs } = session;
  const machines = cluster.topology.machines.filter(({ name }) => name !== 'workstation');
  return machines.map(({ name, role, zone }) => {
    const host = { name, role, isOn: cluster.machine(name).isOn, ...(zone && { zone }) };
    const showsReadiness =
      view.traffic.includes('heartbeat') || view.components?.includes('containerd');
    if (role !== 'worker' || !showsReadiness) return host;

    const lastUs = calls?.heartbeatsUs.get(name) ?? nowUs;
    const isReady = state.scene.cluster!.nodes.some((node) => node.name === name && node.isReady);
    return {
      ...host,
      ...(!isReady && { isNotReady: true }),
      ...(nowUs - lastUs > HEARTBEAT_OVERDUE_US && { silentSinceUs: lastUs }),
    };
  });
}

function takeApp(run: DemoRun, state: DemoState): Partial<PanelFrame> {
  const { cluster } = run.session;
  const { services, workloads } = state.scene.cluster!;
  const entry = findEntry(cluster).name;
  const rules = services.find(({ name }) => name === 'shop')?.rules[entry] ?? [];
  const pods = podsOf(state).map((pod) => describePod(pod, run.readyUs));
  const deleted = rules
    .filter((target) => !pods.some(({ ip }) => ip === target))
    .map((ip) => ({ ...DELETED_POD, ip, node: cluster.kernel.network.routerTo(ip)!.name }));
  return {
    pods: [...pods, ...deleted].toSorted((a, b) => Number(a.isNew) - Number(b.isNew)),
    rules,
    wantedPods: workloads.find(({ namespace }) => namespace === 'default')?.desired ?? 0,
  };
}

function describePod(pod: PodState, readyUs: number): FigurePod {
  const { createdUs, evictionUs, ip, isReady, isRunning, node, owner, restarts, status } = pod;
  return {
    name: owner?.kind === 'Deployment' ? owner.name : pod.name.replace(GENERATED_SUFFIX, ''),
    status,
    isReady,
    isRunning,
    restarts,
    // A creation time is rounded down to the second.
    isNew: createdUs > readyUs - SECOND,
    ...(node !== undefined && { node }),
    ...(ip !== undefined && { ip }),
    ...(evictionUs !== undefined && { evictionUs }),
    ...(pod.isEvicted && { isEvicted: true }),
  };
}

/** Each standby times the Lease from when it saw the last renewal, so their countdowns differ. */
function takeLease(
  { calls, session }: DemoRun,
  { scene }: DemoState,
): NonNullable<PanelFrame['lease']> {
  const holder = calls!.leaseHolder!;
  const isLed = scene.cluster!.components.some(
    ({ name, role }) => name === 'kube-scheduler' && role === 'leader',
  );
  if (isLed) return { holder };
  const { spec } = objectAt(session.cluster, '/registry/leases/kube-system/kube-scheduler')!;
  const { leaseDurationSeconds, renewTime } = spec as {
    leaseDurationSeconds: number;
    renewTime: string;
  };
  const expirySeconds = parseTimestamp(renewTime)! + leaseDurationSeconds - EPOCH_SECONDS;
  return { holder, expiryUs: Math.round(expirySeconds * SECOND) };
}

function takeOperator({ session }: DemoRun, { scene: { cluster } }: DemoState): FigureOperator {
  const { name, status } = cluster!.programs![0]!;
  const [site] = objectsAt(
    session.cluster,
    '/registry/example.com/websites/',
  ) as unknown as Website[];
  const deployment = cluster!.workloads.find(
    ({ kind, namespace }) => kind === 'Deployment' && namespace === 'default',
  );
  return {
    name,
    status,
    ...(site && { website: { name: site.metadata.name!, desired: site.spec.replicas } }),
    ...(deployment && {
      deployment: { name: deployment.name, desired: deployment.desired!, ready: deployment.ready },
    }),
  };
}

function countDnsPods({ scene: { cluster } }: DemoState): number {
  const { endpoints } = cluster!.services.find(({ name }) => name === 'kube-dns')!;
  return endpoints.filter(({ isReady }) => isReady).length;
}
