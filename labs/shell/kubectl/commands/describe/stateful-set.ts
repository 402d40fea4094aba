import {
  formatSelector,
  type KubeList,
  type PersistentVolumeClaim,
  type Pod,
  type StatefulSet,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import { describeTemplate } from './template.ts';
import type { DescribeContext } from './view.ts';
import { describePhases } from './workload.ts';

/** Source: kubectl pkg/describe/describe.go `describeStatefulSet` */
export function* describeStatefulSet(view: DescribeContext, set: StatefulSet): Task<string> {
  const { metadata, spec, status } = set;
  const { name = '', namespace = '', uid = '' } = metadata;
  const pods = yield* view.client.get<KubeList<Pod>>(`/api/v1/namespaces/${namespace}/pods`);
  const events = yield* fetchEvents(view, { kind: 'StatefulSet', name, namespace, uid });
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.line(0, 'CreationTimestamp:', page.time(metadata.creationTimestamp));
  page.line(0, 'Selector:', formatSelector(spec.selector ?? {}));
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  page.line(0, 'Replicas:', `${spec.replicas ?? 0} desired | ${status?.replicas ?? 0} total`);
  page.line(0, 'Update Strategy:', spec.updateStrategy?.type);
  const { maxUnavailable, partition } = spec.updateStrategy?.rollingUpdate ?? {};
  if (partition !== undefined) page.line(1, 'Partition:', partition);
  if (maxUnavailable !== undefined) page.line(1, 'MaxUnavailable:', maxUnavailable);
  if (!(pods instanceof Failure)) describePhases(page, set, pods.items);
  describeTemplate(page, spec.template);
  describeClaimTemplates(page, spec.volumeClaimTemplates ?? []);
  describeEvents(page, events);
  return page.finish();
}

function describeClaimTemplates(
  page: DescribePage,
  templates: readonly PersistentVolumeClaim[],
): void {
  if (templates.length === 0) page.line(0, 'Volume Claims:', '<none>');
  else page.line(0, 'Volume Claims:');
  for (const { metadata, spec } of templates) {
    page.line(1, 'Name:', metadata.name);
    page.line(1, 'StorageClass:', spec.storageClassName);
    page.labels('  Labels', metadata.labels);
    page.labels('  Annotations', metadata.annotations);
    page.line(1, 'Capacity:', spec.resources?.requests?.['storage'] ?? '<default>');
    page.line(1, 'Access Modes:', `[${(spec.accessModes ?? []).join(' ')}]`);
  }
}
