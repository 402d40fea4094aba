// Whatever a link holds, it is either refused with a message or safe to preview and replay.
import { deflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { actionsOf } from '../../../src/lab/session/records/actions.ts';
import { readLink } from '../../../src/lab/session/records/lab-link.ts';
import { previewActions } from '../../../src/lab/session/records/record-actions.ts';
import { sampled } from '../../sampling.ts';

const terminal = 'workstation';
const results = [{ machine: terminal, line: 'ls', code: 0 }];
const decisions = [['etcd-leader#1', 'etcd-1']];
const references = [{ text: '412', output: { terminal, input: 1 }, context: 'a', nth: 0 }];
const valid = {
  lesson: 'playground/etcd-1',
  head: {
    format: 6,
    build: 'b',
    seed: 's;revision=1;generation=1;sequential',
    endUs: 4e6,
    passed: ['a'],
  },
  inputs: [
    { atUs: 3e6, input: { type: 'resize', terminal, columns: 90, rows: 20 } },
    { atUs: 3e6, input: { type: 'type', terminal, text: 'ls\r' }, isAtPrompt: true, results },
    { atUs: 3e6, input: { type: 'type', terminal, text: 'kill 412\r' }, decisions, references },
    {
      atUs: 3e6,
      input: { type: 'fault', fault: { kind: 'stop', machine: 'etcd-1', unit: 'etcd' } },
    },
    {
      atUs: 3e6,
      input: { type: 'fault', fault: { kind: 'slow', from: terminal, to: 'etcd-1', delayMs: 5 } },
    },
    { atUs: 3e6, input: { type: 'write-file', machine: terminal, path: '/srv/a', text: 'b' } },
    { atUs: 3e6, input: { type: 'http', id: 1, method: 'GET', path: '/', headers: { a: 'b' } } },
  ],
};

/**
 * Returns a valid record's JSON with value number `target` replaced. Values are numbered in the
 * order that JSON.stringify visits them.
 */
function mutate(format: number, target: number, replacement: unknown): string {
  let count = 0;
  const text = JSON.stringify({ ...valid, head: { ...valid.head, format } }, (_, value: unknown) =>
    count++ === target ? replacement : value,
  );
  return deflateRawSync(text ?? '').toString('base64url');
}

const odd = fc.oneof(
  fc.constantFrom<unknown>(undefined, null, -1, 0, 1, 0.5, 1e300, '', 'constructor', [], {}, [
    null,
  ]),
  fc.string({ unit: 'binary' }),
  fc.array(fc.jsonValue({ maxDepth: 1 })),
);

it('a link with any one value corrupted is either refused or replays safely', async () => {
  const outcomes = new Set<string>();
  const property = fc.asyncProperty(
    fc.nat(80),
    fc.constantFrom(4, 5),
    odd,
    async (target, format, replacement) => {
      const record = await readLink(valid.lesson, mutate(format, target, replacement));
      outcomes.add(typeof record);
      if (typeof record === 'string') return void expect(record).toMatch(/^This link /);
      const { head, inputs } = record;
      const names = [...previewActions(inputs), ...actionsOf(inputs).map(({ name }) => name)];
      expect(names.map(String).join()).not.toMatch(/undefined|\[object/);
      const session = await openSession({
        lesson: findLesson(valid.lesson)!,
        seed: head.seed ?? '',
      });
      await playRecord(session, { ...head, record: inputs, isOfOtherBuild: true });
      expect(session.cluster.kernel.panics).toEqual([]);
    },
  );
  await fc.assert(property, { numRuns: sampled(5_000, { ci: 300, deep: 2_000 }).length });
  expect(outcomes).toEqual(new Set(['string', 'object']));
});
