import { copyOf, parseLabelSelector } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure, joinFailures } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';
import { findObjects } from '../../objects/find-objects.ts';
import { sendDrafts } from './containers.ts';

/** `kubectl set selector service web app=web` replaces the selector. Source: set_selector.go */
export function* setSelector(session: Session): Task<number | Failure> {
  const text = session.args.at(-1);
  if (text === undefined) return new Failure('one selector is required');
  const requirements = parseLabelSelector(text);
  if (typeof requirements === 'string') return new Failure(requirements);
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const chosen = yield* findObjects(session, client, session.args.slice(0, -1));
  if (chosen instanceof Failure) return chosen;
  const failure = joinFailures(chosen.failures);
  if (failure) return failure;
  if (chosen.found.some(({ object }) => object.kind !== 'Service')) {
    return new Failure('setting a selector is only supported for Services');
  }
  // Real kubectl prints the parsed Go struct in this error, whereas we print the original text.
  if (requirements.some(({ operator }) => operator !== '=')) {
    return new Failure(`match expression ${text} not supported on this object`);
  }
  const selector = Object.fromEntries(requirements.map(({ key, values }) => [key, values[0]]));
  const drafts = chosen.found.map((found) => {
    const copy = copyOf(found.object);
    Object.assign(copy.spec!, { selector });
    return { ...found, copy, containers: [] };
  });
  return yield* sendDrafts(session, drafts, 'selector updated', { sendsUnchanged: true });
}
