import {
  asSelector,
  formatSelector,
  matchesLabels,
  selectorOf,
  type DaemonSet,
  type Deployment,
  type KubeList,
  type Pod,
  type ReplicaSet,
  type StatefulSet,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import { findReplicaSets, revisionOf } from '../rollout/versions.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import { describeTemplate } from './template.ts';
import type { DescribeContext } from './view.ts';

/** Source: kubectl pkg/describe/describe.go `describeDeployment` */
export function* describeDeployment(view: DescribeContext, deployment: Deployment): Task<string> {
  const { client, wallUs } = view;
  const { metadata, spec, status = {} } = deployment;
  const { name = '', namespace = '', uid = '' } = metadata;
  const versions = yield* findReplicaSets(client, deployment);
  const events = yield* fetchEvents(view, { kind: 'Deployment', name, namespace, uid });
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.line(0, 'CreationTimestamp:', page.time(metadata.creationTimestamp));
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  page.line(0, 'Selector:', formatSelector(spec.selector ?? {}));
  const counts = [
    `${spec.replicas ?? 0} desired`,
    `${status.updatedReplicas ?? 0} updated`,
    `${status.replicas ?? 0} total`,
    `${status.availableReplicas ?? 0} available`,
    `${status.unavailableReplicas ?? 0} unavailable`,
  ];
  page.line(0, 'Replicas:', counts.join(' | '));
  page.line(0, 'StrategyType:', spec.strategy?.type);
  page.line(0, 'MinReadySeconds:', spec.minReadySeconds ?? 0);
  const { rollingUpdate: rolling } = spec.strategy ?? {};
  if (rolling) {
    const margins = `${rolling.maxUnavailable} max unavailable, ${rolling.maxSurge} max surge`;
    page.line(0, 'RollingUpdateStrategy:', margins);
  }
  describeTemplate(page, spec.template);
  if (status.conditions?.length) {
    page.line(0, 'Conditions:');
    page.line(1, 'Type', 'Status', 'Reason');
    page.line(1, '----', '------', '------');
    for (const { reason, status: is, type } of status.conditions) page.line(1, type, is, reason);
  }
  if (!(versions instanceof Failure)) {
    const newest = versions.get(revisionOf(metadata));
    const old = [...versions.values()].filter((set) => set !== newest);
    page.line(0, 'OldReplicaSets:', old.map(formatSet).join(', ') || '<none>');
    page.line(0, 'NewReplicaSet:', newest ? formatSet(newest) : '<none>');
  }
  describeEvents(page, events);
  return page.finish();
}

function formatSet({ metadata, spec, status }: ReplicaSet): string {
  return `${metadata.name} (${status?.replicas ?? 0}/${spec.replicas ?? 0} replicas created)`;
}

/** Source: kubectl pkg/describe/describe.go `describeReplicaSet` */
export function* describeReplicaSet(view: DescribeContext, set: ReplicaSet): Task<string> {
  const { client, wallUs } = view;
  const { metadata, spec, status } = set;
  const { name = '', namespace = '', uid = '' } = metadata;
  const pods = yield* client.get<KubeList<Pod>>(`/api/v1/namespaces/${namespace}/pods`);
  const events = yield* fetchEvents(view, { kind: set.kind, name, namespace, uid });
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.line(0, 'Selector:', formatSelector(selectorOf(set)));
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  if (owner) page.line(0, 'Controlled By:', `${owner.kind}/${owner.name}`);
  page.line(0, 'Replicas:', `${status?.replicas ?? 0} current / ${spec.replicas ?? 0} desired`);
  if (!(pods instanceof Failure)) describePhases(page, set, pods.items);
  describeTemplate(page, spec.template);
  if (status?.conditions?.length) {
    page.line(0, 'Conditions:');
    page.line(1, 'Type', 'Status', 'Reason');
    page.line(1, '----', '------', '------');
    for (const { reason, status: is, type } of status.conditions) page.line(1, type, is, reason);
  }
  describeEvents(page, events);
  return page.finish();
}

/** Source: kubectl pkg/describe/describe.go `describeDaemonSet` */
export function* describeDaemonSet(view: DescribeContext, set: DaemonSet): Task<string> {
  const { metadata, spec, status } = set;
  const { name = '', namespace = '', uid = '' } = metadata;
  const pods = yield* view.client.get<KubeList<Pod>>(`/api/v1/namespaces/${namespace}/pods`);
  const events = yield* fetchEvents(view, { kind: 'DaemonSet', name, namespace, uid });
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.line(0, 'Selector:', formatSelector(spec.selector ?? {}));
  const matchLabels = spec.template.spec.nodeSelector ?? {};
  page.line(0, 'Node-Selector:', formatSelector({ matchLabels }) || '<none>');
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  const counts = {
    'Desired Number of Nodes Scheduled': status?.desiredNumberScheduled,
    'Current Number of Nodes Scheduled': status?.currentNumberScheduled,
    'Number of Nodes Scheduled with Up-to-date Pods': status?.updatedNumberScheduled,
    'Number of Nodes Scheduled with Available Pods': status?.numberAvailable,
    'Number of Nodes Misscheduled': status?.numberMisscheduled,
  };
  for (const [title, count = 0] of Object.entries(counts)) page.line(0, `${title}: ${count}`);
  if (!(pods instanceof Failure)) describePhases(page, set, pods.items);
  describeTemplate(page, spec.template);
  describeEvents(page, events);
  return page.finish();
}

export function describePhases(
  page: DescribePage,
  set: DaemonSet | ReplicaSet | StatefulSet,
  pods: readonly Pod[],
): void {
  const { uid } = set.metadata;
  const own = pods.filter((pod) => {
    const isOwn = pod.metadata.ownerReferences?.some((one) => one.controller && one.uid === uid);
    return isOwn && matchesLabels(asSelector(selectorOf(set)), pod.metadata.labels);
  });
  const count = (phase: string): number => own.filter((pod) => pod.status?.phase === phase).length;
  const [running, waiting] = [count('Running'), count('Pending')];
  const over = `${count('Succeeded')} Succeeded / ${count('Failed')} Failed`;
  page.line(0, 'Pods Status:', `${running} Running / ${waiting} Waiting / ${over}`);
}
