// Apart from your-turn.ts, because a deep run repeats every test file that imports a sample.
import { expect, test } from 'vitest';
import { playStep } from '../../labs/host/steps/play-step.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';
import { sampled } from '../sampling.ts';
import { attempt, openAtStart } from './your-turn.ts';

/** One way a reader might tackle a task. */
export interface Attempt {
  readonly what: string;
  /** Command lines, which may fail, and faults. */
  readonly lines: StepText['solution'];
  /** Part of the check's message. Omit it for an attempt that must pass. */
  readonly refusal?: string;
  /** Set where the attempt leaves something behind that *Solve this step* has to clean up. */
  readonly needsCleanup?: true;
}

/**
 * Defines one test per attempt. Each starts in a new cluster that has been brought to the task's
 * `starts`, so the earlier steps aren't played. CI tries every right attempt, and the first
 * wrong one.
 */
export function testAttempts(lesson: Lesson, attempts: readonly Attempt[]): void {
  const firstWrong = attempts.find(({ refusal }) => refusal !== undefined);
  const chosen = sampled(attempts, {
    ci: (tried) => tried.refusal === undefined || tried === firstWrong,
    name: () => lesson.words.id,
  });
  // `test.each` would cut the titles off after 40 characters.
  for (const { lines, needsCleanup, refusal, what } of chosen) {
    test(`your turn: ${what}`, async () => {
      const { id, solution } = lesson.words.steps.find(({ isUnguided }) => isUnguided)!;
      const session = await openAtStart(lesson, id);
      expect(session.isDone(id), 'the task is done before the attempt').toBe(false);
      const verdict = attempt(session, id, lines);
      if (refusal === undefined) expect(verdict).toBeUndefined();
      else expect(verdict ?? 'The check passed.').toContain(refusal);
      if (!needsCleanup) return;
      playStep(session, id);
      expect(attempt(session, id, solution)).toBeUndefined();
    });
  }
}
