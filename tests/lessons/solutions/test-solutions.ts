// Every lab is a test: no step is passed when it opens, and each printed solution passes its own
// step but no later one. That's half of the quick set's work, and Vitest gives a file to a single
// worker, so two files each take every other lab.
import { expect, test } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import type { Session } from '../../../labs/host/session.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import { followText } from '../chapter-reader.ts';
import { readChapters } from '../chapter-text.ts';
import { explainUnpassedStep, selectedLessons } from '../selected-lessons.ts';
import { attempt } from '../your-turn.ts';

const chapters = readChapters();

export const evenLessons: readonly Lesson[] = selectedLessons.filter((_, at) => at % 2 === 0);
export const oddLessons: readonly Lesson[] = selectedLessons.filter(
  (lesson) => !evenLessons.includes(lesson),
);

export function testSolutions(lesson: Lesson): void {
  const { steps } = lesson.words;
  // Booting is slow, so the second test reuses the cluster that the first one left unchanged.
  let untouched: Session | undefined;

  test('opens with no step passed', async () => {
    const session = await openSession({ lesson });
    untouched = session;
    const view = { scene: session.takeScene(), commands: session.commands, programs: [] };
    const done = steps.filter(({ id }) => lesson.checks[id]?.(view) === undefined);
    const faults = done.map(({ id }) => `The check of step '${id}' finds nothing to do.`);
    expect(faults.join('\n')).toBe('');
  });

  test('passes each step with its solution, and no later step', async () => {
    const session = untouched ?? (await openSession({ lesson }));
    untouched = undefined;
    for (const [at, { id, isUnguided, solution }] of steps.entries()) {
      const current = session.checkSteps().find(({ state }) => state === 'current');
      expect(current?.id).toBe(id);
      const why = current?.why ?? '';
      const unfinished = `The step '${id}' opens with “${why}”, which needs a full stop.`;
      expect(why.endsWith('.') ? '' : unfinished).toBe('');
      if (isUnguided) {
        // Do the unguided task as a reader would: run the setup commands in its section of the
        // chapter, then type the solution. *Solve this step* repairs the cluster first, which would
        // hide a missing setup command.
        const setup = chapters.find(({ lab }) => lab === lesson.words.id)?.taskSetup ?? [];
        expect(followText(session, setup, 0)).toEqual([]);
        attempt(session, id, solution);
      } else playStep(session, id);
      expect(explainUnpassedStep(session, id)).toBe('');
      const passed = session.checkSteps().filter(({ state }) => state === 'passed');
      const early = passed.slice(at + 1).map((step) => `Solving '${id}' also passes '${step.id}'.`);
      expect(early.join('\n')).toBe('');
      expect(passed.map((step) => step.id)).toEqual(steps.slice(0, at + 1).map((step) => step.id));
    }
    expect(session.cluster.kernel.panics).toEqual([]);
  });
}
