// Figures are drawn from simulated clusters. The course's own scenes are committed, so this runs
// only a team's labs and the lessons that were edited since. It does so in worker threads while
// Vite bundles the site. A page whose scene is still missing runs its lab itself, and reports any
// error. Running every lab would add two minutes to a build of half a minute.
import { existsSync, readFileSync } from 'node:fs';
import type { AstroIntegration, AstroIntegrationLogger } from 'astro';
import type { Plugin } from 'vite';
import { listFiles } from '../../../command/site.mjs';
import { designs } from '../../../labs/lessons/essentials-five-nodes/steps.ts';
import { labsOf } from '../../../src/curriculum/chapters.ts';
import { parts } from '../../../src/curriculum/parts.ts';
import { cacheHashOf, cacheScenes, readScenes } from '../../../src/figures/scenes/scene-cache.ts';
import { FRONT_PAGE_DEMO, INSIDE_EXAMPLES_KEY } from '../../../src/figures/scenes/scenes.ts';
import { hasStepper } from '../../../src/lab/session/page/stepper-page.ts';
import { simulateInWorkers, type FigurePlan } from '../scenes/simulate-in-workers.ts';
import { teamPages } from '../../../src/curriculum/team-folder.ts';

const simulator = new URL('../../../labs/host/scene.ts', import.meta.url);

/** What ArchitectureMap draws, and chapters with several labs. */
const FIXED_STARTS = [
  'landing',
  'playground/stacked-1-2',
  'playground/stacked-3-2',
  ...parts.flatMap(({ pages }) => pages.map(labsOf).filter((labs) => labs.length > 1)).flat(),
  ...designs.map(({ id }) => id),
];

export function figureScenes(): AstroIntegration {
  return {
    name: 'quorate:figures',
    hooks: {
      'astro:config:setup': ({ command, logger, updateConfig }) => {
        if (command !== 'build') return;
        const plan = findMissing(planFigures(readMdxFiles(['content', teamPages])));
        updateConfig({ vite: { plugins: [renderAfter(simulate(plan, logger))] } });
      },
    },
  };
}

/** Finds the figures whose attributes are plain strings in the pages' MDX. */
export function planFigures(sources: readonly string[]): FigurePlan {
  const starts = new Set(FIXED_STARTS);
  const steps = new Map<string, string[]>();
  for (const [tag] of sources.join('\n').matchAll(/<(?:Cluster|Topology)Figure\s.*?\/>/gs)) {
    const [lesson, after, topology] = ['lesson', 'after', 'topology'].map(
      (name) => new RegExp(`\\s${name}="([^"]+)"`).exec(tag)?.[1],
    );
    if (topology) starts.add(`playground/${topology}`);
    if (lesson && after) steps.set(lesson, [...(steps.get(lesson) ?? []), after]);
  }
  // A chapter's first frame shows its lab's start. Other pages draw it only if it's stored.
  for (const source of sources.filter(hasStepper)) {
    const lesson = /^lab: (?!team\/)(\S+)/m.exec(source)?.[1];
    if (lesson !== undefined) starts.add(lesson);
  }
  // The checklists of an in-depth chapter show what their commands print.
  for (const source of sources) {
    const lesson = /^lab: (?!essentials-)(\S+)/m.exec(source)?.[1];
    if (lesson === undefined) continue;
    for (const [, step] of source.matchAll(
      /<StepperPage\s+lab={lab}\s+step="(?!your-turn)(.+?)"/g,
    )) {
      steps.set(lesson, [...(steps.get(lesson) ?? []), step!]);
    }
  }
  const demos = [...sources.join('\n').matchAll(/<(?:Demo id|Opening demo)="([^"]+)"/g)].map(
    ([, id]) => id!,
  );
  const whole = [
    INSIDE_EXAMPLES_KEY,
    `demos/${FRONT_PAGE_DEMO}`,
    ...demos.map((id) => `demos/${id}`),
    ...[...starts].map((lab) => `${lab}/start`),
  ];
  // The short jobs come last, so that the workers finish at about the same time.
  return new Map([...steps, ...whole.map((key) => [key, undefined] as const)]);
}

export function findMissing(plan: FigurePlan): FigurePlan {
  return new Map(
    [...plan].filter(([key, wanted = []]) => {
      const scenes = readScenes(key);
      return !scenes || wanted.some((step) => !scenes.has(step));
    }),
  );
}

export function readMdxFiles(folders: readonly string[]): string[] {
  return folders.filter(existsSync).flatMap((folder) =>
    listFiles(folder)
      .filter((file: string) => file.endsWith('.mdx'))
      .map((file: string) => readFileSync(`${folder}/${file}`, 'utf8')),
  );
}

async function simulate(plan: FigurePlan, logger: AstroIntegrationLogger): Promise<void> {
  if (plan.size === 0) return;
  logger.info(`Simulating the labs that have no stored scenes: ${[...plan.keys()].join(', ')}.`);
  const hashes = new Map([...plan.keys()].map((key) => [key, cacheHashOf(key)]));
  await simulateInWorkers(plan, (result) => {
    // The page with a broken figure runs into the same error, and reports it under its own name.
    if ('scenes' in result) cacheScenes(result.key, result.scenes, hashes.get(result.key)!);
  }).catch(() => undefined);
}

function renderAfter(simulation: Promise<void>): Plugin {
  return {
    name: 'quorate:figures',
    enforce: 'pre',
    // Rendering a page rarely runs the simulator, so leave it out of the bundle to save build time.
    resolveId: {
      filter: { id: /\/labs\/host\/scene\.ts$/ },
      handler: () => ({ id: simulator.href, external: true }),
    },
    // Astro renders the pages in a later handler of this hook.
    buildApp: { order: 'post', handler: () => simulation },
  };
}
