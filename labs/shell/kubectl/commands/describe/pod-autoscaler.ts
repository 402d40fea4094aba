import { formatTarget, type HorizontalPodAutoscaler } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import type { DescribeContext } from './view.ts';

/**
 * Shows only resource metrics, and omits `behavior`.
 *
 * Source: kubectl pkg/describe/describe.go `describeHorizontalPodAutoscalerV2`
 */
export function* describePodAutoscaler(
  view: DescribeContext,
  { kind, metadata, spec, status }: HorizontalPodAutoscaler,
): Task<string> {
  const { name = '', namespace = '', uid = '' } = metadata;
  const events = yield* fetchEvents(view, { kind, name, namespace, uid });
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  page.line(0, 'CreationTimestamp:', page.time(metadata.creationTimestamp));
  page.line(0, 'Reference:', `${spec.scaleTargetRef.kind}/${spec.scaleTargetRef.name}`);
  page.line(0, 'Metrics:', '( current / target )');
  for (const { resource } of spec.metrics ?? []) {
    if (!resource) continue;
    const { name: metric, target } = resource;
    const share = target.averageValue === undefined ? '  (as a percentage of request)' : '';
    page.line(1, `resource ${metric} on pods${share}:`, `<unknown> / ${formatTarget(target)}`);
  }
  page.line(0, 'Min replicas:', spec.minReplicas ?? '<unset>');
  page.line(0, 'Max replicas:', spec.maxReplicas);
  const { conditions = [], currentReplicas = 0, desiredReplicas = 0 } = status ?? {};
  const counts = `${currentReplicas} current / ${desiredReplicas} desired`;
  page.line(0, `${spec.scaleTargetRef.kind} pods:`, counts);
  if (conditions.length > 0) {
    page.line(0, 'Conditions:');
    page.line(1, 'Type', 'Status', 'Reason', 'Message');
    page.line(1, '----', '------', '------', '-------');
    for (const { message, reason, status: is, type } of conditions) {
      page.line(1, type, is, reason, message);
    }
  }
  describeEvents(page, events);
  return page.finish();
}
