import type { KubeObject } from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { writeQuery, type DryRun } from './change.ts';
import { Failure } from '../cli/failure.ts';
import { make, type Flag } from '../cli/flags.ts';
import type { Session } from '../client/session.ts';
import { targetPath, type Target } from './target.ts';

export const CHANGE_CAUSE = 'kubernetes.io/change-cause';
export const RECORD_WARNING =
  'Flag --record has been deprecated, --record will be removed in the future\n';

export const recordFlag: Flag = make.bool('record');

/**
 * With `--record`, stores the command line in the change-cause annotation.
 *
 * Source: cli-runtime genericclioptions/record_flags.go
 */
export function withChangeCause(session: Session, object: KubeObject): KubeObject {
  if (!session.isOn('record')) return object;
  const annotations = { ...object.metadata?.annotations, [CHANGE_CAUSE]: session.line };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/**
 * Like `withChangeCause`, but sends a separate patch after the change. A failure of that patch is
 * ignored.
 */
export function* maybeRecord(
  session: Session,
  target: Target,
  object: KubeObject,
  dryRun: DryRun,
): Task<KubeObject> {
  if (!session.isOn('record') || dryRun !== 'none') return withChangeCause(session, object);
  const client = yield* session.client();
  if (client instanceof Failure) return object;
  const noted = yield* client.call<KubeObject>('PATCH', targetPath(target), {
    body: { metadata: { annotations: { [CHANGE_CAUSE]: session.line } } },
    contentType: 'application/merge-patch+json',
    query: writeQuery(session, dryRun),
  });
  return noted instanceof Failure ? object : noted;
}
