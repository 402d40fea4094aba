/* The copy of a lab that's shared, from real runs. */
import { expect, test } from 'vitest';
import { openSession } from '../../../../labs/host/open-session.ts';
import { parts } from '../../../../labs/host/parts.ts';
import type { RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import { playRecord } from '../../../../labs/host/replay.ts';
import { scrubRecord } from '../../../../labs/host/scrub/index.ts';
import type { Session } from '../../../../labs/host/session.ts';
import { findLesson } from '../../../../labs/lessons/index.ts';
import { pathOfRule } from '../../../../labs/rules/index.ts';
import { findErasures } from '../../../../src/lab/sharing/erased/find-erasures.ts';

const lesson = findLesson('playground/etcd-3')!;
const machine = 'workstation';

/** One key at a time, as a reader types. */
function press(session: Session, ...lines: string[]): void {
  for (const line of lines) {
    for (const text of line) {
      session.input({ type: 'type', terminal: machine, text });
      session.runTo(session.nowUs + 5_000);
    }
    session.runTo(session.nowUs + 400_000);
  }
}

function save(session: Session, path: string, ...versions: string[]): void {
  for (const text of versions) {
    session.input({ type: 'write-file', machine, path, text });
    session.runTo(session.nowUs + 100_000);
  }
}

/** All of its text, including a line that's spread over many inputs. */
function textOf(inputs: readonly RecordedInput[]): string {
  const texts = inputs.map(({ input }) => ('text' in input ? input.text : ''));
  return texts.join('') + JSON.stringify(inputs);
}

async function scrub({ nowUs: endUs, record, seed }: Session) {
  const before = structuredClone(record);
  const erasures = findErasures(record);
  const request = { lesson: lesson.words.id, seed, replay: { record, endUs }, erasures };
  const scrubbed = await scrubRecord({ type: 'scrub', ...request }, parts);
  expect(record).toEqual(before);
  return scrubbed;
}

test('erased text is left out of a copy that replays to the same run', async () => {
  const session = await openSession({ lesson });
  const erase = '\x7f'.repeat(8);
  press(session, `etcdctl put a secret01${erase}kept\r`, 'secret02\x15', 'secret03\x03');
  press(session, 'echo "secret04\r', '\x03', 'sleep 9\r', 'secret05\x03');
  press(session, 'ssh etcd-1\r', `echo secret06${erase}remote\r`, 'secret07\x03', 'exit\r');
  press(session, 'vi a\r', 'isecret08\x1b', ':q!\r', 'nano b\r', 'secret09\x18n');
  // The next version's reference to this address would quote the rest of the line.
  save(session, '/root/c', 'secret10 10.244.1.7\n', 'kept 10.244.1.7\n');
  save(session, '/root/d', 'secret11');
  save(session, '/root/e', 'secret12');
  press(session, 'rm /root/d\r', 'echo kept > /root/e\r', 'cat /root/c\r');
  expect(new Set(textOf(session.record).match(/secret\d\d/g)).size).toBe(12);

  const { inputs, kept } = await scrub(session);
  expect(textOf(inputs).match(/secret\d*/g)).toBeNull();
  expect(kept).toEqual([]);
  const shapeOf = ({ atUs, input, results }: RecordedInput) => [atUs, input.type, results];
  expect(inputs.map(shapeOf)).toEqual(session.record.map(shapeOf));

  const opened = await openSession({ lesson, seed: session.seed });
  await playRecord(opened, { record: inputs, endUs: session.nowUs });
  expect(opened.cluster.kernel.trace.hash).toBe(session.cluster.kernel.trace.hash);
  expect(opened.cluster.machine(machine).files.read('/root/c')).toBe('kept 10.244.1.7\n');
});

test('text that had an effect stays, and doesn’t keep the rest from being scrubbed', async () => {
  const session = await openSession({ lesson });
  save(session, '/root/a', 'needed1');
  press(session, 'cat /root/a\r');
  save(session, '/root/a', 'secret1', 'last');
  // No command reads a rule, so only a replay can tell that this version mattered.
  const rule = session.cluster.machine(machine).files.read(pathOfRule('quorum'))!;
  save(
    session,
    pathOfRule('quorum'),
    'export function quorum(needed2: number) { return needed2; }',
  );
  session.input({ type: 'fault', fault: { kind: 'power-off', machine: 'etcd-3' } });
  press(session, 'etcdctl put a b --command-timeout=1s\r', '', '', '');
  save(session, pathOfRule('quorum'), rule);
  // In nano, Ctrl-C only shows the cursor's position.
  press(session, 'nano b\r', 'needed3\x03', '\x0f\r', '\x18', 'secret2\x15');

  const { inputs, kept } = await scrub(session);
  const found = new Set(textOf(inputs).match(/(?:secret|needed)\d/g));
  expect([...found]).toEqual(['needed1', 'needed2', 'needed3']);
  expect(kept).toHaveLength(3);
});
