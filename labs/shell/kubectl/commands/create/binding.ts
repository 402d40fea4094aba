import { RBAC_GROUP, type RbacSubject, type RoleBinding } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { createErrorFor, metaOf, readName, sendObject } from './object.ts';
import { generatorFlags } from './create.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

export const clusterRoleBindingFlags: readonly Flag[] = [
  ...generatorFlags,
  make.text('clusterrole'),
  make.list('user'),
  make.list('group'),
  make.list('serviceaccount'),
];

export const roleBindingFlags: readonly Flag[] = [...clusterRoleBindingFlags, make.text('role')];

/** Source: kubectl pkg/cmd/create/create_rolebinding.go */
export function* createRoleBinding(session: Session): Task<number | Failure> {
  const name = readName(session, 'create rolebinding');
  if (name instanceof Failure) return name;
  const [role, clusterRole] = [session.text('role'), session.text('clusterrole')];
  if ((role === '') === (clusterRole === '')) {
    return new Failure('exactly one of clusterrole or role must be specified');
  }
  const subjects = readSubjects(session);
  if (subjects instanceof Failure) return subjects;
  const kind = role === '' ? 'ClusterRole' : 'Role';
  const binding: RoleBinding = {
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: 'RoleBinding',
    metadata: metaOf(session, name),
    roleRef: { apiGroup: RBAC_GROUP, kind, name: role || clusterRole },
    ...(subjects.length > 0 && { subjects }),
  };
  const path = `/apis/${RBAC_GROUP}/v1/namespaces/${session.namespace}/rolebindings`;
  return yield* sendObject(session, path, binding, createErrorFor('rolebinding:'));
}

/** Source: kubectl pkg/cmd/create/create_clusterrolebinding.go */
export function* createClusterRoleBinding(session: Session): Task<number | Failure> {
  if (!session.isGiven('clusterrole')) return new Failure('required flag(s) "clusterrole" not set');
  const name = readName(session, 'create clusterrolebinding');
  if (name instanceof Failure) return name;
  const subjects = readSubjects(session);
  if (subjects instanceof Failure) return subjects;
  const binding: RoleBinding = {
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name },
    roleRef: { apiGroup: RBAC_GROUP, kind: 'ClusterRole', name: session.text('clusterrole') },
    ...(subjects.length > 0 && { subjects }),
  };
  const path = `/apis/${RBAC_GROUP}/v1/clusterrolebindings`;
  return yield* sendObject(session, path, binding, createErrorFor('clusterrolebinding:'));
}

function readSubjects(session: Session): RbacSubject[] | Failure {
  const subjects: RbacSubject[] = [];
  for (const [flag, kind] of [
    ['user', 'User'],
    ['group', 'Group'],
  ] as const) {
    for (const name of session.list(flag)) subjects.push({ apiGroup: RBAC_GROUP, kind, name });
  }
  for (const account of session.list('serviceaccount')) {
    const [namespace, name, ...more] = account.split(':');
    if (!namespace || !name || more.length > 0) {
      return new Failure('serviceaccount must be <namespace>:<name>');
    }
    subjects.push({ kind: 'ServiceAccount', name, namespace });
  }
  return subjects;
}
