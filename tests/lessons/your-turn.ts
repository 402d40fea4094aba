/* Helpers for testing the unguided task that ends each chapter. */
import { expect } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { asLine } from '../../labs/topology/action.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Session } from '../../labs/host/session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';
import { followText } from './chapter-reader.ts';

/** How long the cluster gets to settle after an attempt, in virtual seconds. */
const SETTLE_S = 20;

/**
 * Opens a lab at its unguided task, for an attempt in several stages. The returned function types
 * lines, and returns the check's message or 'passed'.
 */
export async function startTask(
  lesson: Lesson,
): Promise<(...lines: StepText['solution']) => string> {
  const session = await openAtStart(lesson, 'your-turn');
  return (...lines) => attempt(session, 'your-turn', lines) ?? 'passed';
}

/**
 * Types the lines without the repairs that *Solve this step* makes first. Like the page, it checks
 * after every line and while time passes. Returns the check's message, or undefined if it passed.
 */
export function attempt(
  session: Session,
  id: string,
  lines: StepText['solution'],
): string | undefined {
  const stepOf = () => session.checkSteps().find((step) => step.id === id)!;
  for (const line of lines.map((one) => asLine(one))) {
    const action =
      typeof line === 'string' ? { run: { command: line, fails: '' } } : { fault: line };
    expect(followText(session, [action], 0)).toEqual([]);
    stepOf();
  }
  for (let second = 0; second < SETTLE_S && stepOf().state !== 'passed'; second++) {
    session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);
  }
  const step = stepOf();
  if (step.state === 'passed') return undefined;
  return step.why ?? 'An earlier step is not done.';
}

export async function openAtStart(lesson: Lesson, id: string): Promise<Session> {
  // With an empty solution, the solver stops once it has reached the starting state.
  const steps = lesson.words.steps.map((step) => ({ ...step, solution: [] }));
  const passed = steps.map((step) => step.id).filter((other) => other !== id);
  const session = await openSession({
    lesson: { ...lesson, words: { ...lesson.words, steps } },
    passed,
  });
  playStep(session, id);
  return session;
}
