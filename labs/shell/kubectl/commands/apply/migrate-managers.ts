import {
  uniteFields,
  type KubeObject,
  type ManagedFieldsEntry,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';

const CLIENT_SIDE_MANAGER = 'kubectl-client-side-apply';
const LAST_APPLIED_FIELD = 'f:kubectl.kubernetes.io/last-applied-configuration';

/**
 * Transfers the fields owned by client-side apply to the server-side apply manager, so that
 * removing a field from the manifest also removes it from the object.
 *
 * Source: client-go util/csaupgrade; kubectl pkg/cmd/apply/apply.go `migrateToSSAIfNecessary`
 *
 * @returns true if any fields were transferred
 */
export function* migrateManagers(
  client: Client,
  path: string,
  { metadata }: KubeObject,
  manager: string,
): Task<boolean | Failure> {
  const { managedFields = [], resourceVersion } = metadata;
  const old = managedFields.filter(isClientSideApply);
  const own = managedFields.find((entry) => isOwn(entry, manager));
  if (old.length === 0 || own === undefined) return false;
  const fieldsV1 = old.reduce((all, entry) => uniteFields(all, entry.fieldsV1), own.fieldsV1);
  const value = managedFields
    .filter((entry) => !old.includes(entry))
    .map((entry) => (entry === own ? { ...own, fieldsV1 } : entry));
  const body = [
    { op: 'replace', path: '/metadata/managedFields', value },
    { op: 'replace', path: '/metadata/resourceVersion', value: resourceVersion },
  ];
  const contentType = 'application/json-patch+json';
  const done = yield* client.call('PATCH', path, { body: JSON.stringify(body), contentType });
  return done instanceof Failure ? done : true;
}

/**
 * True if a managedFields entry was written by client-side apply. The manager name isn't enough to
 * tell, so the entry must also own the last-applied annotation.
 */
function isClientSideApply({
  fieldsV1,
  manager,
  operation,
  subresource,
}: ManagedFieldsEntry): boolean {
  const notes = fieldsV1['f:metadata']?.['f:annotations'] ?? {};
  return (
    manager === CLIENT_SIDE_MANAGER &&
    operation === 'Update' &&
    !subresource &&
    LAST_APPLIED_FIELD in notes
  );
}

function isOwn({ manager, operation, subresource }: ManagedFieldsEntry, name: string): boolean {
  return manager === name && operation === 'Apply' && !subresource;
}
