// `npm run bench -- --against CHECKOUT [RUNS]` compares this build with another one, up to the
// output of the first command. Visits alternate, so a change in machine load affects both alike.
import { resolve } from 'node:path';
import {
  gzippedKilobytes,
  isWorkerScript,
  visit,
  type Chapter,
  type Visit,
} from './first-answer.ts';
import { withChromium, withSite, type BrowserSite } from './lab-in-chromium.ts';
import { median } from './median.ts';

const [checkout, runs = '9'] = process.argv.slice(2);
if (checkout === undefined || !/^[1-9]\d*$/.test(runs)) {
  console.error('Usage: npm run bench -- --against CHECKOUT [RUNS]');
  process.exit(2);
}

await withChromium((place) =>
  withSite(resolve(checkout), async (origin) => {
    await compare('stacked', place, { ...place, origin });
    await compare('quorum', place, { ...place, origin });
  }),
);

async function compare(chapter: Chapter, here: BrowserSite, there: BrowserSite): Promise<void> {
  const ours: Visit[] = [];
  const theirs: Visit[] = [];
  for (let run = 0; run <= Number(runs); run++) {
    ours.push(await visit(here, chapter));
    theirs.push(await visit(there, chapter));
  }
  // The first visit only warms the browser up.
  const time = (visits: Visit[]): number => Math.round(median(visits.slice(1).map(({ ms }) => ms)));
  const size = (visits: Visit[]): Promise<number> => gzippedKilobytes(visits.at(-1)!.scripts);
  const worker = (visits: Visit[]): Promise<number> =>
    gzippedKilobytes(visits.at(-1)!.scripts.filter(isWorkerScript));
  print(`/${chapter}/: navigation to first answered command`, 'ms', time(ours), time(theirs));
  print(`/${chapter}/: gzipped JavaScript before it`, 'kB', await size(ours), await size(theirs));
  print(`/${chapter}/: the worker's share of that`, 'kB', await worker(ours), await worker(theirs));
}

function print(name: string, unit: string, value: number, against: number): void {
  const changePercent = Math.round((value / against - 1) * 100);
  console.log(JSON.stringify({ name, value, against, unit, changePercent }));
}
