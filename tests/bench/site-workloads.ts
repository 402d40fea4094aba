/* The workloads that need the built site, with their limits. */
import { firstAnswer, firstAnswerLimitsKb, totalKb } from '../../scripts/check/sizes.ts';
import { controlWorkloads } from './control-workloads.ts';
import { demoWorkloads } from './demo-workloads.ts';
import { single, type Workload } from './figure.ts';
import { pageWorkloads } from './page-workloads.ts';
import { inChromium, waitWorkloads } from './wait-workloads.ts';

const TASK_TARGET_MS = 50;
const WORKER_HEAP_BUDGET_MB = 60;

const chapters = [
  { chapter: 'stacked', title: 'stacked cluster', sharePercent: 3 },
  { chapter: 'quorum', title: 'first lab', sharePercent: 2 },
] as const;

const labs = chapters.flatMap(({ chapter, title, sharePercent }) => [
  single(
    {
      id: `${chapter}-download`,
      name: `/${chapter}/: gzipped JavaScript before the first answer`,
      unit: 'kB',
      budget: firstAnswerLimitsKb[chapter],
    },
    async () => totalKb(firstAnswer(chapter).files),
  ),
  single(
    {
      id: `${chapter}-worker-memory`,
      name: `${title}: heap of the idle worker after a collection`,
      unit: 'MB',
      budget: WORKER_HEAP_BUDGET_MB,
    },
    async () => (await import('./measures/worker-memory.ts')).workerMemory(chapter),
  ),
  single(
    {
      id: `${chapter}-worker-share`,
      name: `${title}: the worker at ×1, idle, share of a core`,
      unit: '%',
      target: sharePercent,
    },
    async () => (await import('./measures/worker-share.ts')).workerShare(chapter),
  ),
]);

const designer: Workload = {
  id: 'designer-results',
  figures: [
    {
      id: 'designer-first-result',
      name: 'the designer’s first result for a 3 + 3 design',
      unit: 'ms',
      reading: 'first',
      target: 5_000,
    },
    {
      id: 'designer-all-results',
      name: 'all of the designer’s results for a 3 + 3 design',
      unit: 'ms',
      reading: 'all',
      target: 60_000,
    },
  ],
  measure: async () => (await import('./measures/designer-run.ts')).designerTimes(),
};

function block(id: string, during: string, measure: () => Promise<number>): Workload {
  const name = `longest block of the main thread${during}`;
  return single({ id, name, unit: 'ms', target: TASK_TARGET_MS }, measure);
}

const blocks = [
  block(
    'demo-block',
    ', while a demo’s live cluster takes over',
    async () => (await inChromium((await import('./measures/demo.ts')).demoBlock))[0]!,
  ),
  block('designer-block', ', while the designer runs a 3 + 3 design', async () =>
    (await import('./measures/designer-run.ts')).designerBlock(),
  ),
  block('diagram-1000-block', ' while scaling to 1,000 pods, in any view', async () =>
    (await import('./measures/diagram-1000-block.ts')).diagramBlock(),
  ),
  block('inside-1000-block', ' while scaling to 1,000 pods, in any Inside view', async () =>
    (await import('./measures/diagram-1000-block.ts')).insideBlock(),
  ),
  block('main-thread-block', ', while a lab opens and for ten seconds after', async () =>
    (await import('./measures/main-thread-block.ts')).mainThreadBlock(),
  ),
];

export const siteWorkloads: Workload[] = [
  ...labs,
  ...waitWorkloads,
  designer,
  ...demoWorkloads,
  ...pageWorkloads,

  ...controlWorkloads,
  ...blocks,
].map((workload) => ({
  ...workload,
  needsSite: true,
}));
