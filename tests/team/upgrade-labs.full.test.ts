// The labs and links that a team made with 0.3.0 and later, played on today's simulator.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testLab } from '../../labs/host/markdown/test-lab.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { decodeLabFileLink } from '../../labs/host/protocol/lab-file-link.ts';
import type { LabSource } from '../../labs/host/protocol/lab-file.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { findFault } from '../../labs/lessons/kit/definition/check-lesson.ts';
import { toLesson } from '../../labs/lessons/kit/teams/team.ts';
import { readMarkdown, readSavedLab, replaySavedLab } from '../host/records/saved-lab.ts';
import { run } from '../host/records/terminal.ts';
import { lesson as declaredLesson } from './kept/3f1ec5c42/labs/silent-worker/lesson.ts';
import { lesson } from './kept/9e5be51b/labs/silent-worker/lesson.ts';

const wiki = readFileSync('tests/team/kept/9e5be51b/wiki.html', 'utf8');
const laterWiki = readFileSync('tests/team/kept/5019e672/wiki.html', 'utf8');
const quiet = { pass: () => undefined, warn: () => undefined };

test('a TypeScript lab keeps its generation and its focus, and can be solved', async () => {
  const lab = toLesson('team/silent-worker', lesson);
  expect(findFault(lab)).toBe('');
  const session = await openSession({ lesson: lab });
  expect(session.cluster.topology.generation).toBe(7);
  expect(session.lesson.words.steps[0]!.focus).toEqual(['kube-apiserver', 'kubelet']);

  for (const [at, { id }] of lab.words.steps.entries()) {
    expect(session.checkSteps()[at]!.state, id).toBe('current');
    playStep(session, id);
    expect(session.checkSteps()[at]!.state, id).toBe('passed');
  }
});

test('a lab with declared tasks keeps its generation, and can be solved', async () => {
  const lab = toLesson('team/silent-worker', declaredLesson);
  expect(findFault(lab)).toBe('');
  const session = await openSession({ lesson: lab });
  expect(session.cluster.topology.generation).toBe(9);
  for (const { id } of lab.words.steps) playStep(session, id);
  expect(session.checkSteps().map(({ state }) => state)).toEqual(['passed', 'passed']);
});

test('an unchanged Markdown file without a pin has the id of its reader’s progress', async () => {
  const text = readFileSync('tests/team/kept/3f1ec5c42/runbooks/keys.md', 'utf8');
  const { file } = readMarkdown({ name: 'keys', text });
  const reader: unknown = JSON.parse(readFileSync('tests/team/kept/3f1ec5c42/reader.json', 'utf8'));
  expect(reader).toHaveProperty([`quorate:progress:1:${file.id}`], '["write-it"]');
  expect(await testLab(file, quiet, openSession)).toMatchObject({ hasPassed: true });
});

test('a Markdown link keeps its id, its generation and its focus, and passes', async () => {
  const source = await decodeLabFileLink(/#md=([^"]+)/.exec(wiki)![1]!);
  const { file, words } = readMarkdown(source as LabSource);
  expect(file).toMatchObject({ id: 'markdown/b88fe753a30fa27a', generation: 7 });
  expect(words.steps[0]!.focus).toEqual(['etcd', 'kube-apiserver']);
  expect(await testLab(file, quiet, openSession)).toMatchObject({ hasPassed: true });
});

test.each([
  ['stacked-1-2', 'kubectl get pods', /Pending/],
  ['external-3-3-2', 'sleep 60; kubectl get nodes', /cp-1 +NotReady/],
])('a demo’s *Open with a terminal* link restores its run on %s', async (name, command, shown) => {
  const [link] = new RegExp(`/playground/\\?topology=${name}#lab=[^"]+`).exec(wiki)!;
  const saved = await readSavedLab({ lesson: `playground/${name}`, link });
  const { report, session } = await replaySavedLab(saved);
  expect(report.divergence).toBeUndefined();
  expect(run(session, command)).toMatch(shown);
});

test('a Markdown file that pins a generation gets it, as its link does, and passes', async () => {
  const text = readFileSync('tests/team/kept/5019e672/runbooks/peer-port.md', 'utf8');
  const { file } = readMarkdown({ name: 'peer-port', text });
  expect(file.generation).toBe(6);
  expect(await testLab(file, quiet, openSession)).toMatchObject({ hasPassed: true });

  const source = await decodeLabFileLink(/#md=([^"]+)/.exec(laterWiki)![1]!);
  expect(readMarkdown(source as LabSource).file).toMatchObject({
    id: 'markdown/a9646bbbe2aab424',
    generation: 6,
  });
});

test('a link to the empty playground keeps generation 8, with its tools and images', async () => {
  const [link] = /\/playground\/\?topology=empty#lab=[^"]+/.exec(laterWiki)!;
  const saved = await readSavedLab({ lesson: 'playground/empty', link });
  const { report, session } = await replaySavedLab(saved);
  expect(report.divergence).toBeUndefined();
  expect(session.cluster.topology.generation).toBe(8);
  expect(run(session, 'sleep 60; kubectl get pods')).toMatch(/toolbox +1\/1 +Running/);
});
