/*
 * The sample is Chromium's storage after one visit to release b6f1e498. Later releases must be able
 * to read all of it.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readAnswers } from '../../src/questions/answers.ts';
import { isPending } from '../../src/questions/pending-predictions.ts';
import { wasRevealed } from '../../src/questions/revealed-predictions.ts';
import { readHelp } from '../../src/incidents/attempts.ts';
import { readResults } from '../../src/progress/incident-results.ts';
import { Branches } from '../../src/lab/session/records/branches.ts';
import { Drafts } from '../../src/lab/files/drafts.ts';
import { readProgress } from '../../src/progress/passed-steps.ts';
import { RecordStore } from '../../src/lab/session/records/record-store.ts';
import { readProgressFile } from '../../src/progress/file/progress-file.ts';
import { exportProgress, importProgress } from '../../src/progress/file/progress-store.ts';
import { Storage } from '../site/lab/timeline/storage.ts';
import { LabHarness } from './lab-harness.ts';

const FOLDER = 'tests/host/stored/b6f1e498';
const EXPORT = 'progress-file-1.json';
const read = (file: string): string => readFileSync(`${FOLDER}/${file}`, 'utf8');

beforeEach(() => {
  const storage = new Storage();
  for (const file of readdirSync(FOLDER).filter((name) => name !== EXPORT)) {
    const texts = JSON.parse(read(file)) as Record<string, string>;
    for (const [key, text] of Object.entries(texts)) storage.setItem(key, text);
  }
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('sessionStorage', storage);
  vi.stubGlobal('location', { pathname: '/quorum/' });
});
afterEach(() => void vi.unstubAllGlobals());

async function replay(keeper: RecordStore): Promise<LabHarness> {
  const harness = new LabHarness();
  await harness.open(keeper.open());
  harness.pass(2_000);
  expect(harness.all('replayed').map(({ divergence }) => divergence)).toEqual([undefined]);
  return harness;
}

it('restores the steps, answers and predictions', () => {
  const guessed = 'choice-all-three-members-run-who-takes-a-write-';
  expect(readProgress('quorum')).toEqual(['leader', 'write']);
  expect(readAnswers('choice-a-cluster-has-five-members-how-many-may-fail-')).toEqual([
    'One',
    'Two',
  ]);
  expect([readAnswers(guessed), isPending(guessed)]).toEqual([['Both rooms.'], true]);
  expect(wasRevealed('choice-now-etcd-3-stops-too-what-will-a-write-do-')).toBe(true);
});

it('restores the incident’s result and the help that was used', () => {
  expect(readResults('node-not-ready')).toMatchObject([{ attempt: '1aaaaa', seconds: 158 }]);
  expect(readHelp('node-not-ready', '1aaaaa').hints).toBe(1);
});

it('restores the unsaved edit', () => {
  expect(new Drafts('quorum').all.value).toMatchObject([
    { path: '/srv/notes.txt', text: 'saved text and a draft', base: 'saved text' },
  ]);
});

it('replays the lab with its saved file', async () => {
  const harness = await replay(new RecordStore('quorum', 'later'));
  expect(harness.output()).toMatch(/saved text\s+branch\s+current/);
});

it('replays the run from before a rewind', async () => {
  const keeper = new RecordStore('quorum', 'later');
  keeper.adopt(new Branches('quorum').all.value[0]!);
  const harness = await replay(keeper);
  harness.send({ type: 'type', terminal: 'workstation', text: 'etcdctl get branch\r' });
  harness.pass(2_000);
  expect(harness.output()).toMatch(/branch\r\nabandoned/);
});

it('replays the incident up to its passed check', async () => {
  const harness = await replay(new RecordStore('incident/node-not-ready/1aaaaa', 'later'));
  expect(harness.all('incident-status').at(-1)?.status.check.state).toBe('passed');
});

it('imports the exported file as the same progress', async () => {
  const stored = exportProgress('');
  vi.stubGlobal('localStorage', new Storage());
  importProgress(await readProgressFile(new Blob([read(EXPORT)])), '', []);
  expect(exportProgress('')).toEqual(stored);
  expect(stored.skipped).toEqual([]);
});
