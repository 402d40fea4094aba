import {
  formatSelector,
  type PodDisruptionBudget,
  type PriorityClass,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import type { DescribeContext } from './view.ts';

/** Source: kubectl pkg/describe/describe.go `describePodDisruptionBudgetV1` */
export function* describeBudget(
  view: DescribeContext,
  { metadata, spec = {}, status }: PodDisruptionBudget,
): Task<string> {
  const { name = '', namespace = '', uid = '' } = metadata;
  const events = yield* fetchEvents(view, { kind: 'PodDisruptionBudget', name, namespace, uid });
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  const { maxUnavailable, minAvailable, selector } = spec;
  if (minAvailable !== undefined) page.line(0, 'Min available:', minAvailable);
  else if (maxUnavailable !== undefined) page.line(0, 'Max unavailable:', maxUnavailable);
  const chosen = selector && (formatSelector(selector) || '<none>');
  page.line(0, 'Selector:', chosen ?? '<unset>');
  page.line(0, 'Status:');
  page.line(2, 'Allowed disruptions:', status?.disruptionsAllowed ?? 0);
  page.line(2, 'Current:', status?.currentHealthy ?? 0);
  page.line(2, 'Desired:', status?.desiredHealthy ?? 0);
  page.line(2, 'Total:', status?.expectedPods ?? 0);
  describeEvents(page, events);
  return page.finish();
}

/** Source: kubectl pkg/describe/describe.go `describePriorityClass` */
export function* describePriorityClass(view: DescribeContext, object: PriorityClass): Task<string> {
  const { annotations = {}, name = '', uid = '' } = object.metadata;
  const events = yield* fetchEvents(view, { kind: 'PriorityClass', name, namespace: '', uid });
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Value:', object.value ?? 0);
  page.line(0, 'GlobalDefault:', object.globalDefault ?? false);
  page.line(0, 'PreemptionPolicy:', object.preemptionPolicy);
  page.line(0, 'Description:', object.description);
  const pairs = Object.entries(annotations).map(([key, value]) => `${key}=${value}`);
  page.line(0, 'Annotations:', pairs.sort().join(',') || '<none>');
  describeEvents(page, events);
  return page.finish();
}
