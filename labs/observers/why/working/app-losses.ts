/* Which host an app can't do without, and whether the cluster would bring the app back. */
import type { Pod } from '../../../cluster/api/index.ts';
import type { App } from '../../health/choose-app.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { runFilters } from '../../state/scheduling.ts';
import { sourceOf, templateOf } from '../blame/objects.ts';
import { formatCount } from '../finding.ts';
import { whyCannotLead, whyNoLeader } from '../rules/leases.ts';
import { canReportPods, whyKubeletSilent, whyNoHeartbeats } from '../rules/nodes.ts';
import { whyProxyIdle } from '../rules/service-rules.ts';
import { stateOf } from '../rules/services.ts';
import { readNodeMonitorSeconds } from '../rules/timeouts.ts';
import { capitalize } from '../statement.ts';
import type { WouldStop } from '../subjects.ts';
import type { World } from '../world.ts';
import { findVitalHosts, formatHosts, formatNoVitalHost } from './inquiries.ts';
import { findApiPath } from './paths.ts';

const UNREACHABLE = 'node.kubernetes.io/unreachable';

const formatEnding = (subject = 'it'): string =>
  `${capitalize(subject)} needs no further failure. Unless heartbeats resume, its pods are about to be marked not ready, and taken out of the Service.`;

/** @param app Has only the pods that serve, which run on `nodes`. */
export function findWhatStopsApp(
  world: World,
  { pods, service }: App,
  nodes: readonly ObservedHost[],
): WouldStop {
  const updatesEndpoints = (lost: ObservedHost): boolean =>
    keeps(world, 'kube-controller-manager', lost);
  // A node without heartbeats is about to have its pods taken out of the Service. But a kubelet
  // that can still report pods marks them ready again, and if the node's kube-proxy can't hear of
  // the change, its own rules keep leading to them.
  const lasting = nodes.filter(
    (node) =>
      service?.spec.publishNotReadyAddresses ||
      whyNoHeartbeats(world, node).length === 0 ||
      canReportPods(world, node) ||
      whyProxyIdle(world, node),
  );
  const isEnding =
    service && lasting.length === 0 && whyNoLeader(world, 'kube-controller-manager').length === 0;
  if (isEnding) return { hosts: [], format: formatEnding };
  const { hosts, format } = findVitalHosts(world, (lost) =>
    (service && lasting.length > 0 && updatesEndpoints(lost) ? lasting : nodes).some(
      (node) => node !== lost,
    ),
  );
  const vital = world.host(hosts[0]);
  if (vital) {
    const pod = pods.find(({ spec }) => spec.nodeName === vital.name)!;
    // Any other node that serves is silent, or this one wouldn't be vital.
    const silent = formatHosts(nodes.filter((node) => node !== vital));
    const condition = silent
      ? ` Unless heartbeats from ${silent} resume, the Service is about to lose the pods there.`
      : '';
    const recovery = describeRecovery(world, pod, vital);
    return { hosts, format: (subject) => `${format(subject)}${condition} ${recovery}` };
  }
  const survive = (rest: string): WouldStop => ({
    hosts,
    format: (subject) => `${formatNoVitalHost(subject)}. ${rest}`,
  });
  if (!service) return survive('The pods on the other nodes would keep running.');
  // Every node's rules lead to the pods, so one stale kube-proxy is enough.
  const hasRules = ({ machine, name }: ObservedHost): boolean =>
    machine.isOn && name in stateOf(world, service).rules;
  const isUpdated =
    nodes.every(updatesEndpoints) &&
    !world.sources.hosts.some((host) => hasRules(host) && whyProxyIdle(world, host));
  const rest = isUpdated
    ? 'Requests to a lost node’s pods would fail until it’s marked NotReady.'
    : 'But a lost node’s pods could stay in the Service’s rules, ' +
      'so some requests would keep failing.';
  return survive(rest);
}

function keeps(
  world: World,
  name: 'kube-controller-manager' | 'kube-scheduler',
  lost: ObservedHost,
): boolean {
  return (
    findApiPath(world, lost).servers.length > 0 &&
    world.hostsOf(name).some((host) => host !== lost && !whyCannotLead(world, host, name))
  );
}

function describeRecovery(world: World, pod: Pod, lost: ObservedHost): string {
  const { tolerations = [] } = pod.spec;
  const toleration = tolerations.find(
    ({ effect, key }) => (!key || key === UNREACHABLE) && (!effect || effect === 'NoExecute'),
  );
  const seconds = toleration ? (toleration.tolerationSeconds ?? Infinity) : 0;
  const obstacle =
    findObstacle(world, pod, lost) ??
    (seconds === Infinity && 'its pods tolerate an unreachable node forever');
  if (obstacle) return `The app wouldn’t come back on another node, because ${obstacle}.`;
  if (world.kernel.rules.isEdited('lost'))
    return 'The app would come back on another node only after the changed rule in `lost.ts` gives up on this one.';
  const total = readNodeMonitorSeconds(world, 'node-monitor-grace-period') + seconds;
  const wait =
    total < 50 ? formatCount(total, 'second') : formatCount(Math.round(total / 60), 'minute');
  return `The app would come back in about ${wait}, once its pods are replaced on another node.`;
}

function findObstacle(world: World, pod: Pod, lost: ObservedHost): string | undefined {
  const { name, namespace, owner } = world.podState(pod);
  if (!owner) return 'its pod has no controller';
  if (owner.kind === 'DaemonSet' || owner.kind === 'Node') return 'its pod belongs to that node';
  if (owner.kind === 'StatefulSet') return 'a StatefulSet waits until the old pod is gone';
  if (findApiPath(world, lost).servers.length === 0) return 'replacing a pod needs the API';
  if (!keeps(world, 'kube-controller-manager', lost))
    return 'no controller manager would be active';
  if (!keeps(world, 'kube-scheduler', lost)) return 'no scheduler would be active';
  const hasLocalData = world.state.storage?.some(
    ({ claim, node }) =>
      node === lost.name && claim?.namespace === namespace && claim.pods.includes(name),
  );
  if (hasLocalData) return `its volume is on ${lost.name}`;
  const isPinned = templateOf(sourceOf(world, pod))?.spec.nodeName;
  const { nodeName: _, ...spec } = pod.spec;
  const nodes = world.sources.nodes();
  const rejections = runFilters(nodes, { ...pod, spec }, new Map(), world.kernel.rules.recall);
  const fits = nodes.some((node) => {
    const host = world.host(node.name);
    return (
      host && host !== lost && !rejections[node.name] && whyKubeletSilent(world, host).length === 0
    );
  });
  return fits && !isPinned ? undefined : 'none can take its pods';
}
