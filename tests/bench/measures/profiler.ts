/*
 * Two measures of CPU work that don't depend on the machine's speed or load. V8's precise coverage
 * counts what the JavaScript does. Allocation shows the work of built-ins that coverage can't see
 * into, such as a deep copy with `structuredClone`. Both slow the code down, so a profiled process
 * isn't timed.
 */
import { Session } from 'node:inspector';
import { GCProfiler, getHeapStatistics } from 'node:v8';

let session: Session | undefined;

/** Must be called before the simulator loads, because V8 adds counters as it compiles. */
export function enableProfiler(): void {
  session = new Session();
  session.connect();
  session.post('Profiler.enable');
  session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
}

export function isProfiling(): boolean {
  return session !== undefined;
}

export function startProfile(): () => { calls: number; allocation: number } {
  takeCalls();
  const collections = new GCProfiler();
  collections.start();
  const startBytes = getHeapStatistics().used_heap_size;
  return () => {
    let bytes = getHeapStatistics().used_heap_size - startBytes;
    for (const { beforeGC, afterGC } of collections.stop().statistics) {
      bytes += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
    }
    return { calls: takeCalls(), allocation: Math.round(bytes / 100_000) / 10 };
  };
}

/**
 * Counts each function's calls since the last time, or the iterations of its busiest loop if those
 * are more. A sum over all blocks would jump whenever a hot function first takes a rare branch,
 * because V8 merges blocks with equal counts.
 */
function takeCalls(): number {
  let calls: number | undefined;
  // An in-process session answers synchronously.
  session!.post('Profiler.takePreciseCoverage', (error, coverage) => {
    if (error) return;
    calls = coverage.result
      .filter(({ url }) => url.startsWith('file:') && !url.includes('/tests/bench/'))
      .flatMap(({ functions }) => functions)
      .reduce((sum, { ranges }) => sum + Math.max(...ranges.map(({ count }) => count)), 0);
  });
  if (calls === undefined) throw new Error('V8 returned no call counts');
  return calls;
}
