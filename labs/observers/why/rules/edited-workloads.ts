/* What an edit of the rules `fit`, `replicas`, `restart`, `endpoints` or `lost` has done. */
import type { KubeObject, Lease, Node, Pod, Service } from '../../../cluster/api/index.ts';
import { controllerOf } from '../../../cluster/client/pod-control/index.ts';
import { SECOND } from '../../../cluster/kernel/index.ts';
import { isFailing } from '../../account/verdict.ts';
import { checkBackends } from '../../health/service.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { isFinished } from '../../state/pod-status.ts';
import { runFilters } from '../../state/scheduling.ts';
import { proxyRulesOn } from '../../state/services.ts';
import { argumentsOf, describeObject, keyOf } from '../blame/objects.ts';
import { blameDecision, findDecision } from '../blame/rule-edits.ts';
import { formatCount, present, quote, type Finding } from '../finding.ts';
import { capitalize } from '../statement.ts';
import type { World } from '../world.ts';
import { readNodeMonitorSeconds } from './timeouts.ts';

const subjectOf = ({ metadata }: KubeObject): string => `${metadata.namespace}/${metadata.name}`;

/** The kubelet has a check of its own, which no edit changes. */
export function whyOverbooked(world: World, pod: Pod): Finding | undefined {
  const { message = '', reason = '' } = pod.status ?? {};
  const decision = findDecision(world, 'fit', subjectOf(pod));
  if (!reason.startsWith('OutOf') || decision?.result !== true) return undefined;
  const predicate = 'let the scheduler choose a node that has no room for the pod';
  return {
    text: `The kubelet on ${pod.spec.nodeName} rejected ${pod.metadata.name}.`,
    detail: quote(message),
    topic: 'placement',
    evidence: [`kubectl get ${argumentsOf(pod)}`, reason],
    because: [blameDecision(world, decision, predicate)],
  };
}

/** For a pod that the scheduler finds no node for. */
export function whyRoomDenied(world: World, pod: Pod): Finding | undefined {
  const decision = findDecision(world, 'fit', subjectOf(pod));
  if (decision?.result !== false || !world.kernel.rules.isEdited('fit')) return undefined;
  const nodes = world.sources.nodes();
  const rejections = runFilters(nodes, pod, new Map());
  const fitting = nodes.find(({ name }) => !(name in rejections));
  return fitting && blameDecision(world, decision, `turns down ${fitting.name}, which has room`);
}

/** For a ReplicaSet, or the workload that owns some. */
export function whyMiscounted(world: World, workload: KubeObject): Finding[] {
  if (!world.kernel.rules.isEdited('replicas')) return [];
  const { owners, pods } = world.sources.stored;
  const { uid } = workload.metadata;
  const sets = owners().filter(
    (set) => set.kind === 'ReplicaSet' && [set.metadata.uid, controllerOf(set)?.uid].includes(uid),
  );
  const findings = sets.map((set): Finding | undefined => {
    const decision = findDecision(world, 'replicas', subjectOf(set));
    if (!decision?.isLatest) return undefined;
    const { replicas = 0 } = set.spec as { replicas?: number };
    const { length } = pods().filter(
      (pod) =>
        controllerOf(pod)?.uid === set.metadata.uid &&
        !pod.metadata.deletionTimestamp &&
        !isFinished(pod),
    );
    const isSurplus = decision.result > decision.original;
    if (isSurplus ? length <= replicas : length >= replicas) return undefined;
    const count = `${formatCount(length, 'pod')} for ${formatCount(replicas, 'replica')}`;
    return {
      text: `${capitalize(describeObject(set))} has ${count}.`,
      topic: 'controllers',
      because: [
        blameDecision(
          world,
          decision,
          `makes the ReplicaSet controller keep too ${isSurplus ? 'many' : 'few'} pods`,
        ),
      ],
    };
  });
  return present(findings);
}

/** For a pod that its ReplicaSet deleted, with no scale-down or rollout behind that. */
export function whyMiscountedAway(world: World, pod: KubeObject): Finding | undefined {
  const { creationTimestamp, name, namespace } = pod.metadata;
  const decision = findDecision(world, 'replicas', `${namespace}/${controllerOf(pod)?.name}`);
  if (!decision || decision.atUs < world.timeOf(creationTimestamp) - SECOND) return undefined;
  return {
    text: `${name} was deleted by its controller, as one pod too many.`,
    topic: 'controllers',
    because: [blameDecision(world, decision, 'made the ReplicaSet controller miscount its pods')],
  };
}

/** The rule doesn't make a container exit, so it's a second reason beside the one that does. */
export function withRestartPace(world: World, pod: Pod, exit: Finding): Finding {
  const decision = findDecision(world, 'restart', subjectOf(pod));
  const { isReady, name, restarts } = world.podState(pod);
  const hasExited = pod.status?.containerStatuses?.some(
    ({ lastState, state }) => state?.terminated ?? lastState?.terminated,
  );
  if (!decision?.isLatest || (isReady && restarts === 0) || !hasExited) return exit;
  const isSooner = decision.result < decision.original;
  const pace = isSooner ? 'without the usual back-off' : 'only after a longer back-off than usual';
  return {
    text: `${name} has been restarted ${formatCount(restarts, 'time')}.`,
    topic: 'crashLoops',
    because: [blameDecision(world, decision, `makes the kubelet restart ${name} ${pace}`), exit],
  };
}

/**
 * For a Service with ready endpoints, unless the edit only adds pods that answer anyway.
 *
 * @param hosts The nodes whose rules its requests go through.
 * @returns The finding, and the IP addresses that it's about.
 */
export function whyMisrouted(
  world: World,
  service: Service,
  hosts: readonly ObservedHost[],
): { readonly finding: Finding; readonly addresses: readonly string[] } | undefined {
  const decision = findDecision(world, 'endpoints', subjectOf(service));
  if (!decision || !world.kernel.rules.isEdited('endpoints')) return undefined;
  const { name, namespace } = service.metadata;
  const { endpoints = [], expectedRules = {} } =
    world.state.services.find((state) => state.name === name && state.namespace === namespace) ??
    {};
  const unready = endpoints.filter(({ isReady }) => !isReady).map(({ ip }) => ip);
  // A node whose kube-proxy is behind has its rules for another reason.
  for (const { machine } of hosts.filter((host) => !(host.name in expectedRules))) {
    const rule = proxyRulesOn(machine)?.find(({ address }) => address === service.spec.clusterIP);
    if (!rule || !machine.isOn) continue;
    const addresses = rule.backends
      .filter((backend) => unready.includes(backend.address))
      .filter((backend) => isFailing(checkBackends(machine.netns, [backend])))
      .map(({ address }) => address);
    const predicate =
      rule.backends.length === 0
        ? `keeps all traffic from the ready pods of ${name}`
        : `sends some of the traffic for ${name} to a pod that isn’t ready`;
    if (addresses.length > 0 || rule.backends.length === 0)
      return { finding: blameDecision(world, decision, predicate), addresses };
  }
  return undefined;
}

/** For a node that's NotReady, unless the original rule would have given up on it by now too. */
export function whyGivenUpEarly(world: World, node: Node, isSilent: boolean): Finding | undefined {
  const { name } = node.metadata;
  const decision = findDecision(world, 'lost', name);
  if (decision?.result !== true) return undefined;
  const [silence, grace] = decision.args as [number, number];
  const { renewTime } = world.object<Lease>(keyOf('Lease', 'kube-node-lease', name))?.spec ?? {};
  if (world.kernel.nowUs - world.timeOf(renewTime) > grace * SECOND) return undefined;
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
  const isOfThisTime = decision.atUs >= world.timeOf(ready?.lastTransitionTime) - SECOND;
  const period = readNodeMonitorSeconds(world, 'node-monitor-period', decision.atUs);
  const wasHeardInTime = !isSilent && silence + period < grace;
  if (!isOfThisTime || !(decision.isLatest || wasHeardInTime)) return undefined;
  const predicate = `gave up on ${name} before its grace period of ${grace} seconds was over`;
  return blameDecision(world, decision, predicate);
}

/** Whether an edit made a NotReady node get that status sooner or later than the original would. */
export function wasRetimed(world: World, node: Node): boolean {
  const decision = findDecision(world, 'lost', node.metadata.name);
  if (!decision) return false;
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready');
  const afterUs = decision.atUs - world.timeOf(ready?.lastTransitionTime);
  const period = readNodeMonitorSeconds(world, 'node-monitor-period', decision.atUs);
  // An edit that waits longer last differed one check before it gave up.
  return decision.result
    ? afterUs >= -SECOND
    : afterUs >= -(period + 1) * SECOND && afterUs <= SECOND;
}

/** For a node that the API still shows as Ready. */
export function whyNotGivenUp(world: World, { metadata: { name } }: Node): Finding | undefined {
  const decision = findDecision(world, 'lost', name);
  if (!decision?.isLatest || decision.result) return undefined;
  return blameDecision(world, decision, `doesn’t give up on ${name} after its grace period`);
}
