/* Once the storage has room again, everything that it refused is saved, with no further input. */
import { afterEach, expect, test, vi } from 'vitest';
import type { Input } from '../../../labs/host/protocol/protocol.ts';
import { words } from '../../../labs/lessons/quorum/steps.ts';
import { createDraft, editDraft } from '../../../src/create/drafts.ts';
import { Drafts } from '../../../src/lab/files/drafts.ts';
import { LabSession } from '../../../src/lab/session/lab-session.ts';
import { Branches, branchesOf } from '../../../src/lab/session/records/branches.ts';
import { RECORD_FORMAT, type LabRecord } from '../../../src/lab/session/records/record-format.ts';
import { reportUnsavedLab } from '../../../src/lab/sharing/report-unsaved-lab.ts';
import { deleteRuns } from '../../../src/lab/timeline/delete-runs.ts';
import { resumeSaving, RETRY_MS } from '../../../src/progress/file/resume-saving.ts';
import { saveAnswer } from '../../../src/questions/answers.ts';
import { LAST_SCREEN_PREFIX, onUnsaved } from '../../../src/storage/stored.ts';
import { Storage } from '../lab/timeline/storage.ts';
import { useStorage } from './samples.ts';

const file = { machine: 'workstation', path: '/srv/a' };

function runWithFile(text: string, path = file.path): LabRecord {
  const input: Input = { type: 'write-file', ...file, path, text };
  const head = { build: 'b', stamp: '', count: 1, endUs: 9, passed: [] };
  return { head: { ...head, format: RECORD_FORMAT }, inputs: [{ atUs: 0, input }] };
}

function openLab() {
  const local = useStorage({});
  const tab = new Storage();
  vi.stubGlobal('sessionStorage', tab);
  vi.stubGlobal('location', new URL('https://learn.example/quorum/'));
  const session = new LabSession(words, { host: vi.fn() });
  reportUnsavedLab(session);
  const readAll = (): string => [...local.texts.values(), ...tab.texts.values()].join();
  return { local, readAll, store: session.recordStore!, tab };
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a lab, its previous runs, unsaved edits, drafts and answers are all saved later', () => {
  const { local, readAll, store, tab } = openLab();
  vi.useFakeTimers();
  const onSaved = vi.fn();
  const report = vi.fn((work) => resumeSaving(work, onSaved));
  onUnsaved(report);
  local.room = tab.room = 0;
  store.exchange(runWithFile('my lab'));
  branchesOf(store).leave(runWithFile('my previous run'));
  new Drafts(store.name).set({ ...file, text: 'my edit', base: null });
  editDraft(createDraft('', ''), 'my draft');
  saveAnswer('first', 'my answer');

  report.mockClear();
  vi.advanceTimersByTime(3 * RETRY_MS);
  expect(onSaved).not.toHaveBeenCalled();
  expect(report, 'a retry that reopens the notice').not.toHaveBeenCalled();

  local.room = tab.room = Infinity;
  vi.advanceTimersByTime(RETRY_MS);
  for (const work of ['lab', 'previous run', 'edit', 'draft', 'answer']) {
    expect(readAll()).toContain(`my ${work}`);
  }
  expect(onSaved).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});

test('a lab that another tab has saved in the meantime isn’t overwritten', () => {
  const { local, readAll, store } = openLab();
  onUnsaved(undefined);
  local.room = 0;
  store.exchange(runWithFile('refused'));
  local.room = Infinity;
  store.readOwnLab().exchange(runWithFile('other tab'));
  store.retry();
  expect(readAll()).toContain('other tab');
  expect(store.note.value).toContain('another tab');
});

test('a deleted run leaves no text in the last screen or in an unsaved edit', () => {
  const { local, readAll, store } = openLab();
  const doomed = runWithFile('hunter2');
  branchesOf(store).leave(doomed);
  branchesOf(store).leave(runWithFile('kept', '/srv/b'));
  local.setItem(LAST_SCREEN_PREFIX + store.name, '$ cat a\nhunter2');
  const drafts = new Drafts(store.name);
  drafts.set({ ...file, text: 'hunter3', base: 'hunter2' });
  drafts.set({ ...file, path: '/srv/b', text: 'still editing', base: 'kept' });
  deleteRuns(store, [doomed]);
  expect(readAll()).not.toContain('hunter');
  expect(drafts.all.value).toMatchObject([{ text: 'still editing' }]);
  expect(new Branches(store.name).all.value).toHaveLength(1);
});
