/*
 * Finds the admission webhooks and policies that could block or change a request that a verdict
 * depends on. The drill calls none of them, so it goes by their rules and selectors. It can't
 * evaluate `matchConditions`, and takes them to match.
 */
import {
  isFields,
  type Json,
  type JsonFields,
  type MetaSelector,
} from '../../cluster/api/index.ts';
import type { WorkloadName } from '../../designer/workloads.ts';
import { fieldsOf, listOf } from './controls.ts';
import { printable } from './documents.ts';
import type { Doubt } from './doubts.ts';
import type { Inventory } from './inventory.ts';
import { GENERATED_LABEL, selects } from './pod-rules.ts';

/** One webhook of a configuration, or a ValidatingAdmissionPolicy. */
export interface Interceptor {
  readonly source: WorkloadName;
  readonly rules: readonly JsonFields[];
  readonly namespaceSelector: Json | undefined;
  readonly objectSelector: Json | undefined;
  /** False for a webhook that fails open. */
  readonly mayBlock: boolean;
}

type Labels = Readonly<Record<string, string>>;

interface Request {
  readonly operation: string;
  readonly group?: string;
  readonly resource: string;
  /** Absent for a cluster-scoped object, which no `namespaceSelector` exempts. */
  readonly namespace?: string;
  /** Absent if they're unknown. */
  readonly labels?: Labels;
}

const NAME_LABEL = 'kubernetes.io/metadata.name';
/** Heartbeats, leader election, and the taints and cordons that start evictions. */
const CLUSTER_REQUESTS: readonly Request[] = [
  { operation: 'UPDATE', resource: 'nodes' },
  { operation: 'UPDATE', resource: 'nodes/status' },
  ...['kube-node-lease', 'kube-system'].map((namespace) => ({
    operation: 'UPDATE',
    group: 'coordination.k8s.io',
    resource: 'leases',
    namespace,
  })),
];
/** What the verdict on API writes is measured with. */
const PROBE_REQUESTS: readonly Request[] = ['CREATE', 'UPDATE'].map((operation) => ({
  operation,
  resource: 'configmaps',
  namespace: 'default',
}));

export function readInterceptors(source: WorkloadName, fields: JsonFields): Interceptor[] {
  const isPolicy = source.kind === 'ValidatingAdmissionPolicy';
  const matchers = isPolicy
    ? [fieldsOf(fieldsOf(fields['spec'])['matchConstraints'])]
    : listOf(fields['webhooks']);
  return matchers.map((one) => ({
    source,
    rules: listOf(one[isPolicy ? 'resourceRules' : 'rules']),
    namespaceSelector: one['namespaceSelector'],
    objectSelector: one['objectSelector'],
    // The default is `Fail`.
    mayBlock: one['failurePolicy'] !== 'Ignore',
  }));
}

/** Lists those that could block the API's own requests, which matters even without workloads. */
export function skipApiInterceptors(inventory: Inventory): void {
  for (const one of inventory.interceptors) {
    const request = findBlocked(one, [...CLUSTER_REQUESTS, ...PROBE_REQUESTS], inventory);
    if (request === undefined || inventory.isSkipped(one.source)) continue;
    inventory.skip(one.source, `It ${describeBlock(one, request)}, so API writes may fail.`);
  }
}

/** At most one doubt for each configuration or policy. */
export function listInterceptions(
  { kind, namespace }: WorkloadName,
  labels: Labels,
  inventory: Inventory,
): Doubt[] {
  const creation = { operation: 'CREATE', resource: 'pods', namespace, labels };
  const install = { operation: 'CREATE', group: 'apps', resource: `${kind.toLowerCase()}s` };
  const recovery: Request[] = [
    creation,
    { ...creation, operation: 'DELETE' },
    { ...creation, operation: 'UPDATE', resource: 'pods/status' },
    { operation: 'CREATE', resource: 'pods/binding', namespace },
    { operation: 'CREATE', resource: 'pods/eviction', namespace },
    { operation: 'UPDATE', group: 'discovery.k8s.io', resource: 'endpointslices', namespace },
    ...CLUSTER_REQUESTS,
  ];
  const doubts = new Map<string, Doubt>();
  for (const one of inventory.interceptors) {
    const { source: cause } = one;
    const subject = `${cause.kind} \`${printable(cause.name)}\``;
    const blocked = findBlocked(one, recovery, inventory);
    const mayChange =
      cause.kind.startsWith('Mutating') &&
      [creation, { ...install, namespace }].some((request) => matches(one, request, inventory));
    if (blocked) {
      const why =
        `${subject} ${describeBlock(one, blocked)}, so its pods may not be replaced. Check that ` +
        'it admits them after each failure, and leave it out.';
      doubts.set(subject, { cause, why });
    } else if (mayChange && !doubts.has(subject)) {
      const why =
        `${subject} may change its placement or size. Put the webhook’s changes in the ` +
        'manifests, and leave it out.';
      doubts.set(subject, { cause, why });
    }
  }
  return [...doubts.values()];
}

function describeBlock({ source }: Interceptor, { operation, resource }: Request): string {
  const request = `\`${operation} ${resource}\``;
  return source.kind.endsWith('Policy')
    ? `can deny ${request}`
    : `fails closed, and blocks ${request} while its server is down`;
}

function findBlocked(
  one: Interceptor,
  requests: readonly Request[],
  inventory: Inventory,
): Request | undefined {
  return one.mayBlock ? requests.find((request) => matches(one, request, inventory)) : undefined;
}

/** Source: apiserver admission/plugin/webhook/predicates */
function matches(one: Interceptor, request: Request, inventory: Inventory): boolean {
  const { labels, namespace } = request;
  if (!one.rules.some((rule) => matchesRule(rule, request))) return false;
  if (labels && !maySelect(one.objectSelector, labels, (key) => !GENERATED_LABEL.test(key))) {
    return false;
  }
  if (namespace === undefined) return true;
  const defined = inventory.find('Namespace', '', namespace)?.object.metadata;
  return maySelect(
    one.namespaceSelector,
    { ...defined?.labels, [NAME_LABEL]: namespace },
    (key) => defined !== undefined || key === NAME_LABEL,
  );
}

function matchesRule(rule: JsonFields, request: Request): boolean {
  const { group = '', namespace, operation, resource } = request;
  const valuesOf = (key: string): string[] => [rule[key] ?? []].flat().map(String);
  const allows = (values: readonly string[], wanted: string): boolean =>
    values.includes('*') || values.includes(wanted);
  const [plural = '', subresource = ''] = resource.split('/');
  return (
    allows(valuesOf('operations'), operation) &&
    allows(valuesOf('apiGroups'), group) &&
    rule['scope'] !== (namespace === undefined ? 'Namespaced' : 'Cluster') &&
    valuesOf('resources').some((entry) => {
      const [above = '', below = ''] = entry.split('/');
      return allows([above], plural) && allows([below], subresource);
    })
  );
}

/** A requirement on a label whose value isn't known may be met, and so may a malformed one. */
function maySelect(
  selector: Json | undefined,
  labels: Labels,
  isKnown: (key: string) => boolean,
): boolean {
  if (!isFields(selector)) return true;
  const equalities = Object.entries(fieldsOf(selector['matchLabels'])).map(
    ([key, value]): JsonFields => ({ key, operator: 'In', values: [value] }),
  );
  const matchExpressions = [...equalities, ...listOf(selector['matchExpressions'])]
    .filter(({ key }) => typeof key === 'string' && isKnown(key))
    .filter(({ operator }) => /^(?:In|NotIn|Exists|DoesNotExist)$/.test(operator as string))
    .map(({ key, operator, values }) => ({
      key,
      operator,
      values: [values ?? []].flat().map(String),
    }));
  return selects({ matchExpressions } as MetaSelector, labels);
}
