// Records from before format 5, opened through the protocol as the page opens them.
import { expect, it, vi } from 'vitest';
import { HOUR, MINUTE } from '../../../labs/cluster/kernel/index.ts';
import { parts, type Parts } from '../../../labs/host/parts.ts';
import type { RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import { parseSeed } from '../../../labs/host/protocol/seed.ts';
import { startMigration } from '../../../labs/host/records/start-migration.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { readRecord } from '../../../src/lab/session/records/record-format.ts';
import { formatReplay } from '../../../src/lab/session/records/record-notes.ts';
import { LabHarness } from '../lab-harness.ts';
import { onDisturbedEngine } from './disturbed-engine.ts';

const quorum = findLesson('quorum')!;
const team = { ...quorum, words: { ...quorum.words, id: 'team/quorum' } };

function typed(seconds: number, line: string): RecordedInput {
  const input = { type: 'type', terminal: 'workstation', text: `${line}\r` } as const;
  return { atUs: seconds * 1e6, input, isAtPrompt: true };
}

const STATUS = typed(6, 'etcdctl endpoint status --cluster | grep "B, true" | cut -d, -f1');

/** Returns the request that opens a stored record of this format. */
function requestFor(format: number, lesson: string, inputs: readonly RecordedInput[]) {
  const stored = { format, build: 'old', stamp: '', count: inputs.length, endUs: 20e6, passed: [] };
  const record = readRecord({ ...stored, seed: 'quorum-1' }, () => inputs);
  if (typeof record === 'string') throw new Error(record);
  const replay = { record: record.inputs, endUs: record.head.endUs, isOfOtherBuild: true };
  return { lesson, seed: record.head.seed!, replay };
}

async function open(format: number, lesson: string, own: Partial<Parts> = {}): Promise<LabHarness> {
  const harness = new LabHarness({ ...parts, labs: [quorum, team], ...own });
  await harness.open(requestFor(format, lesson, [STATUS]));
  harness.pass(100);
  return harness;
}

const leaderOf = (harness: LabHarness): string => /10\.0\.0\.\d+/.exec(harness.output())![0];

it.each([
  [1, 'quorum'],
  [1, 'team/quorum'],
  [4, 'quorum'],
  [4, 'team/quorum'],
])(
  'a format %i record of %s keeps its etcd leader, whatever the simulator’s timing',
  async (format, lesson) => {
    const harness = await open(format, lesson);
    expect(formatReplay(harness.all('replayed')[0]!)).toBe('');
    for (const variant of ['a', 'b', 'c', 'd']) {
      const disturbed = await onDisturbedEngine(variant, () => open(format, lesson));
      expect(leaderOf(disturbed)).toBe(leaderOf(harness));
    }
    const { record, seed } = harness.recording();
    expect(parseSeed(seed).release).toBeUndefined();
    expect(record[0]?.results).toMatchObject([{ code: 0 }]);
  },
);

it('a migration reports each input, so the page can tell which one hangs', async () => {
  const { replies } = await open(1, 'quorum');
  const early = replies.slice(
    0,
    replies.findIndex(({ type }) => type === 'opened'),
  );
  expect(early).toContainEqual(expect.objectContaining({ type: 'replaying', inputs: 1 }));
});

it('migration, boot and replay share one progress bar that never goes back', async () => {
  const { replies } = await open(4, 'quorum');
  const shares = replies.flatMap((one) => (one.type === 'replaying' ? one.nowUs / one.endUs : []));
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  expect([shares[0], shares.at(-1)]).toEqual([0, 1]);
  const booting = replies.findIndex((one) => one.type === 'boot' && one.state === 'booting');
  expect(replies[booting + 1]).toMatchObject({ type: 'replaying', nowUs: 10e6 });
});

it('a migration skips a long idle stretch on the earlier release', async () => {
  const request = requestFor(4, 'quorum', [STATUS]);
  const { migration } = (await startMigration(quorum, request.seed, parts))!;
  let reachedUs = 0;
  await migration.migrate(
    { ...request.replay, endUs: 10 * HOUR },
    (_, nowUs) => (reachedUs = nowUs),
  );
  expect(reachedUs).toBeGreaterThan(5 * MINUTE);
  expect(reachedUs).toBeLessThan(11 * MINUTE);
});

it('without the frozen releases, an old record opens with a warning', async () => {
  const harness = await open(4, 'quorum', { lacksReleases: true });
  expect(leaderOf(harness)).toMatch(/^10\.0\.0\.1\d$/);
  expect(formatReplay(harness.all('replayed')[0]!)).toContain('details may differ');
});

it('reports a failed download instead of replaying the record without its migration', async () => {
  const modules = { ...parts.modules, 'node-packages': () => Promise.reject(new Error('offline')) };
  const harness = new LabHarness({ ...parts, modules });
  harness.send({
    type: 'open',
    ...requestFor(4, 'write-scheduler', [typed(9, 'node scheduler.ts')]),
  });
  const crash = await vi.waitUntil(() => harness.all('crash')[0] ?? harness.all('replayed')[0], {
    timeout: 120_000,
  });
  expect(crash).toMatchObject({ cause: 'no-network' });
});
