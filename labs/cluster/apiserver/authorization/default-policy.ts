import {
  clusterRoleBindingKind,
  clusterRoleKind,
  copyOf,
  groupVersionOf,
  RBAC_GROUP,
  roleBindingKind,
  roleKind,
  type ClusterRole,
  type Kind,
  type KubeObject,
  type PolicyRule,
  type RbacSubject,
  type Role,
  type RoleBinding,
} from '../../api/index.ts';
import { clusterRoleTable, roleTable } from './policy-table.ts';

const READ = ['get', 'list', 'watch'];
const WRITE = ['create', 'delete', 'deletecollection', 'patch', 'update'];
const words: Readonly<Record<string, readonly string[]>> = { read: READ, write: WRITE, '-': [''] };
const AGGREGATE = 'rbac.authorization.k8s.io/aggregate-to-';
/** Set this annotation to `false` to stop the API server from reconciling the object at startup. */
export const AUTO_UPDATE = 'rbac.authorization.kubernetes.io/autoupdate';

const eventsRule: PolicyRule = {
  verbs: ['create', 'patch', 'update'],
  apiGroups: ['', 'events.k8s.io'],
  resources: ['events'],
};

interface Entry {
  readonly role: ClusterRole;
  readonly binding: RoleBinding | undefined;
}

/** Parses the table format described in policy-table.ts. */
function* readTable(table: string): Generator<Entry> {
  const roles = table.trim().split(/\n(?! )/);
  for (const text of roles) {
    const [head = '', ...rules] = text.split('\n');
    const [path = '', ...marks] = head.split(' ');
    const [, namespace, name = ''] = /^(?:(.*)\/)?(.*)$/.exec(path)!;
    yield {
      role: makeRole(name, namespace, marks, rules.map(readRule)),
      binding: makeBinding(name, namespace, marks),
    };
  }
}

function readRule(line: string): PolicyRule {
  const [verbs = '', groups = '', resources = '', names] = line.trim().split(' ');
  if (verbs === 'events') return copyOf(eventsRule);
  if (groups === '/') return { verbs: expand(verbs), nonResourceURLs: expand(resources) };
  const rule = {
    verbs: expand(verbs),
    apiGroups: expand(groups),
    resources: expand(resources),
  };
  return names === undefined ? rule : { ...rule, resourceNames: expand(names) };
}

function expand(text: string): string[] {
  return text
    .split(',')
    .flatMap((word) => words[word] ?? word)
    .sort();
}

function makeRole(
  name: string,
  namespace: string | undefined,
  marks: readonly string[],
  rules: PolicyRule[],
): ClusterRole {
  const from = valueOf(marks, 'from');
  const to = valueOf(marks, 'to');
  const aggregationRule = {
    clusterRoleSelectors: [{ matchLabels: { [AGGREGATE + from]: 'true' } }],
  };
  return {
    ...typeOf(namespace === undefined ? clusterRoleKind : roleKind),
    metadata: metaOf(name, namespace, to === undefined ? {} : { [AGGREGATE + to]: 'true' }),
    ...(from === undefined ? { rules } : { aggregationRule }),
  };
}

function makeBinding(
  name: string,
  namespace: string | undefined,
  marks: readonly string[],
): RoleBinding | undefined {
  const account = /^system:controller:(.*)/.exec(name)?.[1];
  const isController = namespace === undefined && account !== undefined;
  const subjects = isController ? [toSubject(`account:${account}`)!] : marks.flatMap(toSubjects);
  if (subjects.length === 0 && !marks.includes('nobody')) return undefined;
  const [of, kind] = namespace === undefined ? clusterWide : inNamespace;
  return {
    ...typeOf(of),
    metadata: metaOf(valueOf(marks, 'as') ?? name, namespace, {}),
    roleRef: { apiGroup: RBAC_GROUP, kind, name },
    ...(subjects.length > 0 && { subjects }),
  };
}

const clusterWide = [clusterRoleBindingKind, 'ClusterRole'] as const;
const inNamespace = [roleBindingKind, 'Role'] as const;

function valueOf(marks: readonly string[], key: string): string | undefined {
  return marks.find((mark) => mark.startsWith(`${key}:`))?.slice(key.length + 1);
}

function toSubjects(mark: string): RbacSubject[] {
  const subject = toSubject(mark);
  return subject ? [subject] : [];
}

function toSubject(mark: string): RbacSubject | undefined {
  const [, kind, name = ''] = /^(user|group|account):(.*)/.exec(mark) ?? [];
  if (kind === 'user') return { apiGroup: RBAC_GROUP, kind: 'User', name };
  if (kind === 'group') return { apiGroup: RBAC_GROUP, kind: 'Group', name };
  if (kind === undefined) return undefined;
  return { kind: 'ServiceAccount', name, namespace: 'kube-system' };
}

function typeOf(kind: Pick<Kind, 'group' | 'version' | 'kind'>) {
  return { apiVersion: groupVersionOf(kind), kind: kind.kind };
}

function metaOf(
  name: string,
  namespace: string | undefined,
  labels: Readonly<Record<string, string>>,
): KubeObject['metadata'] {
  return {
    name,
    ...(namespace !== undefined && { namespace }),
    labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults', ...labels },
    annotations: { [AUTO_UPDATE]: 'true' },
  };
}

export function readDefaults(): { readonly roles: Role[]; readonly bindings: RoleBinding[] } {
  const entries = [...readTable(clusterRoleTable), ...readTable(roleTable)];
  const roles = entries.map(({ role }) => role);
  return { roles, bindings: entries.flatMap(({ binding }) => binding ?? []) };
}

/** Returns a default ClusterRole's built-in rules, ignoring any changes to the stored object. */
export function defaultRulesOf(name: string): readonly PolicyRule[] {
  for (const { role } of readTable(clusterRoleTable)) {
    if (role.metadata.name === name) return role.rules ?? [];
  }
  return [];
}
