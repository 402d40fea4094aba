/*
 * Tests the client-history checkers on small, fixed histories. The planted bugs don't cover them,
 * because the log checkers catch those bugs first.
 */
import { expect, test } from 'vitest';
import { checkAcknowledgedWrites } from './checkers/acknowledged-writes.ts';
import type { Checker } from './checkers/index.ts';
import { checkLeases } from './checkers/leases.ts';
import { checkLinearizableReads } from './checkers/linearizable-reads.ts';
import { checkLinearizability } from './checkers/linearizability.ts';
import { checkHistoricalReads } from './checkers/historical-reads.ts';
import { checkWatches } from './checkers/watches.ts';
import type { SimulatedCluster } from './cluster.ts';
import type { Change, History, Operation } from './history.ts';

/**
 * Parses `a put x=1 @2 0-10`: client, operation, key and value, revision, start and end time. An
 * end of `?` means no response, and `@3/2` is a read at revision 3 of a value written at 2.
 */
function read(line: string): Operation {
  const match = /^(\w+) (put|get|stale) (\w)=(\w*)(?: @(\d+)(?:\/(\d+))?)? (\d+)-(\d+|\?)$/.exec(
    line,
  );
  if (!match) throw new Error(`not an operation: ${line}`);
  const [, client = '', kind, key = '', value, revision = '0', written = revision, start, end] =
    match;
  return {
    client,
    kind: kind === 'put' ? 'put' : 'get',
    isSerializable: kind === 'stale',
    key,
    startUs: Number(start),
    value: value === '' ? undefined : value!,
    endUs: end === '?' ? undefined : Number(end),
    revision: Number(revision),
    modRevision: value === '' ? 0 : Number(written),
  };
}

function runChecker(
  checker: Checker,
  lines: readonly string[],
  changes: readonly Change[],
  more: Partial<History> = {},
) {
  const operations = lines.map(read);
  const history = { operations, changes, leases: [], watchEvents: [], lookups: [], ...more };
  return checker.conclude?.({} as SimulatedCluster, history)?.rule;
}

const changes: Change[] = [
  { revision: 2, key: 'x', value: '1' },
  { revision: 3, key: 'x', value: '2' },
];
const puts = ['a put x=1 @2 0-10', 'a put x=2 @3 20-30'];

test('accepts a valid history', () => {
  const lines = [...puts, 'b get x=1 @2 5-12', 'b get x=2 @3 21-25', 'c stale x=1 @2 40-41'];
  for (const check of [checkAcknowledgedWrites, checkLinearizableReads, checkLinearizability]) {
    expect(runChecker(check(), lines, changes)).toBeUndefined();
  }
});

test('flags an acknowledged write that is lost, at the wrong revision or duplicated', () => {
  const rule = 'acknowledged writes survive';
  expect(runChecker(checkAcknowledgedWrites(), puts, changes.slice(0, 1))).toBe(rule);
  expect(runChecker(checkAcknowledgedWrites(), ['a put x=1 @3 0-10'], changes)).toBe(rule);
  const twice = [...changes, { revision: 4, key: 'x', value: '1' }];
  expect(runChecker(checkAcknowledgedWrites(), puts, twice)).toBe(rule);
});

test('allows an unanswered write to be applied or not', () => {
  const lines = ['a put x=1 @2 0-10', 'a put x=2 20-?'];
  expect(runChecker(checkAcknowledgedWrites(), lines, changes)).toBeUndefined();
  expect(runChecker(checkAcknowledgedWrites(), lines, changes.slice(0, 1))).toBeUndefined();
});

test('flags a stale read, with and without using revisions', () => {
  const stale = [...puts, 'b get x=1 @2 40-41'];
  expect(runChecker(checkLinearizableReads(), stale, changes)).toBe('reads are linearizable');
  expect(runChecker(checkLinearizability(), stale, changes)).toBe('registers are linearizable');
});

test('flags a client whose revisions go backwards', () => {
  const back = [...puts, 'b get x=2 @3 21-22', 'b get x=1 @2 23-24'];
  expect(runChecker(checkLinearizableReads(), back, changes)).toBe('revisions never decrease');
  expect(runChecker(checkLinearizability(), back, changes)).toBe('registers are linearizable');
});

test('flags a read that returns the wrong value for its revision', () => {
  const wrong = [...puts, 'b get x=1 @3/2 40-41'];
  expect(runChecker(checkLinearizableReads(), wrong, changes)).toBe('reads are linearizable');
  const nothing = [...puts, 'b get x= @3 40-41'];
  expect(runChecker(checkLinearizableReads(), nothing, changes)).toBe('reads are linearizable');
  expect(runChecker(checkLinearizability(), nothing, changes)).toBe('registers are linearizable');
});

test('flags a value that is read before its write started', () => {
  const early = ['a put x=1 @2 0-10', 'b get x=2 @3 12-14', 'a put x=2 @3 20-30'];
  expect(runChecker(checkLinearizability(), early, changes)).toBe('registers are linearizable');
  expect(runChecker(checkLinearizableReads(), early, changes)).toBe('reads are linearizable');
});

test('flags a write that is ordered before one that had already finished', () => {
  const swapped: Change[] = [
    { revision: 2, key: 'x', value: '2' },
    { revision: 3, key: 'y', value: '1' },
  ];
  const lines = ['a put y=1 @3 0-10', 'b put x=2 20-?'];
  expect(runChecker(checkLinearizableReads(), lines, swapped)).toBe('reads are linearizable');
});

test('flags a watch that skips, repeats or invents an event', () => {
  const checkReceived = (received: readonly Change[]) =>
    runChecker(checkWatches(), [], changes, { watchEvents: received });
  const [first, second] = changes as [Change, Change];
  const rule = 'watches deliver every event once';
  expect(checkReceived([first])).toBeUndefined();
  expect(checkReceived(changes)).toBeUndefined();
  expect(checkReceived([second])).toBe(rule);
  expect(checkReceived([first, first, second])).toBe(rule);
  expect(checkReceived([first, { ...second, value: '3' }])).toBe(rule);
});

test('flags a historical read with a wrong value or an unrequested compaction', () => {
  const look = { key: 'x', revision: 2, value: '1', isCompacted: false, compactRevision: 2 };
  const checkLookup = (change: Partial<typeof look>) =>
    runChecker(checkHistoricalReads(), [], changes, { lookups: [{ ...look, ...change }] });
  const rule = 'past revisions never change';
  expect(checkLookup({})).toBeUndefined();
  expect(checkLookup({ value: '2' })).toBe(rule);
  expect(checkLookup({ isCompacted: true })).toBe(rule);
  expect(checkLookup({ isCompacted: true, compactRevision: 3 })).toBeUndefined();
});

test.each([
  ['had expired by the previous leader’s clock', 1, undefined],
  ['had not', 2, 'leases never expire early'],
])('judges a lease that expires soon after a renewal, when it %s', (_what, before, rule) => {
  const checker = checkLeases();
  const seconds = (atUs: number, term: number) => ({ atUs: atUs * 1_000_000, term });
  checker.see?.({ ...seconds(5, 0), kind: 'role', from: 'etcd-2', what: 'leader@2' });
  const renewals = [seconds(before, 1), seconds(5.4, 2)];
  const leases = [{ id: 'a', ttlUs: 4_000_000, renewals, gone: seconds(5.5, 2) }];
  expect(runChecker(checker, [], [], { leases })).toBe(rule);
});
