/*
 * Works out from the stored FlowSchemas where a client's requests go. Lessons can't import the API
 * server, so this repeats its matching rules for the two requests that the checks ask about.
 */
import type {
  FlowSchema,
  PriorityLevel,
  ResourceRule,
  Subject,
} from '../../cluster/apiserver/flow-control/types.ts';
import { listObjects, readObject } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';

/** With this many shares, borrowed ones included, a server runs about six large lists at once. */
const SHARES_MAX = 10;

const DEFAULT_SHARES = {
  'leader-election': 10,
  'node-high': 40,
  system: 30,
  'workload-high': 40,
  'workload-low': 100,
  'global-default': 20,
};

const DEFAULT_SCHEMAS = ['kube-system-service-accounts', 'service-accounts'];

export interface Client {
  readonly name: string;
  readonly groups: readonly string[];
  /** Its priority level in a new cluster. */
  readonly level: keyof typeof DEFAULT_SHARES;
  /** Without this, its request is a list of all pods. */
  readonly renewsLeaseIn?: string;
}

export function serviceAccount(namespace: string, name: string): Client {
  return {
    name: `system:serviceaccount:${namespace}:${name}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
    level: namespace === 'kube-system' ? 'workload-high' : 'workload-low',
  };
}

const kubelet = { name: 'system:node:worker-1', groups: ['system:nodes'] };
const scheduler = { name: 'system:kube-scheduler', groups: [] };

/** A client for each default priority level, which a careless rule could take over. */
const BYSTANDERS: readonly Client[] = [
  serviceAccount('kube-system', 'replicaset-controller'),
  serviceAccount('default', 'default'),
  { ...scheduler, level: 'workload-high' },
  { ...scheduler, level: 'leader-election', renewsLeaseIn: 'kube-system' },
  { ...kubelet, level: 'system' },
  { ...kubelet, level: 'node-high', renewsLeaseIn: 'kube-node-lease' },
  { name: 'kubernetes-admin', groups: ['kubeadm:cluster-admins'], level: 'global-default' },
];

function matchesSubject(subject: Subject, client: Client): boolean {
  const { kind, user, group, serviceAccount: account } = subject;
  if (kind === 'User') return ['*', client.name].includes(user?.name ?? '');
  const groups = ['*', 'system:authenticated', ...client.groups];
  if (kind === 'Group') return groups.includes(group?.name ?? '');
  const prefix = `system:serviceaccount:${account?.namespace}:`;
  return account?.name === '*'
    ? client.name.startsWith(prefix)
    : client.name === prefix + account?.name;
}

function matchesRequest(rule: ResourceRule, { renewsLeaseIn }: Client): boolean {
  const has = (values: string[] | undefined, value: string): boolean =>
    values?.some((one) => one === '*' || one === value) ?? false;
  const [verb, group, resource] = renewsLeaseIn
    ? (['update', 'coordination.k8s.io', 'leases'] as const)
    : (['list', '', 'pods'] as const);
  return (
    has(rule.verbs, verb) &&
    has(rule.apiGroups, group) &&
    has(rule.resources, resource) &&
    (renewsLeaseIn ? has(rule.namespaces, renewsLeaseIn) : rule.clusterScope === true)
  );
}

/** In matching order. Ties go by name, which is the order of the keys in etcd. */
function matchingSchemas(view: LabView, client: Client): FlowSchema[] {
  return listObjects<FlowSchema>(view, '/registry/flowschemas/')
    .filter(({ spec }) =>
      spec.rules?.some(
        ({ subjects, resourceRules }) =>
          subjects?.some((subject) => matchesSubject(subject, client)) &&
          resourceRules?.some((rule) => matchesRequest(rule, client)),
      ),
    )
    .toSorted((one, other) => one.spec.matchingPrecedence - other.spec.matchingPrecedence);
}

function findLevel(view: LabView, name: string | undefined): PriorityLevel | undefined {
  return readObject<PriorityLevel>(view, `/registry/prioritylevelconfigurations/${name}`);
}

function levelNameOf(schema: FlowSchema | undefined): string | undefined {
  return schema?.spec.priorityLevelConfiguration.name;
}

/** The first match. The API server ignores a FlowSchema whose priority level doesn't exist. */
export function schemaOf(view: LabView, client: Client): FlowSchema | undefined {
  return matchingSchemas(view, client).find((schema) => findLevel(view, levelNameOf(schema)));
}

/** Whether the client's requests go where they would in a new cluster. */
export function isUnrestricted(view: LabView, client: Client): boolean {
  return levelNameOf(schemaOf(view, client)) === client.level;
}

/** Explains how the configuration affects clients that did nothing wrong, if it does. */
export function findCollateral(view: LabView): string | undefined {
  for (const [name, shares] of Object.entries(DEFAULT_SHARES)) {
    const level = findLevel(view, name);
    if (!level) return `Wait for the API server to restore \`${name}\`. It takes up to a minute.`;
    if (level.spec.limited?.nominalConcurrencyShares === shares) continue;
    return (
      `Changing \`${name}\` affects every client at that level. Delete it, and the API server ` +
      'restores the default within a minute.'
    );
  }
  const victim = BYSTANDERS.find((client) => !isUnrestricted(view, client));
  return (
    victim &&
    `Other clients are affected: requests from \`${victim.name}\` no longer go to ` +
      `\`${victim.level}\`. Match only the one ServiceAccount, in a FlowSchema of its own.`
  );
}

/** Explains why the client can still run many lists at once, if it can. */
export function findLeak(view: LabView, client: Client): string | undefined {
  const schema = schemaOf(view, client);
  if (!schema || DEFAULT_SCHEMAS.includes(schema.metadata.name!)) return explainMiss(view, client);
  const name = levelNameOf(schema);
  const { nominalConcurrencyShares: shares = Infinity, borrowingLimitPercent: percent } =
    findLevel(view, name)?.spec.limited ?? {};
  if (shares * (1 + (percent ?? 0) / 100) > SHARES_MAX) {
    return `The level \`${name}\` has room for too many lists. Use one with fewer shares.`;
  }
  return percent === undefined
    ? `The level \`${name}\` can borrow seats. Use one with \`borrowingLimitPercent: 0\`.`
    : undefined;
}

function explainMiss(view: LabView, client: Client): string {
  const own = matchingSchemas(view, client).find(
    ({ metadata }) => ![...DEFAULT_SCHEMAS, 'global-default', 'catch-all'].includes(metadata.name!),
  );
  if (!own) return 'No FlowSchema of yours matches the client’s lists of all pods yet.';
  const [name, winner] = [own.metadata.name, schemaOf(view, client)?.metadata.name];
  return findLevel(view, levelNameOf(own))
    ? `\`${name}\` matches the client, but \`${winner}\` is tried first.`
    : `\`${name}\` is ignored, because its priority level \`${levelNameOf(own)}\` doesn’t exist.`;
}
