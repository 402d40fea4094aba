import { parseQuantity } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';
import { chooseContainers, findDrafts, sendDrafts } from './containers.ts';

type Amounts = Readonly<Record<string, string>>;

/** `kubectl set resources deployment/web --requests=cpu=1,memory=1Gi`. Source: set_resources.go */
export function* setResources(session: Session): Task<number | Failure> {
  const limits = readAmounts(session.text('limits'));
  if (limits instanceof Failure) return limits;
  const requests = readAmounts(session.text('requests'));
  if (requests instanceof Failure) return requests;
  if (!limits && !requests) {
    return new Failure(
      'you must specify an update to requests or limits (in the form of --requests/--limits)',
    );
  }
  const drafts = yield* findDrafts(session, session.args);
  if (drafts instanceof Failure) return drafts;
  for (const draft of drafts) {
    const meant = chooseContainers(session, draft);
    if (meant.length === 0) {
      return new Failure(`unable to find container named ${session.text('containers')}`);
    }
    for (const container of meant) {
      const resources = (container.resources ??= {});
      if (limits) resources.limits = { ...resources.limits, ...limits };
      if (requests) resources.requests = { ...resources.requests, ...requests };
    }
  }
  const failed = 'failed to patch resources update to pod template';
  return yield* sendDrafts(session, drafts, 'resource requirements updated', { failed });
}

/** Parses `cpu=200m,memory=512Mi`. Returns undefined for an empty string. */
function readAmounts(text: string): Amounts | Failure | undefined {
  if (text === '') return undefined;
  const amounts: Record<string, string> = {};
  for (const pair of text.split(',')) {
    const [name = '', amount, ...more] = pair.split('=');
    if (name === '' || amount === undefined || more.length > 0) {
      return new Failure(`invalid argument syntax ${pair}, expected <resource>=<value>`);
    }
    if (parseQuantity(amount) === undefined) {
      return new Failure(
        'quantities must match the regular expression ' +
          "'^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
      );
    }
    amounts[name] = amount;
  }
  return amounts;
}
