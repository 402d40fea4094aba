import { describe, expect, test } from 'vitest';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Session } from '../../labs/host/session.ts';
import { followText } from './chapter-reader.ts';
import { readChapters } from './chapter-text.ts';
import { selectedLessons, explainUnpassedStep } from './selected-lessons.ts';
import { attempt } from './your-turn.ts';

const chapters = readChapters();

/*
 * Every lab is a test: no step is passed when it opens, and each printed solution passes its own
 * step but no later one.
 */
describe.each(selectedLessons)('the lab $words.id', (lesson) => {
  const { steps } = lesson.words;

  test('has exactly one check for each step', () => {
    expect(Object.keys(lesson.checks)).toEqual(steps.map(({ id }) => id));
  });

  test('defines starting states only for its own steps', () => {
    const ids = steps.map(({ id }) => id);
    expect(ids).toEqual(expect.arrayContaining(Object.keys(lesson.starts)));
  });

  test('has `done` texts that read as a sentence after “Done: ”', () => {
    const odd = steps.filter(({ done }) => !/^(?![A-Z][a-z])\S.*\.$/.test(done));
    const how = 'begins with a small letter and ends with a full stop';
    const faults = odd.map(({ id, done }) => `\`done\` of step '${id}' ${how}, not '${done}'`);
    expect(faults.join('\n')).toBe('');
  });

  test('has three hints for each step', () => {
    expect(steps.filter(({ hints }) => hints.length !== 3).map(({ id }) => id)).toEqual([]);
  });

  test('has no step title starting with “Your turn”, which the step card adds', () => {
    expect(steps.map(({ title }) => title).filter((one) => /^Your turn/i.test(one))).toEqual([]);
  });

  test('declares the same profile as its topology', () => {
    expect(lesson.words.profile).toBe(lesson.topology.profile);
  });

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
});
