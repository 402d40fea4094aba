/*
 * Runs one workload and prints its readings as JSON. Each gets its own process, so that one's full
 * heap or compiled code doesn't affect the next. See measure.ts for the other side.
 */
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { commandWorkloads } from '../command-workloads.ts';
import { enableProfiler } from '../measures/profiler.ts';
import { nodeWorkloads } from '../node-workloads.ts';
import { root } from './checkouts.ts';

const { values, positionals } = parseArgs({
  options: { profile: { type: 'boolean' }, checkout: { type: 'string' } },
  allowPositionals: true,
});
const hasId = ({ id }: { id: string }): boolean => id === positionals[0];
// The site's table imports build tools, which would count toward the heap budget.
const workload =
  [...nodeWorkloads, ...commandWorkloads].find(hasId) ??
  (await import('../site-workloads.ts')).siteWorkloads.find(hasId)!;

if (values.checkout !== undefined) useSimulatorOf(values.checkout);
if (values.profile) enableProfiler();
console.log(JSON.stringify(await workload.measure(values.checkout ?? root)));

/** Takes what the benchmarks import from another checkout, so both sides run the same workload. */
function useSimulatorOf(checkout: string): void {
  const bench = new URL('..', import.meta.url).href;
  const ours = new URL('../..', bench).href;
  const theirs = pathToFileURL(`${checkout}/`).href;
  registerHooks({
    resolve(specifier, context, next) {
      const { parentURL } = context;
      if (!parentURL?.startsWith(bench) || !specifier.startsWith('.')) return next(specifier);
      const { href } = new URL(specifier, parentURL);
      return next(href.startsWith(bench) ? href : theirs + href.slice(ours.length));
    },
  });
}
