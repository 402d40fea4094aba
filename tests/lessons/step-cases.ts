/*
 * Table-driven tests for a lesson's guided steps. Each case runs in a new cluster. For the unguided
 * task at the end of a chapter, see your-turn.ts.
 */
import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import type { Fault } from '../../labs/host/protocol/protocol.ts';
import type { Session } from '../../labs/host/session.ts';
import { playStep, playUpTo } from '../../labs/host/steps/play-step.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';
import { sampled } from '../sampling.ts';
import { followText } from './chapter-reader.ts';
import type { RunTag } from './chapter-text.ts';
import { explainUnpassedStep } from './selected-lessons.ts';
import { attempt } from './your-turn.ts';

/** An attempt at a step that uses different commands from its printed solution. */
interface StepCase {
  readonly what: string;
  readonly step: string;
  readonly runs: readonly RunTag[];
}

interface Mistake {
  readonly step: string;
  readonly command: string;
  /** Part of what the step card says afterwards. */
  readonly advice: string;
}

interface NearMiss extends Mistake {
  /** Hosts to power off before the command. */
  readonly poweredOff?: readonly string[];
}

/** Commands that must succeed in a host's terminal. */
export const on = (machine: string, ...commands: string[]): RunTag[] =>
  commands.map((command) => ({ machine, command }));

/** Commands that must succeed on the workstation. */
export const type = (...commands: string[]): RunTag[] => on('workstation', ...commands);

/** A command that must print the error `fails` on the workstation. */
export const fail = (command: string, fails: string): RunTag => ({
  machine: 'workstation',
  command,
  fails,
});

/** Tests that each case passes its step. */
export function testValidSolutions(lesson: Lesson, cases: readonly StepCase[]): void {
  for (const one of cases) {
    test(`step ${one.step} accepts ${one.what}`, async () => {
      expect(stateOf(await openAfterCase(lesson, one), one.step)).toBe('passed');
    });
  }
}

/** Each of these has every kind of wrong answer. */
const LABS_IN_CI = new Set(['wish', 'kubelet']);

/** CI tries the first wrong answer of each kind in `LABS_IN_CI`, and `test:lab` tries them all. */
function sampleWrongAnswers<T>({ words }: Lesson, cases: readonly T[]): T[] {
  return sampled(cases, { ci: LABS_IN_CI.has(words.id) ? 1 : 0, name: () => words.id });
}

/** Tests that each case leaves its step open. */
export function testWrongSolutions(lesson: Lesson, cases: readonly StepCase[]): void {
  for (const one of sampleWrongAnswers(lesson, cases)) {
    test(`step ${one.step} rejects ${one.what}`, async () => {
      expect(stateOf(await openAfterCase(lesson, one), one.step)).toBe('current');
    });
  }
}

/** Tests that each case leaves its step open, and that *Solve this step* then passes it. */
export function testSolveAfter(lesson: Lesson, cases: readonly StepCase[]): void {
  for (const one of sampleWrongAnswers(lesson, cases)) {
    test(`step ${one.step} can be solved after ${one.what}`, async () => {
      const session = await openAfterCase(lesson, one);
      expect(stateOf(session, one.step)).toBe('current');
      playStep(session, one.step);
      expect(stateOf(session, one.step)).toBe('passed');
    });
  }
}

/**
 * Tests cases that create a wrong object. The step card must say what's wrong, and *Solve this
 * step* must fix it.
 */
export function testMistakes(lesson: Lesson, cases: readonly Mistake[]): void {
  for (const one of sampleWrongAnswers(lesson, cases)) {
    test(`step ${one.step} explains and repairs the mistake in: ${one.command}`, async () => {
      const session = await openAfter(lesson, one.step, one.command);
      expect(adviceOf(session)).toContain(one.advice);
      playStep(session, one.step);
      expect(explainUnpassedStep(session, one.step)).toBe('');
      const failedCreates = session.commands.filter(
        ({ code, line }) => code !== 0 && /kubectl (create|run|expose)/.test(line),
      );
      expect(failedCreates.map(({ line }) => line)).toEqual([]);
    });
  }
}

/** Tests that each case, run after the earlier steps are solved, gets advice instead of passing. */
export function testNearMisses(lesson: Lesson, cases: readonly NearMiss[]): void {
  for (const one of sampleWrongAnswers(lesson, cases)) {
    test(`step ${one.step} answers a near miss with “${one.advice}”`, async () => {
      const { advice, command, poweredOff = [], step } = one;
      const session = await openSession({ lesson });
      playUpTo(session, step, () => undefined);
      const faults = poweredOff.map((machine): Fault => ({ kind: 'power-off', machine }));
      const actions = [...faults.map((fault) => ({ fault })), { run: { command } }];
      expect(followText(session, actions, 0)).toEqual([]);
      const current = session.checkSteps().find(({ state }) => state === 'current');
      expect(current).toMatchObject({ id: step, why: expect.stringContaining(advice) });
    });
  }
}

/**
 * Opens a lab. The returned `run` types lines, lets the cluster settle, and returns the step's
 * message or 'passed'.
 */
export async function openLab(lesson: Lesson) {
  const session = await openSession({ lesson });
  const run = (step: string, ...lines: StepText['solution']): string =>
    attempt(session, step, lines) ?? 'passed';
  return { run, session };
}

/** Opens a lab with the steps before `step` marked as done, but not performed. */
export function openAt(lesson: Lesson, step: string): Promise<Session> {
  const ids = lesson.words.steps.map(({ id }) => id);
  return openSession({ lesson, passed: ids.slice(0, ids.indexOf(step)) });
}

/** Like `openAt`, then runs a command and gives it 30 seconds to take effect. */
export async function openAfter(lesson: Lesson, step: string, command: string): Promise<Session> {
  const session = await openAt(lesson, step);
  expect(followText(session, [{ run: { command: `${command}; sleep 30` } }], 0)).toEqual([]);
  return session;
}

export const stateOf = (session: Session, step: string): string | undefined =>
  session.checkSteps().find(({ id }) => id === step)?.state;

export const adviceOf = (session: Session): string | undefined =>
  session.checkSteps().find(({ state }) => state === 'current')?.why;

async function openAfterCase(lesson: Lesson, { step, runs }: StepCase): Promise<Session> {
  const session = await openAt(lesson, step);
  const actions = runs.map((run) => ({ run }));
  expect(followText(session, actions, 0)).toEqual([]);
  return session;
}
