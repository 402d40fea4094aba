import { SECOND, type Process } from '../../kernel/index.ts';

const RECHECK_US = SECOND;

/**
 * Calls `load` and returns a getter for the latest value, or an error message if the first load
 * fails. If a reload fails, the getter reports the error once and keeps the last good value.
 *
 * The getter reloads when called instead of watching the file, so an idle server does no work.
 *
 * Source: apiserver server/dynamiccertificates
 */
export function loadReloading<T extends object>(
  process: Pick<Process, 'nowUs'>,
  load: () => T | string,
  report: (error: string) => void,
  recheckUs = RECHECK_US,
): (() => T) | string {
  const first = load();
  if (typeof first === 'string') return first;
  let value: T = first;
  let checkedUs = process.nowUs;
  let lastError: string | undefined;
  return () => {
    if (process.nowUs - checkedUs < recheckUs) return value;
    checkedUs = process.nowUs;
    const next = load();
    if (typeof next !== 'string') value = next;
    else if (next !== lastError) report(next);
    lastError = typeof next === 'string' ? next : undefined;
    return value;
  };
}
