/*
 * Timings vary by a factor of two between machines, and with the load on one machine. So each
 * benchmark also times a fixed workload that uses no project code, and scales its result to the
 * reference machine that the targets were set for. That removes only part of the noise, so no
 * scaled time fails a run by itself.
 */
import type { Page } from '@playwright/test';
import { median } from './median.ts';

/**
 * The workload's duration on the reference machine, where one etcd member at commit 86c5ad0 commits
 * 40,000 writes per second.
 */
const REFERENCE_MS = 34;

/** How often the workload runs before a measurement, and again after it. */
const SAMPLES = 3;

/**
 * How many milliseconds `run` would take on the reference machine. Uses this thread's CPU time, so
 * time spent running other processes doesn't count.
 */
export function timeOf(run: () => void): number {
  const stop = startTimer();
  run();
  return stop();
}

/** Starts measuring as `timeOf` does, and returns a function that stops. */
export function startTimer(): () => number {
  const samples = Array.from({ length: SAMPLES }, () => work(cpuMs));
  const startMs = cpuMs();
  return () => {
    const tookMs = cpuMs() - startMs;
    samples.push(...Array.from({ length: SAMPLES }, () => work(cpuMs)));
    return (tookMs * REFERENCE_MS) / median(samples);
  };
}

export function cpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

/** How many times slower this Chromium page currently is than the reference machine. */
export async function slownessOf(page: Page): Promise<number> {
  const samples: number[] = [];
  for (let sample = 0; sample < 2 * SAMPLES; sample++) samples.push(await page.evaluate(work));
  return median(samples) / REFERENCE_MS;
}

/**
 * The reference workload, which resembles a lab: an event queue, generators, strings, maps and
 * short-lived objects. It's self-contained so that it can run in a page.
 *
 * @returns Its duration in milliseconds, by `clock` or else by the wall clock.
 */
function work(clock: (() => number) | void): number {
  const nowMs = clock ?? (() => performance.now());
  const startMs = nowMs();
  const queue: { at: number; run: Generator<number, void> }[] = [];
  const store = new Map<string, { at: number; text: string }>();
  let random = 1;
  const draw = (below: number): number => {
    random = (Math.imul(random, 1_103_515_245) + 12_345) >>> 0;
    return (random >>> 8) % below;
  };
  function* write(name: string): Generator<number, void> {
    for (let at = 0; at < 400; at++) {
      const text = JSON.stringify({ name, at, before: store.get(`${name}/${at % 50}`)?.at });
      store.set(`${name}/${at % 50}`, { at, text });
      yield draw(1_000);
      if ((JSON.parse(text) as { at: number }).at !== at)
        throw new Error('the reference workload gave a wrong result');
    }
  }
  const add = (at: number, run: Generator<number, void>): void => {
    let place = queue.length;
    queue.push({ at, run });
    while (place > 0 && queue[place - 1]!.at < at) {
      queue[place] = queue[place - 1]!;
      place--;
    }
    queue[place] = { at, run };
  };
  for (let writer = 0; writer < 60; writer++) add(draw(1_000), write(`writer-${writer}`));
  for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
    const step = next.run.next();
    if (!step.done) add(next.at + step.value, next.run);
  }
  return nowMs() - startMs;
}
