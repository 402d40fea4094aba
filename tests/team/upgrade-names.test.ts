// A lab that uses the names of the first releases is refused until it has been upgraded.
import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import process from 'node:process';
import { expect, onTestFinished, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { findFault } from '../../labs/lessons/kit/definition/check-lesson.ts';
import { toLesson, type TeamLesson } from '../../labs/lessons/kit/teams/team.ts';
import { copyKept, upgradeLabs } from './upgrade.ts';

function useCopy(): string {
  const folder = copyKept();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** What the build and `test:lab` print when they load the folder's labs. */
function load(folder: string): string {
  const env = { ...process.env, QUORATE_TEAM: folder };
  const args = ['labs/lessons/kit/teams/team.ts'];
  return spawnSync(process.execPath, args, { env, encoding: 'utf8' }).stderr;
}

test('an import that is gone is named, with a pointer to the changelog', () => {
  expect(load(useCopy())).toMatch(/export named 'worked'.*upgrade steps in CHANGELOG\.md/);
});

test.each([
  ['outfit', "export const ours = { ...stackedTopology(1, 1), outfit: 'kubernetes-vip' };"],
  ['guests', 'export const count = (scene: Scene) => scene.machines[0]?.guests?.length;'],
  ['guests', 'export const all = (scene: Scene) => scene.machines.map(({ guests }) => guests);'],
])('the field %s isn’t silently ignored', (field, line) => {
  const folder = upgradeLabs(useCopy());
  const file = `${folder}/labs/silent-worker/lesson.ts`;
  writeFileSync(file, `${readFileSync(file, 'utf8')}\n${line}\n`);
  expect(load(folder)).toContain(
    `lesson.ts uses the field \`${field}\`, which was renamed. See the upgrade steps in CHANGELOG.md`,
  );
});

test('a mistake in a lab’s steps is reported in their file', () => {
  const folder = upgradeLabs(useCopy());
  const source = readFileSync('scripts/generate/new/steps.ts', 'utf8');
  writeFileSync(`${folder}/labs/silent-worker/steps.ts`, source.replace('hint:', 'hnit:'));
  expect(load(folder)).toMatch(/silent-worker\/steps\.ts: In the task 'stop' .*`hint`\?/);
});

test('after the upgrade steps, the lab loads, stays on generation 1 and can be solved', async () => {
  const folder = upgradeLabs(useCopy());
  expect(load(folder)).toBe('');
  const file = resolve(folder, 'labs/silent-worker/lesson.ts');
  const { lesson } = (await import(file)) as { lesson: TeamLesson };
  const lab = toLesson('team/silent-worker', lesson);
  expect(findFault(lab)).toBe('');
  const { incident } = await import(resolve(folder, 'incidents/checkout-down.ts'));
  expect(incident).toMatchObject({ clusterGeneration: 1 });

  const session = await openSession({ lesson: lab });
  expect(session.cluster.topology.generation).toBe(1);
  for (const [at, { id }] of lab.words.steps.entries()) {
    expect(session.checkSteps()[at]!.state, id).toBe('current');
    playStep(session, id);
    expect(session.checkSteps()[at]!.state, id).toBe('passed');
  }
});
