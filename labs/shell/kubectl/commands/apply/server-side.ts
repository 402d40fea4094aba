import type { KubeObject } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import type { ApplyOutcome } from './object.ts';
import { writeQuery, type DryRun } from '../../objects/change.ts';
import { Failure } from '../../cli/failure.ts';
import { migrateManagers } from './migrate-managers.ts';
import type { Session } from '../../client/session.ts';
import { targetPath, type Target } from '../../objects/target.ts';

/**
 * `kubectl apply --server-side`: sends the whole manifest and lets the API server compute the
 * changes.
 *
 * Source: kubectl pkg/cmd/apply/apply.go `applyOneObject`
 */
export function* applyOnServer(
  session: Session,
  target: Target,
  dryRun: DryRun,
): Task<ApplyOutcome | Failure> {
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  if (target.name === undefined) {
    return new Failure('metadata.name is required for server-side apply');
  }
  const manager = session.isGiven('field-manager') ? session.text('field-manager') : 'kubectl';
  const query = {
    ...writeQuery(session, dryRun),
    fieldManager: manager,
    force: String(session.isOn('force-conflicts')),
  };
  const below = session.text('subresource');
  const path = targetPath(target) + (below === '' ? '' : `/${below}`);
  const contentType = 'application/apply-patch+yaml';
  const call = { query, body: target.object!, contentType };
  let object = yield* client.call<KubeObject>('PATCH', path, call);
  if (!(object instanceof Failure) && dryRun === 'none') {
    const migrated = yield* migrateManagers(client, path, object, manager);
    if (migrated instanceof Failure) {
      const what = 'server rejected managed fields migration to Server-Side Apply';
      const why = 'This is non-fatal and will be retried next time you apply';
      yield* session.process.warn(`Warning: ${what}. ${why}. Error: ${migrated.text}\n`);
    } else if (migrated) object = yield* client.call<KubeObject>('PATCH', path, call);
  }
  if (!(object instanceof Failure)) return { object, operation: 'serverside-applied' };
  if (object.status?.code === 415) {
    return new Failure(`Server-side apply not available on the server: (${object.text})`);
  }
  return object.status?.reason === 'Conflict' ? new Failure(object.text + HOW_TO_SOLVE) : object;
}

const HOW_TO_SOLVE = `
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;
