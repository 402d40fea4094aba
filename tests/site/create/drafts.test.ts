import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FILE_BYTES_MAX as READER_BYTES_MAX } from '../../../labs/markdown/index.ts';
import { unsavedValues } from '../../../src/storage/stored.ts';
import {
  createDraft,
  editDraft,
  fileNameOf,
  listDrafts,
  listUnsavedDrafts,
} from '../../../src/create/drafts.ts';
import { FILE_BYTES_MAX } from '../../../src/lab/sharing/make-lab/file-size.ts';
import { formatImageLink, isLocalLink, toEmbedUrl } from '../../../src/create/snippets.ts';
import { endTrial, startTrial, TRIALS_KEPT } from '../../../src/document/markdown/trials.ts';
import { Storage } from '../lab/timeline/storage.ts';

let storage: Storage;

beforeEach(() => {
  storage = new Storage();
  vi.stubGlobal('localStorage', storage);
  vi.useFakeTimers({ now: 1_800_000_000_000 });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
  unsavedValues.clear();
});

function runTrial(lab: string): void {
  vi.advanceTimersByTime(1);
  startTrial(lab);
  storage.setItem(`quorate:record:${lab}`, '{}');
}

function fillTrials(): string[] {
  const labs = Array.from({ length: TRIALS_KEPT }, (_, at) => `markdown/new${at}`);
  labs.forEach(runTrial);
  return labs;
}

function listRecords(): string[] {
  return [...storage.texts.keys()].flatMap((key) => /^quorate:record:(.*)/.exec(key)?.[1] ?? []);
}

test('reads format 1, and skips a damaged draft', () => {
  const sample = JSON.parse(readFileSync('tests/host/stored/lab-drafts-1.json', 'utf8')) as object;
  for (const [key, text] of Object.entries(sample)) storage.setItem(key, text as string);
  storage.setItem('quorate:lab-drafts:1:draft:damaged', '{"text":');
  expect(listDrafts()).toEqual([
    { id: '1k3x9a0m2p7q', name: 'drain', text: '# Drain a node\n', editedAt: 1798363200000 },
  ]);
  storage.setItem('quorate:record:markdown/0123456789abcdef', '{}');
  const labs = fillTrials();
  expect(listRecords()).toEqual(labs);
});

test('keeps both edits when two tabs change one draft', () => {
  const shared = editDraft(createDraft('', ''), 'shared');
  editDraft(editDraft(shared, 'first'), 'first tab');
  vi.advanceTimersByTime(1);
  editDraft(editDraft(shared, 'second'), 'second tab');
  expect(listDrafts().map(({ text }) => text)).toEqual(['second tab', 'first tab']);
});

test('keeps a draft in memory while the storage is full', () => {
  const stored = editDraft(createDraft('', ''), 'stored');
  storage.room = 0;
  const refused = editDraft(editDraft(stored, 'one'), 'two');
  expect([listDrafts(), listUnsavedDrafts()]).toEqual([[refused], [refused]]);
  storage.room = 1_000;
  editDraft(refused, 'three');
  expect(listUnsavedDrafts()).toEqual([]);
});

test('removes old trial labs, but never one that was opened anywhere else', () => {
  storage.setItem('quorate:record:markdown/before', '{}');
  for (const lab of ['markdown/before', 'markdown/after', 'markdown/old']) runTrial(lab);
  endTrial('markdown/after');
  runTrial('markdown/after');
  const labs = fillTrials();
  expect(listRecords()).toEqual(['markdown/before', 'markdown/after', ...labs]);
});

test('names a file after its title, unless it was opened with a name', () => {
  expect(fileNameOf({ name: '', text: '---\ntitle: "Drain (v2)"\n---' })).toBe('drain-v2');
  expect(fileNameOf({ name: 'My notes', text: '# Drain' })).toBe('My-notes');
  expect(fileNameOf({ name: '', text: '# ???' })).toBe('lab');
});

test('refuses files at the same size as the reader', () => {
  expect(FILE_BYTES_MAX).toBe(READER_BYTES_MAX);
});

test('writes snippets that a title can’t break', () => {
  const link = 'https://example.com/lab/#md=1.az';
  expect(formatImageLink('a](b)\n<c> {d}', 'a.svg', link)).toBe(
    String.raw`[![a\](b) \<c\> \{d\}](a.svg)](${link})`,
  );
  expect(toEmbedUrl(link)).toBe('https://example.com/lab/?embed=chapter#md=1.az');
  const hosts = ['localhost:1', '127.0.0.1', '[::1]', 'localhost.example.com', 'example.com'];
  expect(hosts.filter((host) => isLocalLink(`http://${host}/`))).toEqual(hosts.slice(0, 3));
});
