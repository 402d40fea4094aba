import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import { parts } from '../../../labs/host/parts.ts';
import { INPUTS_KEPT } from '../../../labs/host/protocol/protocol.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { RecordStore } from '../../../src/lab/session/records/record-store.ts';
import { formatReplay } from '../../../src/lab/session/records/record-notes.ts';
import { Storage } from '../../site/lab/timeline/storage.ts';
import { LabHarness } from '../lab-harness.ts';
import { run, wait } from './terminal.ts';

beforeEach(() => vi.stubGlobal('localStorage', new Storage()));
afterEach(() => void vi.unstubAllGlobals());

const quorum = findLesson('quorum')!;

/** Opens the saved lab in a build where `~/script` contains `script`, and returns the notice. */
async function visit(script: string, lines: readonly string[] = []): Promise<string> {
  const topology = { ...quorum.topology, files: { '/root/script': script } };
  const harness = new LabHarness({ ...parts, labs: [{ ...quorum, topology }] });
  const keeper = new RecordStore('quorum', script);
  harness.onReply = () => keeper.handleReply(harness.replies.at(-1)!);
  await harness.open(keeper.open());
  harness.pass(100);
  for (const line of lines) {
    harness.send({ type: 'type', terminal: 'workstation', text: `${line}\r` });
    harness.pass(2_000);
  }
  keeper.leave();
  return keeper.note.value;
}

it('names the first command that exits differently, on every visit', async () => {
  await visit('sleep 1', ['false', 'sh script one', 'sh script two']);
  const notice = /`sh script one` on workstation.*status 0; this time it exited with status 3/;
  expect(await visit('exit 3')).toMatch(notice);
  expect(await visit('exit 3')).toMatch(notice);
});

it('distinguishes a slower command from one that no longer finishes', async () => {
  await visit('sleep 1', ['sh script']);
  expect(await visit('sleep 20')).toBe('');
  expect(await visit('cat')).toMatch(/`sh script`.*didn’t finish/);
});

it('skips a fault on a host that the lab no longer has, and says so', async () => {
  const input = { type: 'fault', fault: { kind: 'power-off', machine: 'etcd-9' } } as const;
  const session = await openSession({ lesson: quorum });
  const report = await playRecord(session, { record: [{ atUs: 0, input }], endUs: 0 });
  expect(formatReplay(report)).toContain('no longer has `etcd-9`');
});

it('a record that hit its input limit replays exactly up to that point', async () => {
  const session = await openSession({ lesson: quorum });
  run(session, 'etcdctl put saved yes');
  for (let id = 1; id < INPUTS_KEPT; id++) session.input({ type: 'http-cancel', id });
  expect(session.recording(0).isIncomplete).toBeUndefined();
  run(session, 'etcdctl put saved no');
  wait(session, 5);
  const recording = session.recording(0);
  expect(recording.isIncomplete).toBe(true);
  const again = await openSession({ lesson: quorum });
  expect(
    (await playRecord(again, { ...recording, isOfOtherBuild: true })).divergence,
  ).toBeUndefined();
  expect(again.cluster.kernel.trace.hash).toBe(recording.traceHash);
});
