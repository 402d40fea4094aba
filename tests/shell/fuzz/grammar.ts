import { runInNewContext } from 'node:vm';
import { expect } from 'vitest';
import { Random } from '../../../labs/cluster/kernel/index.ts';
import { sampled } from '../../sampling.ts';

/**
 * Each rule's alternatives, by rule name. `‹name›` refers to another rule. A rule's first
 * alternative must not recurse forever.
 */
export type Grammar = Readonly<Record<string, readonly string[]>>;

export const SEED = process.env['FUZZ_SEED'] ?? 'quick';
const ROUNDS = sampled(20, { ci: 1, deep: 9 }).length;
const DEPTH = 6;
const BATCH = 50;
/** Vitest can't interrupt a synchronous loop, so a hang would never be reported without this. */
const HANG_MS = 60_000;

export const numbers = '1 0 2 3 -1 1.5 08 99999999999 -99999999999 1e3 1e999 x'.split(' ');
export const names = 'a b a b items constructor __proto__ toString'.split(' ');

/** Checks inputs derived from the rule `start`, a third of them corrupted. */
export function fuzz(grammar: Grammar, count: number, check: (input: string) => void): void {
  const random = new Random(SEED);
  const failures = new Map<string, string>();
  let input = '';
  const runBatch = (): void => {
    for (let run = 0; run < BATCH; run++) {
      input = derive(grammar, 'start', random, 0);
      if (run % 3 === 2) input = corrupt(input, random);
      try {
        check(input);
      } catch (error) {
        const where = String((error as Error).stack)
          .split('\n', 2)
          .join('');
        if (input.length < (failures.get(where)?.length ?? Infinity)) failures.set(where, input);
      }
    }
  };
  try {
    for (let done = 0; done < count * ROUNDS; done += BATCH) {
      runInNewContext('runBatch()', { runBatch }, { timeout: HANG_MS });
    }
  } catch (error) {
    failures.set(String(error), input);
  }
  expect(Object.fromEntries(failures), `FUZZ_SEED=${SEED}`).toEqual({});
}

function derive(grammar: Grammar, rule: string, random: Random, depth: number): string {
  const choices = grammar[rule]!;
  const choice = random.pick(choices);
  const text = depth > DEPTH && choice.includes('‹') ? choices[0]! : choice;
  return text.replace(/‹(\w+)›/g, (_, inner: string) => derive(grammar, inner, random, depth + 1));
}

function corrupt(text: string, random: Random): string {
  const at = random.int(0, text.length);
  const [before, after] = [text.slice(0, at), text.slice(at)];
  const mark = random.pick([...'()[]{}"\'`\\$&*|<>:;,.-!#%?@= \n\t😀']);
  const repeated = after.slice(0, random.int(1, 4)).repeat(300);
  return before + random.pick(['', after.slice(1), mark + after, repeated + after]);
}
