/* Attempts at a step that a setup starts, and steps that an earlier release passed. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import type { StepResult } from '../../../labs/host/protocol/protocol.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import type { Session } from '../../../labs/host/session.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import { findSetupInputs } from '../../../labs/host/protocol/setup-mark.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { readLink, readMark } from '../../../src/lab/session/records/lab-link.ts';
import { TaskReader } from '../../lessons/tasks/task-reader.ts';

const lesson = findLesson('controllers')!;

const resultOf = (session: Session, step: string): StepResult =>
  session.checkSteps().find(({ id }) => id === step)!;

function setUp(session: Session, step: string): void {
  session.setUp(step);
  while (session.isSolving) session.runTo(session.nowUs + SECOND);
}

test('a passed step can be retried from its first task, even after a reload', async () => {
  const session = await openSession({ lesson });
  playStep(session, 'replaced');
  expect(resultOf(session, 'replaced')).toEqual({ id: 'replaced', state: 'passed' });

  setUp(session, 'replaced');
  expect(resultOf(session, 'replaced')).toMatchObject({ state: 'passed', tasksDone: 0 });
  const reader = new TaskReader(session, 'replaced');
  expect(reader.type('kubectl create deploy shop --image=nginx --replicas=3')).toMatch(/created/);
  reader.wait(10);
  expect(resultOf(session, 'replaced')).toMatchObject({ state: 'passed', tasksDone: 1 });

  const recording = session.recording(0);
  const reopened = await openSession({ lesson, seed: recording.seed, passed: recording.passed });
  await playRecord(reopened, recording);
  expect(resultOf(reopened, 'replaced')).toMatchObject({ state: 'passed', tasksDone: 1 });

  playStep(reopened, 'replaced');
  expect(resultOf(reopened, 'replaced')).toEqual({ id: 'replaced', state: 'passed' });
});

test('finishing an earlier step by accident keeps the ticks of one that was set up', async () => {
  const [first, second] = lesson.words.steps;
  const session = await openSession({ lesson });
  new TaskReader(session, first!.id).perform(first!.solution.slice(0, -1));
  setUp(session, second!.id);
  const reader = new TaskReader(session, second!.id);
  reader.perform(['kubectl scale rs -l app=shop --replicas=5', 'sleep 5']);
  expect(session.isDone(first!.id)).toBe(false);
  expect(reader.done).toBe(1);

  reader.perform(first!.solution.slice(-1));
  expect(session.isDone(first!.id)).toBe(true);
  expect(reader.done).toBeGreaterThanOrEqual(1);
});

test('a setup’s commands pass no step', async () => {
  const etcd = findLesson('etcd')!;
  const session = await openSession({ lesson: etcd });
  playStep(session, 'fill');
  const passed = (): string[] =>
    session.checkSteps().flatMap(({ id, state }) => (state === 'passed' ? id : []));
  const before = passed();
  session.runTo(session.nowUs + 30 * SECOND);
  const startUs = session.nowUs;
  session.setUp('encrypt');
  while (session.isSolving) {
    session.runTo(session.nowUs + SECOND);
    expect(passed()).toEqual(before);
  }
  expect(resultOf(session, 'encrypt').setup).toBe('done');
  expect(session.nowUs - startUs, 'time spent waiting for leaders').toBeLessThan(200 * SECOND);
  const first = session.record.findIndex(({ input }) => JSON.stringify(input).includes('# Set'));
  expect([...findSetupInputs(session.record)].sort((a, b) => a - b)).toEqual(
    [...session.record.keys()].slice(first + 1),
  );
});

test.each([
  ['another build', true, 'passed'],
  ['this build', false, 'current'],
])('a last answer that only c46381be accepted, saved by %s', async (_, isOfOtherBuild, state) => {
  const link = readFileSync(new URL('loose-answer-link.txt', import.meta.url), 'utf8').trim();
  const record = await readLink('controllers', readMark(link)!);
  if (typeof record === 'string') throw new Error(record);
  const { head, inputs } = record;
  expect(head.passed).not.toContain('unnoticed');
  const session = await openSession({ lesson, seed: head.seed!, passed: head.passed });
  await playRecord(session, { ...head, record: inputs, isOfOtherBuild });
  expect(session.commands.at(-1)!.line).toBe('kubectl get node worker-2');
  expect(resultOf(session, 'unnoticed').state).toBe(state);
});
