/*
 * Tests the checkers. Each bug planted in Raft must make the simulation fail, and the same seed
 * must pass without the bug.
 */
import { describe, expect, test } from 'vitest';
import { formatFailure } from './failure.ts';
import { plans, plantedBugs, type PlantedBug } from './planted-bugs.ts';
import { simulate, type Outcome, type SimulationOptions } from './simulation.ts';

/** How many seeds to try if an unrelated change stops the known ones from finding a bug. */
const SEARCH_MAX = 250;

describe('the checkers catch a planted bug', () => {
  for (const planted of plantedBugs) {
    const { bug, plan, rule } = planted;
    test(`${bug} under ${plan ?? 'random faults'} violates "${rule}"`, () => {
      const found = search(planted);
      expect(found?.violation?.rule).toBe(rule);
      const report = formatFailure(found!);
      const shown = [`seed ${found!.seed}, `, `violated: ${rule}`, ' → etcd-', '@'];
      for (const part of shown) expect(report).toContain(part);
      const sound = simulate(optionsOf(planted, Number(found?.seed)));
      expect(sound.violation, formatFailure(sound)).toBeUndefined();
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
