import {
  clusterRoleKind,
  isSame,
  isStatus,
  notFound,
  RBAC_GROUP,
  roleKind,
  type ClusterRole,
  type KubeObject,
  type PolicyRule,
  type Role,
  type RoleBinding,
  type Status,
} from '../../api/index.ts';
import type { Task } from '../../kernel/index.ts';
import { makeAttributes } from '../authorization/attributes.ts';
import { findMissing, formatRule } from '../authorization/rules.ts';
import { deny, type Admission, type Plugin } from './plugin.ts';

/**
 * Prevents privilege escalation. To write or bind a role, a user must already hold all its
 * permissions, or have the `escalate` or `bind` verb on it. Otherwise anyone who can edit roles
 * could grant themselves anything.
 *
 * Upstream runs this check in the RBAC storage layer, just after admission.
 *
 * Source: pkg/registry/rbac/{role,rolebinding}/policybased/storage.go, escalation_check.go
 */
export const escalation: Plugin = {
  name: 'RBAC escalation',
  kinds: ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'],
  *admit(admission) {
    const { object, old, operation, user } = admission;
    if (operation === 'delete' || user.groups.includes('system:masters')) return undefined;
    if (old && isSame(withoutGcFields(old), withoutGcFields(object))) return undefined;
    return admission.kind.kind.endsWith('Binding')
      ? yield* checkBinding(admission)
      : checkRole(admission);
  },
};

/**
 * Blanks the fields that the garbage collector changes, so that its updates skip the escalation
 * check. Source: `IsOnlyMutatingGCFields`
 */
function withoutGcFields(object: KubeObject): KubeObject {
  const metadata = { ...object.metadata, ownerReferences: [], finalizers: [], managedFields: [] };
  return { ...object, metadata };
}

const fullAuthority: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
];

function checkRole(admission: Admission): Status | undefined {
  const { kind, name, namespace, object, old } = admission;
  if (mayAll(admission, 'escalate', kind.plural, name, namespace)) return undefined;
  const refusal = checkHeld(admission, (object as Role).rules ?? []);
  // An aggregation rule can pull in any role's permissions, so using one requires cluster-admin.
  const aggregates = [object, old].some((role) => (role as ClusterRole)?.aggregationRule);
  if (refusal || !aggregates || !checkHeld(admission, fullAuthority)) return refusal;
  return deny(admission, 'must have cluster-admin privileges to use the aggregationRule');
}

function* checkBinding(admission: Admission): Task<Status | undefined> {
  const { deadlineUs, namespace, object, admissionContext } = admission;
  const { roleRef } = object as RoleBinding;
  const kind = roleRef.kind === 'Role' ? roleKind : clusterRoleKind;
  if (mayAll(admission, 'bind', kind.plural, roleRef.name, namespace)) return undefined;
  const home = roleRef.kind === 'Role' ? namespace : '';
  const role = yield* admissionContext.find(
    kind as typeof roleKind,
    home,
    roleRef.name,
    deadlineUs,
  );
  if (role === undefined) {
    return notFound({ group: RBAC_GROUP, resource: kind.plural }, roleRef.name);
  }
  return isStatus(role) ? role : checkHeld(admission, role.rules ?? []);
}

function mayAll(
  { admissionContext, user }: Admission,
  verb: string,
  resource: string,
  name: string,
  namespace: string,
): boolean {
  const asked = makeAttributes(user, { verb, group: RBAC_GROUP, resource, name, namespace });
  return admissionContext.authorizer.authorize(asked).isAllowed;
}

/** Source: pkg/registry/rbac/validation/rule.go `ConfirmNoEscalation` */
function checkHeld(admission: Admission, rules: readonly PolicyRule[]): Status | undefined {
  const { namespace, admissionContext, user } = admission;
  const held = admissionContext.authorizer.rbac.rulesFor(user, namespace);
  const missing = findMissing(held.rules, rules);
  if (missing.length === 0) return undefined;
  const groups = user.groups.map((group) => JSON.stringify(group)).join(' ');
  const who = `user "${user.name}" (groups=[${groups}])`;
  const what = 'is attempting to grant RBAC permissions not currently held';
  const list = missing.map(formatRule).sort().join('\n');
  const errors = held.errors.length === 0 ? '' : `; resolution errors: [${held.errors.join(', ')}]`;
  return deny(admission, `${who} ${what}:\n${list}${errors}`);
}
