/*
 * Tests the checkers. Each bug planted in leader election must make the simulation fail, and the
 * same seed must pass without the bug.
 */
import { describe, expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';
import { formatFailure } from '../failure.ts';
import { runAsPrinted } from '../run-as-printed.ts';
import { plans, plantedBugs, type PlantedBug } from './planted-bugs.ts';
import { simulate, type Outcome, type SimulationOptions } from './simulation.ts';

/** How many seeds to try if an unrelated change stops the known ones from finding a bug. */
const SEARCH_MAX = 30;
/** The failure under this plan is also reproduced with the command that it prints. */
const RERUN_PLAN = 'lone-leader';

describe('the checkers catch a bug planted in leader election', () => {
  for (const planted of sampled(plantedBugs, { ci: ({ plan }) => plan === 'slow-race' })) {
    const { bug, plan, rule } = planted;
    test(`${bug} under ${plan ?? 'random faults'} violates "${rule}"`, () => {
      const found = search(planted);
      expect(found?.violation?.rule).toBe(rule);
      const report = formatFailure(found!, { folder: 'kubernetes', plan, bugs: [bug] });
      for (const part of [
        `seed ${found!.seed}, `,
        `violated: ${rule}`,
        ' → cp-',
        'to reproduce: npx -c "node ',
      ]) {
        expect(report).toContain(part);
      }
      if (plan === RERUN_PLAN)
        expect(runAsPrinted(report.split('to reproduce: ')[1]!)).toContain(report);
      const sound = simulate(optionsOf(planted, Number(found?.seed)));
      expect(sound.violation, formatFailure(sound, { folder: 'kubernetes', plan })).toBeUndefined();
    });
  }
});

sampled(test)('the same seed gives the same trace', () => {
  const hashes = [1, 2].map(() => simulate({ seed: '1', ...plans['lone-leader'] }).traceHash);
  expect(hashes[0]).toBe(hashes[1]);
});

/** Finds a run in which the bug violates its invariant, trying the known seeds first. */
function search(planted: PlantedBug): Outcome | undefined {
  const rest = Array.from({ length: SEARCH_MAX }, (_, index) => index + 1);
  for (const seed of [...planted.seeds, ...rest]) {
    const options = optionsOf(planted, seed);
    const outcome = simulate({ ...options, bugs: new Set([planted.bug]) });
    if (outcome.violation?.rule === planted.rule) return outcome;
  }
  return undefined;
}

function optionsOf({ plan }: PlantedBug, seed: number): SimulationOptions {
  return { ...(plan !== undefined && plans[plan]), seed: String(seed) };
}
