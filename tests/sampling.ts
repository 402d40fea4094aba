// The only way to leave a case out of CI, so searching for `sampled(` finds all that it skips.
// docs/testing.md says what may be left out.
import { hash } from 'node:crypto';

export interface Plan<T> {
  /** The cases that CI runs: the first few, their names, or a condition. By default, none. */
  readonly ci?: number | readonly string[] | ((item: T, index: number) => boolean);
  /** How many of the others a deep run draws. By default, all of them. */
  readonly deep?: number;
  /**
   * The lab, `incident/NAME` or page that a case is about. A string case needs none. A case
   * always runs if it's about a team's lab, or about what `test:lab` or `test:changed` is testing.
   */
  readonly name?: (item: T) => string;
}

const isDeep = process.env['DEEP'] === '1';
const isExhaustive = isDeep && process.env['DEEP_ALL'] === '1';
/** `npm test` and `npm run test:full` set this. */
const isWholeSet = process.env['QUORATE_WHOLE_SET'] === '1';
const subjects = process.env['QUORATE_SUBJECTS']?.split(',').filter(Boolean) ?? [];
const SEED = process.env['FUZZ_SEED'] ?? '1';

/**
 * Returns the cases to run: a fixed sample in CI, a fresh sample of the others in `test:deep`, and
 * every case with `--all`.
 *
 * @throws if `plan.ci` names a case that doesn't exist.
 */
export function sampled<T>(cases: readonly T[], plan?: Plan<T>): T[];
/** The same for the seeds from 1 to `count`. A fuzzer needs only the result's length. */
export function sampled(count: number, plan: Plan<number>): number[];
/** Leaves out a single test: `sampled(test)('title', …)`. Only CI's two sets skip it. */
export function sampled<Test extends (...args: never[]) => unknown>(test: Test): Test;
export function sampled(cases: unknown, plan: Plan<never> = {}): unknown {
  if (typeof cases === 'function') return isWholeSet && !isDeep ? () => undefined : cases;

  const all = typeof cases === 'number' ? Array.from({ length: cases }, (_, at) => at + 1) : cases;
  return choose(all as never[], plan);
}

/** A number that differs between deep runs, and is 0 otherwise. */
export function freshSeed(purpose: string): number {
  return isDeep ? rankOf(purpose) : 0;
}

function choose<T>(cases: readonly T[], { ci = 0, deep, name }: Plan<T>): T[] {
  const nameOf = name ?? ((item: T): string => (typeof item === 'string' ? item : ''));
  const isInCi = toCondition(ci, cases, nameOf);
  if (isExhaustive) return [...cases];

  const isFixed = (item: T, index: number): boolean =>
    isInCi(item, index) || isSubject(nameOf(item));
  if (!isDeep) return cases.filter(isFixed);

  const others = cases.filter((item, index) => !isFixed(item, index));
  return draw(others, deep ?? others.length);
}

function toCondition<T>(
  ci: NonNullable<Plan<T>['ci']>,
  cases: readonly T[],
  nameOf: (item: T) => string,
): (item: T, index: number) => boolean {
  if (typeof ci === 'function') return ci;
  if (typeof ci === 'number') return (_, index) => index < ci;

  const names = cases.map(nameOf);
  const missing = ci.filter((name) => !names.includes(name));
  if (missing.length > 0) throw new Error(`No case is named ${missing.join(' or ')}.`);
  return (item) => ci.includes(nameOf(item));
}

function isSubject(name: string): boolean {
  const isTeams = /^(?:incident\/)?team\//.test(name);
  return isTeams || subjects.some((subject) => `${name}/`.startsWith(`${subject}/`));
}

/** Keeps the cases' order. Every worker draws the same ones. */
function draw<T>(cases: readonly T[], count: number): T[] {
  const ranked = cases.map((_, index) => ({ index, rank: rankOf(`${index} of ${cases.length}`) }));
  const first = ranked.toSorted((a, b) => a.rank - b.rank).slice(0, count);
  const drawn = new Set(first.map(({ index }) => index));
  return cases.filter((_, index) => drawn.has(index));
}

function rankOf(text: string): number {
  return hash('sha1', `${SEED} ${text}`, 'buffer').readUInt32BE();
}
