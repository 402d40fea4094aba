import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';
import { findDrafts, podSpecOf, sendDrafts } from './containers.ts';

/** `kubectl set serviceaccount deployment web NAME`. Source: set_serviceaccount.go */
export function* setServiceAccount(session: Session): Task<number | Failure> {
  const name = session.args.at(-1);
  if (name === undefined) return new Failure('serviceaccount is required');
  const drafts = yield* findDrafts(session, session.args.slice(0, -1));
  if (drafts instanceof Failure) return drafts;
  for (const { copy } of drafts) podSpecOf(copy).serviceAccountName = name;
  const options = { failed: 'failed to patch ServiceAccountName', sendsUnchanged: true };
  return yield* sendDrafts(session, drafts, 'serviceaccount updated', options);
}
