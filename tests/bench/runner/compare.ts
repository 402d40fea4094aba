/* `--against`: compares times with another checkout, on this machine and under the same load. */
import type { Figure, Readings, Workload } from '../figure.ts';
import { gzippedKilobytes, isWorkerScript, visit, type Visit } from '../measures/first-answer.ts';
import type { Chapter } from '../measures/first-commands.ts';
import { withChromium, withSite, type BrowserSite } from '../measures/lab-in-chromium.ts';
import { median } from '../measures/median.ts';
import { buildSite, root, withCheckout } from './checkouts.ts';
import { measure, valueOf } from './measure.ts';
import { measurePairs, type Side } from './pairs.ts';
import { judgePairs, type Pair, type Verdict } from './verdict.ts';

/** A workload's runs so far, which its figures share. */
type Runs = Record<Side, Readings[]>;

export function compare(workloads: Workload[], against: string, runs: number): Promise<Verdict[]> {
  const needsSite = workloads.some((workload) => workload.needsSite);
  return withCheckout(against, needsSite, async (checkout) => {
    const verdicts: Verdict[] = [];
    let isBuilt: boolean | undefined;
    for (const workload of workloads) {
      const taken: Runs = { ours: [], theirs: [] };
      for (const figure of workload.figures) {
        try {
          if (workload.needsSite && !(isBuilt ??= buildSite(root))) {
            throw new Error('the site failed to build');
          }
          const sample = workload.inChromium ? inChromium : inNode;
          const pairs = Math.min(runs, figure.pairsMax ?? runs);
          verdicts.push(await sample(workload, figure, checkout, pairs, taken));
        } catch (error) {
          verdicts.push({ id: figure.id, status: 'failed', note: (error as Error).message });
        }
      }
    }
    return verdicts;
  });
}

function inNode(workload: Workload, figure: Figure, checkout: string, runs: number, taken: Runs) {
  // Both sides load through the same module hook, so that they differ only in their code.
  const run = (folder: string): Readings => measure(workload, { checkout: folder });
  return fromSharedRuns(run, figure, checkout, runs, taken);
}

async function fromSharedRuns(
  run: (checkout: string) => Readings | Promise<Readings>,
  figure: Figure,
  checkout: string,
  runs: number,
  taken: Runs,
): Promise<Verdict> {
  const used = { ours: 0, theirs: 0 };
  const sample = async (side: Side): Promise<number> => {
    const at = used[side]++;
    taken[side][at] ??= await run(side === 'ours' ? root : checkout);
    return valueOf(figure, taken[side][at]);
  };
  return report(figure, await measurePairs(figure, runs, sample));
}

/** Both builds share one browser, so the times aren't scaled to the reference machine. */
async function inChromium(
  workload: Workload,
  figure: Figure,
  checkout: string,
  runs: number,
  taken: Runs,
): Promise<Verdict> {
  const how = workload.inChromium!;
  if ('audit' in how) return fromSharedRuns(how.audit, figure, checkout, runs, taken);
  const compareSites = async (sites: Record<Side, BrowserSite>): Promise<Verdict> => {
    if ('chapter' in how) return firstAnswer(figure, how.chapter, sites, runs);
    return report(figure, await measurePairs(figure, runs, (side) => how.sample(sites[side])));
  };
  return withChromium(
    (ours) =>
      withSite(
        checkout,
        (origin) => compareSites({ ours, theirs: { ...ours, origin } }),
        how.connection,
      ),
    how.connection,
  );
}

async function firstAnswer(
  figure: Figure,
  chapter: Chapter,
  sites: Record<Side, BrowserSite>,
  runs: number,
): Promise<Verdict> {
  // These visits also warm the browser up.
  const first = [await visit(sites.ours, chapter), await visit(sites.theirs, chapter)] as const;
  const sample = async (side: Side): Promise<number> => (await visit(sites[side], chapter)).ms;
  const name = figure.name.replace(/, median of \d+$/, '');
  const verdict = report({ ...figure, name }, await measurePairs(figure, runs, sample));
  await printSizes(`/${chapter}/: gzipped JavaScript before it`, first, () => true);
  await printSizes(`/${chapter}/: the worker's share of that`, first, isWorkerScript);
  return verdict;
}

async function printSizes(
  name: string,
  [ours, theirs]: readonly [Visit, Visit],
  isCounted: (url: string) => boolean,
): Promise<void> {
  const size = ({ scripts }: Visit): Promise<number> => gzippedKilobytes(scripts.filter(isCounted));
  console.log(JSON.stringify(comparison(name, 'kB', await size(ours), await size(theirs))));
}

function report(figure: Figure, pairs: readonly Pair[]): Verdict {
  const typical = (side: Side): number => {
    const value = median(pairs.map((pair) => pair[side]));
    return value >= 100 ? Math.round(value) : Math.round(value * 100) / 100;
  };
  const verdict = judgePairs(figure, pairs);
  const { id, slowdown, status } = verdict;
  const line = comparison(figure.name, figure.unit, typical('ours'), typical('theirs'));
  console.log(JSON.stringify({ ...line, slowdown, pairs: pairs.length, id, status }));
  return verdict;
}

function comparison(name: string, unit: string, value: number, against: number) {
  return { name, value, against, unit, changePercent: Math.round((value / against - 1) * 100) };
}
