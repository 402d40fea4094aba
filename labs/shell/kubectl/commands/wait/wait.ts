/*
 * `kubectl wait`. condition.ts parses and evaluates `--for`, and deleted.ts waits for objects to
 * disappear. `kubectl delete` uses that too, which is why a delete blocks until the grace period
 * ends.
 */
import { notFound, type KubeObject } from '../../../../cluster/api/index.ts';
import { SECOND, sleep, type Task } from '../../../../cluster/kernel/index.ts';
import { printChange } from '../../objects/change.ts';
import type { Client } from '../../client/client.ts';
import { kindPrefix } from '../../client/discovery.ts';
import { Failure, joinFailures, statusFailure } from '../../cli/failure.ts';
import { findObjects, type FoundObject } from '../../objects/find-objects.ts';
import {
  fileFlags,
  make,
  parseDuration,
  printFlags,
  selectorFlags,
  type Flag,
} from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { readWaitCondition, type WaitCondition } from './condition.ts';
import { MAX_TIMEOUT_US, waitDeleted } from './deleted.ts';
import { watchObject } from '../../client/watch-object.ts';

export const waitFlags: readonly Flag[] = [
  ...printFlags,
  ...fileFlags,
  ...selectorFlags,
  make.list('for'),
  make.span('timeout', '30s'),
  make.bool('all'),
  make.bool('local'),
];

/** The polling interval for `--for=create`. Source: `RunWaitContext` */
const POLL_INTERVAL_US = SECOND / 2;

/** Source: kubectl pkg/cmd/wait/wait.go */
export function* waitCommand(session: Session): Task<number | Failure> {
  const conditions = readWaitConditions(session);
  if (conditions instanceof Failure) return conditions;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const { process } = session;
  const given = parseDuration(session.text('timeout')) ?? 0;
  const endUs = process.nowUs + (given < 0 ? MAX_TIMEOUT_US : given);
  const isForDeletion = conditions.includes('delete');
  const chosen = conditions.includes('create')
    ? yield* awaitCreation(session, client, endUs)
    : yield* findObjects(session, client, session.args);
  if (chosen instanceof Failure) return chosen;
  const failures = chosen.failures.filter(({ isNotFound }) => !(isForDeletion && isNotFound));
  for (const one of chosen.found) {
    for (const condition of conditions) {
      const leftUs = given === 0 ? 0 : endUs - process.nowUs;
      const object = yield* awaitWaitCondition(session, client, one, condition, leftUs);
      if (object instanceof Failure) {
        failures.push(object);
        break;
      }
      const code = yield* printChange(session, object, 'condition met', 'none');
      if (code instanceof Failure) return code;
    }
  }
  if (chosen.found.length + failures.length === 0 && !isForDeletion) {
    return new Failure('no matching resources found');
  }
  return joinFailures(failures) ?? 0;
}

function readWaitConditions(session: Session): readonly WaitCondition[] | Failure {
  const words = session.list('for');
  if (words.length === 0) return new Failure('unrecognized condition: []');
  const conditions: WaitCondition[] = [];
  for (const word of words) {
    const condition = readWaitCondition(word);
    if (condition instanceof Failure) return condition;
    conditions.push(condition);
  }
  return conditions;
}

function* awaitCreation(
  session: Session,
  client: Client,
  endUs: number,
): Task<{ readonly found: readonly FoundObject[]; readonly failures: Failure[] } | Failure> {
  for (;;) {
    const chosen = yield* findObjects(session, client, session.args);
    if (chosen instanceof Failure) return chosen;
    const isMissing = chosen.failures.some(({ isNotFound }) => isNotFound);
    if (!isMissing && chosen.found.length + chosen.failures.length > 0) return chosen;
    if (session.process.nowUs + POLL_INTERVAL_US > endUs) {
      return new Failure('timed out waiting for the condition');
    }
    yield* sleep(POLL_INTERVAL_US);
  }
}

/** Fails if the condition isn't met within `leftUs`. If that is 0, checks only once. */
function* awaitWaitCondition(
  session: Session,
  client: Client,
  { object, target }: FoundObject,
  condition: WaitCondition,
  leftUs: number,
): Task<KubeObject | Failure> {
  if (condition === 'create') return object;
  const { name, resource } = target;
  const notMet = new Failure(`condition not met for ${kindPrefix(resource)}/${name}`);
  if (condition === 'delete') {
    if (leftUs === 0) return notMet;
    return (yield* waitDeleted(session, client, target, undefined, leftUs)) ?? object;
  }
  if (leftUs === 0) {
    const isMet = condition(object);
    return isMet instanceof Failure ? isMet : isMet ? object : notMet;
  }
  let [last, hasSeen] = [object, false];
  const failed = yield* watchObject(session, client, target, leftUs, (current) => {
    if (current === undefined) {
      const of = { group: resource.group, resource: resource.name };
      return hasSeen ? false : statusFailure(notFound(of, name));
    }
    [last, hasSeen] = [current, true];
    return condition(current);
  });
  return failed ?? { ...last, apiVersion: object.apiVersion, kind: object.kind };
}
