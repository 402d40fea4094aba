// tests/lessons/scenes.full.test.ts compares the committed scenes with the simulator.
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findLesson } from '../../../labs/lessons/index.ts';
import { checkMarks } from '../../../scripts/generate/scenes/check-marks.ts';
import { labOfKey, listCommittedKeys } from '../../../scripts/generate/scenes/committed-keys.ts';
import {
  findMissing,
  planFigures,
  readMdxFiles,
} from '../../../scripts/build/plugins/figure-scenes.ts';
import { committedFileOf, readCommitted } from '../../../src/figures/scenes/scene-cache.ts';
import { formatScenes } from '../../../src/figures/scenes/scene-file.ts';

test('no lesson has changed since its scenes were committed', () => {
  const stale = listCommittedKeys().filter((key) => readCommitted(key) === undefined);
  expect([...new Set(stale.map(labOfKey))], 'Run `npm run scenes -- --edited`').toEqual([]);
});

test('writing scenes reports a mark that isn’t in its task’s output', () => {
  expect(listCommittedKeys().flatMap((key) => checkMarks(key, readCommitted(key)!))).toEqual([]);
  const { words } = findLesson('scheduler')!;
  const step = words.steps.find(({ id }) => id === 'cycle')!;
  const tasks = step.tasks!.map((task) => (task.marks ? { ...task, marks: ['Success'] } : task));
  const edited = { ...words, steps: [{ ...step, tasks }] };
  expect(checkMarks('scheduler', readCommitted('scheduler')!, [edited])).toEqual([
    expect.stringMatching(/^scheduler\/cycle, task \w+: the mark 'Success' isn't in the output/),
  ]);
});

test('there is one committed file for each lab, and no other', () => {
  const files = fs.globSync('labs/**/scenes/*').map((file) => file.replaceAll('\\', '/'));
  expect(files.sort(), 'Run `npm run scenes -- --edited`').toEqual(
    listCommittedKeys().map(committedFileOf).sort(),
  );
});

test('a build simulates only a team’s figures', () => {
  const team = '<ClusterFigure lesson="team/unbuilt" after="fix" />';
  const plan = planFigures([...readMdxFiles(['content']), team]);
  expect([...findMissing(plan)], 'Run `npm run scenes -- --edited`').toEqual([
    ['team/unbuilt', ['fix']],
  ]);
});

/** Makes a copy of the lessons the current folder, which is where the scene store reads them. */
function enterCopy(): void {
  const [project, copy] = [process.cwd(), fs.mkdtempSync(join(tmpdir(), 'quorate-scenes-'))];
  onTestFinished(() => {
    process.chdir(project);
    vi.unstubAllEnvs();
    vi.resetModules();
    fs.rmSync(copy, { recursive: true });
  });
  const filter = (path: string): boolean => !path.endsWith('released');
  fs.cpSync('labs/lessons', join(copy, 'labs/lessons'), { recursive: true, filter });
  process.chdir(copy);
  vi.stubEnv('MODE', 'development');
  vi.resetModules();
}

const editLesson = (): void => fs.appendFileSync('labs/lessons/quorum/lesson.ts', '// edited');

test('a lesson is drawn from its committed scenes until it is edited', async () => {
  enterCopy();
  const { writeScenes } = await import('../../../scripts/generate/scenes/write-scenes.ts');
  const { labHashOf } = await import('../../../src/figures/scenes/scene-cache.ts');
  const { sceneAtStart } = await import('../../../src/figures/scenes/scenes.ts');
  const text = formatScenes(new Map([['start', { machines: [] }]]));
  writeScenes('quorum/start', text, labHashOf('quorum/start'));
  expect((await sceneAtStart('quorum')).machines).toEqual([]);
  editLesson();
  expect((await sceneAtStart('quorum')).machines).not.toEqual([]);
});

test('scenes are stale if their lesson was edited while they were simulated', async () => {
  enterCopy();
  const { readScenes } = await import('../../../src/figures/scenes/scene-cache.ts');
  const { sceneAtStart } = await import('../../../src/figures/scenes/scenes.ts');
  fs.rmSync(committedFileOf('quorum/start'));
  const simulation = sceneAtStart('quorum');
  editLesson();
  await simulation;
  expect(fs.readdirSync('node_modules/.cache/quorate')).toEqual(['scenes-quorum-start.json']);
  expect(readScenes('quorum/start')).toBeUndefined();
});
