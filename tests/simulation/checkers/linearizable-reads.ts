import { formatOperation, type Change, type History, type Operation } from '../history.ts';
import type { Rule } from '../violation.ts';
import type { Checker, Finding } from './checker.ts';

/**
 * Checks linearizability using etcd's revisions:
 *
 * - A read at revision r, serializable or not, returns the key's last change up to r.
 * - An operation that starts after another has ended has an equal or higher revision, and a put has
 *   a strictly higher one. Serializable reads may be stale and are exempt.
 *
 * Together these mean that in revision order, each operation takes effect atomically between its
 * request and its response, which is the definition of linearizability. A change that no client
 * sent isn't detected here, unless it's read: `linearizability.ts` then finds no write for it.
 */
export function checkLinearizableReads(): Checker {
  return {
    conclude: (_cluster, history) => checkValues(history) ?? checkRealTime(history),
  };
}

function checkValues({ operations, changes }: History): Finding | undefined {
  const byKey = new Map<string, Change[]>();
  for (const change of changes) {
    const list = byKey.get(change.key) ?? [];
    byKey.set(change.key, list);
    list.push(change);
  }
  for (const operation of operations) {
    if (operation.kind !== 'get' || operation.endUs === undefined) continue;
    const { key, revision, value, modRevision } = operation;
    const last = (byKey.get(key) ?? []).findLast((change) => change.revision <= revision);
    if (last?.value === value && (last?.revision ?? 0) === modRevision) continue;
    const was = last === undefined ? 'nothing' : `${last.value} since revision ${last.revision}`;
    const what = `${formatOperation(operation)}, mod_revision ${modRevision}, but there was ${was}`;
    return { rule: 'reads are linearizable', what };
  }
  return undefined;
}

function checkRealTime({ operations, changes }: History): Finding | undefined {
  const written = new Map(changes.map(({ value, revision }) => [value, revision]));
  const timed = operations.flatMap((operation) => timeOf(operation, written));
  const ended = timed.filter(({ endUs }) => endUs < Infinity).sort((a, b) => a.endUs - b.endUs);
  timed.sort((a, b) => a.startUs - b.startUs);
  let newest: Timed | undefined;
  let at = 0;
  for (const later of timed) {
    for (; at < ended.length && ended[at]!.endUs < later.startUs; at++) {
      if (ended[at]!.revision > (newest?.revision ?? 0)) newest = ended[at];
    }
    if (newest === undefined) continue;
    const { operation, revision, isPut } = later;
    if (isPut ? revision > newest.revision : revision >= newest.revision) continue;
    const rule: Rule =
      newest.operation.client === operation.client
        ? 'revisions never decrease'
        : 'reads are linearizable';
    const before = formatOperation(newest.operation);
    return { rule, what: `${formatOperation(operation)} came at ${revision}, after ${before}` };
  }
  return undefined;
}

interface Timed {
  readonly operation: Operation;
  readonly isPut: boolean;
  readonly startUs: number;
  readonly endUs: number;
  readonly revision: number;
}

/** An unanswered put is included if it's in the final history, which also gives its revision. */
function timeOf(operation: Operation, written: ReadonlyMap<string, number>): Timed[] {
  const { kind, isSerializable, startUs, endUs, value = '' } = operation;
  if (isSerializable) return [];
  const isPut = kind === 'put';
  const revision = endUs === undefined && isPut ? written.get(value) : operation.revision;
  if (revision === undefined || (endUs === undefined && !isPut)) return [];
  return [{ operation, isPut, startUs, endUs: endUs ?? Infinity, revision }];
}
