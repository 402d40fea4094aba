/* What the text pages cost a phone. tests/browser/page-cost.full.spec.ts has their counts. */
import { single, type Readings, type Workload } from './figure.ts';
import type { BrowserSite } from './measures/lab-in-chromium.ts';
import { median } from './measures/median.ts';
import { inChromium } from './wait-workloads.ts';

const RUNS = 3;

const pages = {
  front: '/',
  start: '/start/',
  rules: '/rules/',
  article: '/stacked/read/',
  answer: '/answers/control-plane-down/',
  reference: '/reference/choosing-a-topology/',
  runbook: '/reference/runbooks/restore/stacked/',
  troubleshooting: '/reference/troubleshooting/',
  glossary: '/glossary/',
};
type Kind = keyof typeof pages;

const measures = () => import('./measures/page-load.ts');

function lighthouse(kind: Kind, score: number, blockingMs: number): Workload {
  const path = pages[kind];
  const id = `lighthouse-${kind}`;
  const compared = { compare: 'always', pairsMax: RUNS } as const;
  const audit = async (checkout: string) => (await measures()).runLighthouse(checkout, path);
  return {
    id,
    figures: [
      {
        id: `${id}-score`,
        name: `${path}: Lighthouse’s performance score on a phone`,
        unit: 'points',
        reading: 'score',
        target: score,
        isRate: true,
        ...compared,
      },
      {
        id: `${id}-blocking`,
        name: `${path}: Lighthouse’s total blocking time on a phone`,
        unit: 'ms',
        reading: 'blocking',
        target: blockingMs,
        ...compared,
      },
    ],
    inChromium: { audit },
    async measure(checkout) {
      const runs: Readings[] = [];
      for (let run = 0; run < RUNS; run++) runs.push(await audit(checkout));
      const typical = (reading: string): number => median(runs.map((run) => run[reading]!));
      return { score: typical('score'), blocking: typical('blocking') };
    },
  };
}

function load([kind, path]: [string, string]): Workload {
  const figure = {
    id: `page-load-${kind}`,
    name: `${path}: the main thread’s work at load, on a phone with the CPU slowed four times`,
    unit: 'ms',
    compare: 'if-selected',
    pairsMax: RUNS,
  } as const;
  const sample = async (place: BrowserSite) => (await measures()).loadTime(place, path);
  const measure = async (): Promise<number> => median(await inChromium(sample, RUNS));
  return { ...single(figure, measure), inChromium: { sample } };
}

export const pageWorkloads: Workload[] = [
  lighthouse('front', 97, 100),
  lighthouse('start', 95, 200),
  lighthouse('article', 95, 200),
  ...Object.entries(pages).map(load),
];
