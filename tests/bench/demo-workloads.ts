/* What a reader of a demo waits for, and what a moving figure costs. */
import { single, type Workload } from './figure.ts';
import type { Source, Until } from './measures/demo.ts';
import type { BrowserSite } from './measures/lab-in-chromium.ts';
import { median } from './measures/median.ts';
import { inChromium } from './wait-workloads.ts';

const RUNS = 3;
const MOVING_TARGET_MS = 2_500;
const RESPONSE_TARGET_MS = 100;
/** Half the frame rate. Each dot needs a script only to start and to be removed. */
const SCRIPT_RUNS_PER_SECOND_MAX = 30;

function firstFigure(page: string, address: string): Workload {
  return {
    id: `demo-${page}`,
    figures: [
      {
        id: `demo-${page}-moving-slow`,
        name: `${address}: navigation until its first figure moves, on a slow connection`,
        unit: 'ms',
        reading: 'moving',
        target: MOVING_TARGET_MS,
      },
      {
        id: `demo-${page}-press-slow`,
        name: `${address}: a press right after that, until the drawing or the sentence changes`,
        unit: 'ms',
        reading: 'press',
        target: RESPONSE_TARGET_MS,
      },
    ],
    async measure() {
      const { firstFigureTimes } = await import('./measures/demo.ts');
      const runs = await inChromium((place) => firstFigureTimes(place, address), RUNS, 'slow');
      return {
        moving: median(runs.map(({ moving }) => moving)),
        press: median(runs.map(({ press }) => press)),
      };
    },
  };
}

function switchTime(source: Source, isEarly: boolean, until: Until = 'host'): Workload {
  const when = isEarly ? 'as the page loads' : 'after ten seconds';
  const isHost = until === 'host';
  const end = isHost ? 'its host is drawn off' : 'the cluster has caught up';
  const figure = {
    id: `demo-${isHost ? 'switch' : 'result'}-${source}-${isEarly ? 'early' : 'settled'}`,
    name: `a quick answer’s ${source} switch, clicked ${when}, until ${end}`,
    unit: 'ms',
    compare: source === 'live' && isEarly && isHost ? 'always' : 'if-selected',
    ...((isHost || !isEarly) && { target: RESPONSE_TARGET_MS }),
  } as const;
  const sample = async (place: BrowserSite): Promise<number> =>
    (await import('./measures/demo.ts')).switchTime(place, source, isEarly, until);
  const measure = async (): Promise<number> => median(await inChromium(sample, RUNS));
  return { ...single(figure, measure), inChromium: { sample } };
}

const script: Workload = {
  id: 'demo-script',
  figures: [
    {
      id: 'demo-script-time',
      name: '/: its script’s CPU time while its figure moves',
      unit: 'ms/s',
      reading: 'time',
    },
    {
      id: 'demo-script-runs',
      name: '/: timers and event handlers that run while its figure moves',
      unit: '/s',
      reading: 'runs',
      budget: SCRIPT_RUNS_PER_SECOND_MAX,
    },
  ],
  measure: async () => (await inChromium((await import('./measures/demo.ts')).scriptCost))[0]!,
};

export const demoWorkloads: Workload[] = [
  firstFigure('front', '/'),
  firstFigure('start', '/start/'),
  ...(['recorded', 'live'] as const).flatMap((source) =>
    [true, false].map((isEarly) => switchTime(source, isEarly)),
  ),
  ...[true, false].map((isEarly) => switchTime('live', isEarly, 'result')),
  script,
];
