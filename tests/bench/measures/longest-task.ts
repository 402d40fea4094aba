import type { Browser, Page } from '@playwright/test';
import { slownessOf } from './reference.ts';

interface TraceEvent {
  readonly name: string;
  readonly ph: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
}

export function startTracing(browser: Browser): Promise<void> {
  return browser.startTracing(undefined, { categories: ['toplevel', 'blink.user_timing'] });
}

/** Stops tracing and returns the longest main-thread task after a mark, in milliseconds. */
export async function longestTask(browser: Browser, page: Page, mark: string): Promise<number> {
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString()) as {
    traceEvents: TraceEvent[];
  };
  // Chromium's internal pages use the same thread names, so the mark identifies our thread.
  const start = traceEvents.find((event) => event.name === mark);
  if (start === undefined) throw new Error(`The trace has no mark named ${mark}.`);
  const tasks = traceEvents.filter(
    ({ pid, tid, ph, ts, name: task }) =>
      ph === 'X' &&
      task.endsWith('RunTask') &&
      pid === start.pid &&
      tid === start.tid &&
      ts >= start.ts,
  );
  const longestMs = tasks.reduce((longest, { dur = 0 }) => Math.max(longest, dur), 0) / 1_000;
  return Math.round((longestMs / (await slownessOf(page))) * 10) / 10;
}
