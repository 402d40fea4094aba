import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import type { Fault, LabReply, ProfileName } from '../../labs/host/protocol/protocol.ts';
import type { LessonText } from '../../labs/lessons/kit/definition/steps.ts';
import { labsOf } from '../../src/curriculum/chapters.ts';
import { parts } from '../../src/curriculum/parts.ts';
import { sampled } from '../sampling.ts';
import { scriptLesson } from '../simulation/determinism-script.ts';
import { expect, test } from './fixtures.ts';
import type { PlayedRun, Run } from './play-in-node.ts';

/*
 * The same seed and inputs must give the same trace in Node and in the browser. Each test records a
 * run in Node, replays it in the built worker, and compares the trace hashes.
 */
const inFirefoxToo = { tag: '@firefox' };

// labs/lessons/index.ts loads lessons with `require`, which Playwright's hooks break, so this file
// imports each lesson itself.
const lessons: LessonText[] = [];
for (const lab of parts.flatMap(({ pages }) => pages.flatMap(labsOf))) {
  const folder = new URL(`../../labs/lessons/${lab}/`, import.meta.url);
  if (lab === 'playground' || !existsSync(new URL('lesson.ts', folder))) continue;
  lessons.push(((await import(`${folder.href}steps.ts`)) as { words: LessonText }).words);
}

/** Labs with the same profile use the same worker, so the first of each is enough. */
const kinds = new Map(lessons.toReversed().map((lesson) => [lesson.profile, lesson]));

const isFirstOfKind = (lesson: LessonText): boolean => kinds.get(lesson.profile) === lesson;

for (const lesson of sampled(lessons, { ci: isFirstOfKind, deep: 3 })) {
  const { id } = lesson;
  const where = { tag: sampled(['@firefox'], { ci: () => id === 'quorum' }) };
  test(`${id}: the browser replays the solution identically`, where, async ({ page }) => {
    await expectSameTrace(page, { lesson: id, play: 'solution' });
  });
}

/* Playground topologies that no lesson uses, each with a fault and its repair. */
const losses: readonly (readonly [lab: string, lost: Fault, back: Fault])[] = [
  [
    'external-3-3-2',
    { kind: 'power-off', machine: 'etcd-1' },
    { kind: 'power-on', machine: 'etcd-1' },
  ],
  ['stacked-3-zones', { kind: 'zone-off', zone: 'zone-b' }, { kind: 'zone-on', zone: 'zone-b' }],
];

// The long script below has faults too, so CI leaves these to the deep set.
for (const [lab, ...faults] of sampled(losses)) {
  test(`${lab}: the browser replays a fault identically`, async ({ page }) => {
    await expectSameTrace(page, { lesson: `playground/${lab}`, play: faults });
  });
}

test(
  'the browser replays a long script of commands and faults identically',
  inFirefoxToo,
  async ({ page }) => {
    await expectSameTrace(page, { lesson: scriptLesson, play: 'script' });
  },
);

async function expectSameTrace(page: Page, run: Run): Promise<void> {
  const played = playInNode(run);
  await page.goto('/start/');
  const hash = await page.evaluate(replay, { ...played, address: workerAddress(played.profile) });
  expect(hash).toBe(played.hash);
}

/** Chromium and Firefox share a recording through the output folder, which starts out empty. */
function playInNode(run: Run): PlayedRun {
  const folder = join(test.info().project.outputDir, 'played-in-node');
  const file = join(folder, `${encodeURIComponent(test.info().title)}.json`);
  if (!existsSync(file)) {
    const program = fileURLToPath(new URL('play-in-node.ts', import.meta.url));
    const output = execFileSync(process.execPath, [program, JSON.stringify(run)]);
    mkdirSync(folder, { recursive: true });
    // Renamed into place, so that another worker never reads half of it.
    writeFileSync(`${file}.${process.pid}`, output);
    renameSync(`${file}.${process.pid}`, file);
  }
  return JSON.parse(readFileSync(file, 'utf8')) as PlayedRun;
}

function workerAddress(profile: ProfileName): string {
  const folder = new URL('../../dist/_astro/', import.meta.url);
  const file = readdirSync(folder).find((name) => name.startsWith(`${profile}-worker`));
  return `/_astro/${file}`;
}

/** Runs in the page. Replays a record in a new, paused worker and returns the trace hash. */
function replay(run: PlayedRun & { readonly address: string }): Promise<string> {
  const { address, lesson, seed, endUs, record } = run;
  return new Promise((resolve, reject) => {
    const worker = new Worker(address, { type: 'module' });
    worker.addEventListener('error', (event) => reject(new Error(event.message)));
    worker.addEventListener('message', ({ data }: MessageEvent<LabReply>) => {
      if (data.type === 'crash') reject(new Error(data.message));
      if (data.type === 'record') resolve(data.traceHash);
    });
    worker.postMessage({ type: 'open', lesson, seed, replay: { endUs, record }, speed: 0 });
    worker.postMessage({ type: 'ask-record' });
  });
}
