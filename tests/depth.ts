// How many seeds and cases a test tries: few in CI, more in `npm run test:deep`, and the most with
// `npm run test:deep -- --all`.

export const isDeep = process.env['DEEP'] === '1';

const isExhaustive = isDeep && process.env['DEEP_ALL'] === '1';

/** Labs, `incident/NAME` and page addresses that `test:changed` or `test:lab` asks for. */
export const askedFor = process.env['QUORATE_THOROUGH']?.split(',') ?? [];

/** Whether a lab or page gets the checks that CI runs only for a sample. */
export function isThorough(name: string): boolean {
  return isDeep || askedFor.includes(name);
}

/** Keep `deep` small enough for the whole deep run to finish within an hour. */
export function byDepth<T>({ ci, deep, all }: { ci: T; deep: T; all: T }): T {
  if (isExhaustive) return all;
  return isDeep ? deep : ci;
}
