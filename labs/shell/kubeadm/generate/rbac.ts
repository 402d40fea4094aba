import { formatYaml } from '../../kubectl/printers/yaml.ts';

const RBAC = 'rbac.authorization.k8s.io';

interface RoleSubject {
  readonly kind: 'Group' | 'User' | 'ServiceAccount';
  readonly name: string;
  readonly namespace?: string;
}

export function groupSubject(name: string): RoleSubject {
  return { kind: 'Group', name };
}

export function joinDocuments(...documents: readonly string[]): string {
  return documents.join('---\n');
}

export function clusterRole(name: string, rules: readonly object[]): string {
  return formatYaml({ apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata: { name }, rules });
}

export function clusterRoleBinding(name: string, role: string, subject: RoleSubject): string {
  return formatYaml({
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: role },
    subjects: [subject],
  });
}

/** A Role and a RoleBinding that let `subjects` get one object, such as `configmaps/kube-proxy`. */
export function readAccessManifest(
  name: string,
  namespace: string,
  object: string,
  ...subjects: readonly RoleSubject[]
): string {
  const [resource, resourceName] = object.split('/');
  const head = { apiVersion: `${RBAC}/v1`, metadata: { name, namespace } };
  const rule = { apiGroups: [''], resourceNames: [resourceName], resources: [resource] };
  return joinDocuments(
    formatYaml({ ...head, kind: 'Role', rules: [{ ...rule, verbs: ['get'] }] }),
    formatYaml({
      ...head,
      kind: 'RoleBinding',
      roleRef: { apiGroup: RBAC, kind: 'Role', name },
      subjects,
    }),
  );
}
