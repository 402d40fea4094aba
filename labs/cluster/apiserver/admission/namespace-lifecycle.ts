import {
  forbidden,
  isStatus,
  namespaceKind,
  notFound,
  type GroupResource,
  type Status,
} from '../../api/index.ts';
import { deny, type Plugin } from './plugin.ts';

const permanentNamespaces = new Set(['default', 'kube-system', 'kube-public']);

/**
 * Rejects writing to a missing namespace, creating objects in a terminating namespace, and deleting
 * a system namespace.
 *
 * Source: apiserver admission/plugin/namespace/lifecycle
 */
export const namespaceLifecycle: Plugin = {
  name: 'NamespaceLifecycle',
  *admit(admission) {
    const { deadlineUs, kind, name, namespace, operation, admissionContext } = admission;
    if (operation === 'delete') {
      if (kind.plural !== 'namespaces' || !permanentNamespaces.has(name)) return undefined;
      return deny(admission, 'this namespace may not be deleted');
    }
    if (!kind.isNamespaced) return undefined;
    const home = yield* admissionContext.find(namespaceKind, '', namespace, deadlineUs);
    if (!home) return notFound({ group: '', resource: 'namespaces' }, namespace);
    if (isStatus(home)) return home;
    if (operation !== 'create' || home.metadata.deletionTimestamp === undefined) return undefined;
    return namespaceTerminating({ group: kind.group, resource: kind.plural }, name, namespace);
  },
};

export function namespaceTerminating(of: GroupResource, name: string, namespace: string): Status {
  const what = `unable to create new content in namespace ${namespace}`;
  const refusal = forbidden(of, name, `${what} because it is being terminated`);
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  };
  return { ...refusal, details: { ...refusal.details, causes: [cause] } };
}
