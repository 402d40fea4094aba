/*
 * Tests the checkers. Each bug planted in Raft must make the simulation fail, and the same seed
 * must pass without the bug.
 */
import { describe, expect, test } from 'vitest';
import { sampled } from '../sampling.ts';
import { formatFailure } from './failure.ts';
import { plans, plantedBugs, type PlantedBug } from './planted-bugs.ts';
import { runAsPrinted } from './run-as-printed.ts';
import { simulate, type Outcome, type SimulationOptions } from './simulation.ts';

/** How many seeds to try if an unrelated change stops the known ones from finding a bug. */
const SEARCH_MAX = 250;
/** The failure under this plan is also reproduced with the command that it prints. */
const RERUN_PLAN = 'forgotten-vote';

const bugs = sampled(plantedBugs, { ci: ({ plan }) => plan === RERUN_PLAN || plan === 'figure-8' });

describe('the checkers catch a planted bug', () => {
  for (const planted of bugs) {
    const { bug, plan, rule } = planted;
    test(`${bug} under ${plan ?? 'random faults'} violates "${rule}"`, () => {
      const found = search(planted);
      expect(found?.violation?.rule).toBe(rule);
      const report = formatFailure(found!, { plan, bugs: [bug] });
      const shown = [`seed ${found!.seed}, `, `violated: ${rule}`, ' → etcd-', '@'];
      for (const part of shown) expect(report).toContain(part);
      if (plan === RERUN_PLAN)
        expect(runAsPrinted(report.split('to reproduce: ')[1]!)).toContain(report);
      const sound = simulate(optionsOf(planted, Number(found?.seed)));
      expect(sound.violation, formatFailure(sound, { plan })).toBeUndefined();
    });
  }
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
