import type {
  ConfigMap,
  KubeList,
  KubeObject,
  LimitRange,
  Namespace,
  NamespaceCondition,
  ResourceQuota,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import { describeLimitRanges, describeQuotas } from './quota.ts';
import type { DescribeContext } from './view.ts';

/** Source: kubectl pkg/describe/describe.go `describeNamespace` */
export function* describeNamespace(
  { client, wallUs }: DescribeContext,
  { metadata, status }: Namespace,
): Task<string | Failure> {
  const path = `/api/v1/namespaces/${metadata.name}`;
  const quotas = yield* client.get<KubeList<ResourceQuota>>(`${path}/resourcequotas`);
  if (quotas instanceof Failure) return quotas;
  const ranges = yield* client.get<KubeList<LimitRange>>(`${path}/limitranges`);
  if (ranges instanceof Failure) return ranges;
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', metadata.name);
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  page.line(0, 'Status:', status?.phase);
  describeConditions(page, status?.conditions ?? []);
  describeQuotas(page, quotas.items);
  describeLimitRanges(page, ranges.items);
  return page.finish();
}

/** The conditions explain why a namespace is stuck in Terminating. */
function describeConditions(page: DescribePage, conditions: readonly NamespaceCondition[]): void {
  if (conditions.length === 0) return;
  const columns = ['Type', 'Status', 'LastTransitionTime', 'Reason', 'Message'];
  page.line(0, 'Conditions:');
  page.line(1, ...columns);
  page.line(1, ...columns.map((column) => '-'.repeat(column.length)));
  for (const { lastTransitionTime, message, reason, status, type } of conditions) {
    page.line(1, type, status, page.time(lastTransitionTime), reason, message);
  }
}

/** Source: kubectl pkg/describe/describe.go `ConfigMapDescriber` */
export function* describeConfigMap(view: DescribeContext, object: ConfigMap): Task<string> {
  const { annotations, labels, name = '', namespace = '', uid = '' } = object.metadata;
  const events = yield* fetchEvents(view, { kind: 'ConfigMap', name, namespace, uid });
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.labels('Labels', labels);
  page.annotations(annotations);
  page.line(0, '\nData\n====');
  for (const [key, value] of Object.entries(object.data ?? {}).sort()) {
    page.line(0, `${key}:\n----\n${value}\n`);
  }
  page.line(0, '\nBinaryData\n====\n');
  describeEvents(page, events);
  return page.finish();
}

/** The fallback for kinds without their own describer. Source: describe.go `genericDescriber` */
export function* describeOther(view: DescribeContext, object: KubeObject): Task<string> {
  const { annotations, labels, name = '', namespace = '', uid = '' } = object.metadata;
  const events = yield* fetchEvents(view, { kind: object.kind, name, namespace, uid });
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.labels('Labels', labels);
  page.annotations(annotations);
  describeFields(page, 0, object, '');
  describeEvents(page, events);
  return page.finish();
}

const alreadyPrinted = [
  '.metadata.name',
  '.metadata.namespace',
  '.metadata.labels',
  '.metadata.annotations',
];

function describeFields(page: DescribePage, level: number, fields: object, path: string): void {
  for (const [field, value] of Object.entries(fields).sort(([a], [b]) => (a < b ? -1 : 1))) {
    const here = `${path}.${field}`;
    if (alreadyPrinted.includes(here) || here === '.metadata.managedFields') continue;
    const items: unknown[] = Array.isArray(value) ? value : [value];
    if (typeof value !== 'object' || value === null) {
      page.line(level, `${labelOf(field)}:`, value === null ? '<nil>' : String(value));
      continue;
    }
    page.line(level, `${labelOf(field)}:`);
    for (const item of items) {
      if (typeof item === 'object' && item !== null) describeFields(page, level + 1, item, here);
      else page.line(level + 1, String(item));
    }
  }
}

/** Turns a field name into a heading: `holderIdentity` → `Holder Identity`, `uid` → `UID`. */
function labelOf(field: string): string {
  if (!/^[A-Za-z-]+$/.test(field)) return field;
  const parts = field.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+|-/g) ?? [field];
  return parts
    .map((part) => {
      const upper = part.toUpperCase();
      if (['API', 'URL', 'UID', 'GUID'].includes(upper)) return upper;
      return part.charAt(0).toUpperCase() + part.slice(1);
    })
    .join(' ');
}
