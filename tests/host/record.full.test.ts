/*
 * Replaying a reader's inputs. The same build must give the same trace, however the input was
 * typed. A build with different timing must not lose any command.
 */
import { describe, expect, it } from 'vitest';
import { Random } from '../../labs/cluster/kernel/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { playRecord } from '../../labs/host/replay.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import type { Session } from '../../labs/host/session.ts';
import { findLesson, lessons } from '../../labs/lessons/index.ts';
import { sampled } from '../sampling.ts';
import { isSelected } from '../lessons/selected-lessons.ts';

const ALL = Number.MAX_SAFE_INTEGER;
const quorum = findLesson('quorum')!;

/** Types one key at a time, with human-like delays. */
function type(session: Session, keys: string, random = new Random(keys)): void {
  for (const text of keys) {
    session.input({ type: 'type', terminal: 'workstation', text });
    pass(session, random.int(30_000, 400_000));
  }
}

function pass(session: Session, us: number): void {
  session.advance(session.nowUs + us, ALL);
}

/** The text of each recorded input, or its type if it has no text. */
function texts(session: Session): string[] {
  return session.record.map(({ input }) => (input.type === 'type' ? input.text : input.type));
}

async function expectSameTrace(session: Session): Promise<void> {
  const again = await openSession({ lesson: session.lesson });
  await playRecord(again, session.recording(0));
  expect(again.cluster.kernel.trace.hash).toBe(session.cluster.kernel.trace.hash);
  expect(again.nowUs).toBe(session.nowUs);
}

describe('a record', () => {
  it('stores a line typed at a prompt as one input, including corrections', async () => {
    const session = await openSession({ lesson: quorum });
    type(session, 'etcdctl put x\u007fa 1\r');
    type(session, '\u001b[A\r');
    expect(texts(session)).toEqual(['etcdctl put x\u007fa 1\r', '\u001b[A\r']);
    await expectSameTrace(session);
  });

  it('ends an input at Tab or Ctrl-C, whose effect depends on timing', async () => {
    const session = await openSession({ lesson: quorum });
    type(session, 'cat /etc/ho\ts\r');
    type(session, 'etcdctl watch a\r');
    type(session, '\u0003');
    type(session, 'half\u0003');
    expect(texts(session)).toEqual([
      'cat /etc/ho\t',
      's\r',
      'etcdctl watch a\r',
      '\u0003',
      'half\u0003',
    ]);
    await expectSameTrace(session);
  });

  it('stores each key separately when a program or ssh reads it', async () => {
    const session = await openSession({ lesson: quorum });
    type(session, 'cat >a\r');
    type(session, 'hi\r\r\u0004');
    type(session, 'ssh etcd-1\r');
    pass(session, 2_000_000);
    type(session, 'ls\r');
    expect(texts(session).map((text) => text.length)).toEqual([7, 1, 1, 1, 1, 1, 11, 1, 1, 1]);
    await expectSameTrace(session);
  });

  it('never merges keys into an input that was already reported', async () => {
    const session = await openSession({ lesson: quorum });
    type(session, 'echo o');
    const { record } = session.recording(0);
    type(session, 'ne\r');
    expect(texts(session)).toEqual(['echo o', 'ne\r']);
    expect(session.record.slice(0, 1)).toEqual(record);
  });

  it('reports new inputs, and resends a line that has grown', async () => {
    const session = await openSession({ lesson: quorum });
    type(session, 'ls\ric');
    expect(session.takeRecorded()).toMatchObject({ since: 0, record: [{}, {}] });
    expect(session.takeRecorded()).toBeUndefined();
    type(session, 'e');
    expect(session.takeRecorded()).toMatchObject({
      since: 1,
      record: [{ input: { text: 'ice' } }],
    });
    session.input({ type: 'resize', terminal: 'workstation', columns: 80, rows: 24 });
    expect(session.takeRecorded()).toBeUndefined();
  });

  it('replays when the next line overflows the output buffer', async () => {
    const session = await openSession({ lesson: quorum });
    // Prints 1,047,395 characters. A terminal blocks at 1,048,576 unread ones.
    type(session, 'seq 1 165500\r');
    pass(session, 3_000_000);
    const text = `etcdctl put a ${'1'.repeat(1_500)}`;
    session.input({ type: 'type', terminal: 'workstation', text });
    pass(session, 100_000);
    type(session, '\r');
    pass(session, 3_000_000);
    await expectSameTrace(session);
  });
});

describe('in another build with twice the network latency', () => {
  const chosen = sampled(lessons, {
    ci: ['quorum', 'rollouts'],
    deep: 6,
    name: ({ words }) => words.id,
  });
  for (const lesson of chosen) {
    if (!isSelected(lesson.words.id)) continue;
    it(`the steps of ${lesson.words.id} still pass`, async () => {
      const session = await openSession({ lesson });
      for (const { id } of lesson.words.steps) playStep(session, id);
      const again = await openSession({ lesson });
      const { network } = again.cluster.kernel;
      network.defaultLink = {
        ...network.defaultLink,
        latencyUs: 2 * network.defaultLink.latencyUs,
      };
      // As with `rechecksSteps`, since a later step may undo what an earlier one checks.
      again.beforeInput = () => void again.checkSteps();
      await playRecord(again, { ...session.recording(0), isOfOtherBuild: true });
      pass(again, 10_000_000);
      const undone = again.checkSteps().filter(({ state }) => state !== 'passed');
      expect(undone).toEqual([]);
      const typed = texts(session).filter((text) => text.endsWith('\r'));
      expect(again.commands).toHaveLength(Math.min(200, typed.length));
    });
  }
});
