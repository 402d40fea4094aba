// Which cases a test tries: a fixed few in CI, a seeded sample in `npm run test:deep`, and all of
// them with `npm run test:deep -- --all`.
import { hash } from 'node:crypto';
import { deepKinds, casesThatFit, type DeepKind } from './deep-kinds.ts';

export const isDeep = process.env['DEEP'] === '1';

export const isExhaustive = isDeep && process.env['DEEP_ALL'] === '1';

/** Labs, `incident/NAME` and page addresses that `test:changed` or `test:lab` asks for. */
export const askedFor = process.env['QUORATE_THOROUGH']?.split(',') ?? [];

const SEED = process.env['FUZZ_SEED'] ?? '1';

/** Whether a lab or page gets the checks that CI runs only for a sample. */
export function isThorough(name: string): boolean {
  return isDeep || askedFor.includes(name);
}

/**
 * The cases to try. With `isInCi`, CI tries those and the deep set samples the others. Without it,
 * CI tries every case, and the test is expected to do more with each in the deep set.
 */
export function sample<T>(kind: DeepKind, cases: readonly T[], isInCi?: (one: T) => boolean): T[] {
  if (isExhaustive) return [...cases];
  if (!isDeep) return cases.filter((one) => isInCi?.(one) ?? true);
  const rest = cases.filter((one) => !isInCi?.(one));
  return pickRandom(rest, casesThatFit(deepKinds[kind]), `${SEED} ${kind}`);
}

/** CI tries some of the cases, and every deep run tries all of the others. */
export function divide<T>(cases: readonly T[], isInCi: (one: T, at: number) => boolean): T[] {
  return cases.filter((one, at) => isExhaustive || isInCi(one, at) !== isDeep);
}

/** A simulation's seeds. CI uses the first few, and `--all` the numbers from 1 to `all`. */
export function sampleSeeds(kind: DeepKind, { ci, all }: { ci: number; all: number }): number[] {
  const seeds = Array.from({ length: all }, (_, at) => at + 1);
  return sample(kind, seeds, (seed) => seed <= ci);
}

/** How many inputs a fuzzer generates. */
export function sampleSize(kind: DeepKind, { ci, all }: { ci: number; all: number }): number {
  if (!isDeep) return ci;
  return isExhaustive ? all : Math.min(all, Math.max(ci, casesThatFit(deepKinds[kind])));
}

/** A number that differs between deep runs, to choose among a case's variants. */
export function seededNumber(name: string): number {
  return rankOf(`${SEED} ${name}`);
}

/** Picks `count` cases, and keeps their order. Every shard and worker picks the same ones. */
function pickRandom<T>(cases: readonly T[], count: number, seed: string): T[] {
  const ranked = cases.map((_, at) => ({ at, rank: rankOf(`${seed} ${at}`) }));
  const first = ranked.toSorted((a, b) => a.rank - b.rank).slice(0, count);
  const picked = new Set(first.map(({ at }) => at));
  return cases.filter((_, at) => picked.has(at));
}

function rankOf(text: string): number {
  return hash('sha1', text, 'buffer').readUInt32BE();
}
