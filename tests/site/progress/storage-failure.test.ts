/* If a write is refused, the reader is told, can export the work, and loses nothing older. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import { words } from '../../../labs/lessons/quorum/steps.ts';
import { saveAnswer } from '../../../src/questions/answers.ts';
import { setPending } from '../../../src/questions/pending-predictions.ts';
import { saveRevealed } from '../../../src/questions/revealed-predictions.ts';
import { LeaveGuard } from '../../../src/progress/file/leave-guard.ts';
import { setCurrentAttempt } from '../../../src/incidents/attempts.ts';
import { addResults } from '../../../src/progress/incident-results.ts';
import { branchesOf, Branches } from '../../../src/lab/session/records/branches.ts';
import { Drafts } from '../../../src/lab/files/drafts.ts';
import { readLink, readMark } from '../../../src/lab/session/records/lab-link.ts';
import { LabSession } from '../../../src/lab/session/lab-session.ts';
import { saveAsOwnLab } from '../../../src/lab/sharing/make-own-lab.ts';
import { canMakeOwnLab } from '../../../src/lab/sharing/own-lab-offer.ts';
import { RECORD_FORMAT, type LabRecord } from '../../../src/lab/session/records/record-format.ts';
import { RecordStore } from '../../../src/lab/session/records/record-store.ts';
import { reportUnsavedLab } from '../../../src/lab/sharing/report-unsaved-lab.ts';
import {
  onUnsaved,
  unsavedValues,
  writeStoredJson,
  type UnsavedWork,
} from '../../../src/storage/stored.ts';
import { exportProgress } from '../../../src/progress/file/progress-store.ts';
import { saveSteps } from '../../../src/progress/save-steps.ts';
import type { Outgoing } from '../../../src/ui/review/review-outgoing.ts';
import { Storage } from '../lab/timeline/storage.ts';
import { result, useStorage } from './samples.ts';
import { warnUnsaved } from '../../../src/progress/file/warn-unsaved.ts';

const showStorageNotice = vi.hoisted(() => vi.fn<(work?: UnsavedWork) => void>());
vi.mock('../../../src/progress/file/storage-notice.ts', () => ({ showStorageNotice }));
vi.mock('../../../src/ui/review/ReviewDialog.tsx', () => ({
  async showReview({ onAgree }: Outgoing) {
    onAgree?.();
    return true;
  },
}));

let storage: Storage;
beforeEach(() => {
  onUnsaved(warnUnsaved);
  storage = useStorage({ 'quorate:progress:1:quorum': ['leader'] });
  vi.stubGlobal('document', { documentElement: { dataset: {} }, querySelectorAll: () => [] });
  vi.stubGlobal('location', new URL('https://learn.example/quorum/'));
});
afterEach(async () => {
  await vi.dynamicImportSettled();
  vi.unstubAllGlobals();
  showStorageNotice.mockClear();
  unsavedValues.clear();
});

/** Runs `write`, which must show the notice, and returns the files that the notice offers. */
async function expectNotice(write: () => void): Promise<readonly File[]> {
  showStorageNotice.mockClear();
  write();
  await vi.waitFor(() => expect(showStorageNotice).toHaveBeenCalled(), {
    interval: 1,
    timeout: 20_000,
  });
  await vi.dynamicImportSettled();
  return (await showStorageNotice.mock.lastCall![0]?.getFiles()) ?? [];
}

function record(lines: readonly string[]): LabRecord {
  const inputs = lines.map((line, atUs): RecordedInput => ({
    atUs,
    input: { type: 'type', terminal: 'workstation', text: `${line}\r` },
  }));
  const head = { build: 'b', seed: 's', stamp: '', count: inputs.length, endUs: 999, passed: [] };
  return { head: { ...head, format: RECORD_FORMAT }, inputs };
}

test.each(['full', 'blocked'])(
  'if storage is %s, the reader is warned and can export their progress',
  async (how) => {
    const before = new Map(storage.texts);
    storage.room = 0;
    if (how === 'blocked') vi.stubGlobal('localStorage', null);
    writeStoredJson('quorate:setting', undefined);
    expect(unsavedValues.size).toBe(0);
    await expectNotice(() => saveAnswer('asked', 'One'));
    await expectNotice(() => saveAnswer('guessed', 'Two'));
    await expectNotice(() => setPending('guessed', true));
    await expectNotice(() => saveRevealed('shown'));
    await expectNotice(() => addResults('dns', [result]));
    await expectNotice(() => setCurrentAttempt('dns', '1aaaaa'));
    await expectNotice(() => saveSteps({ ...words, steps: words.steps.slice(0, 2) }, ['write']));
    expect(exportProgress('').progress).toEqual({
      practice: { 'answer-time:1:/quorum/': expect.any(Number) },
      labs: { quorum: how === 'full' ? ['leader', 'write'] : ['write'] },
      pages: {
        '/quorum/': {
          answers: { asked: ['One'], guessed: ['Two'] },
          pending: ['guessed'],
          revealed: ['shown'],
        },
      },
      incidents: { dns: [result] },
    });
    expect(storage.texts).toEqual(before);
  },
);

test('the next write that succeeds also stores what was refused', () => {
  storage.room = 0;
  saveAnswer('first', 'One');
  storage.room = Infinity;
  saveAnswer('second', 'Two');
  expect(storage.getItem('quorate:answers:1:/quorum')).toBe('{"first":["One"],"second":["Two"]}');
  expect(unsavedValues.size).toBe(0);
});

test('a lab, its previous runs and unsaved edits are offered as files', async () => {
  const session = new LabSession(words, { host: vi.fn() });
  const keeper = session.recordStore!;
  reportUnsavedLab(session);
  storage.room = 0;
  const open = async ([file]: readonly File[]): Promise<unknown> =>
    readLink('quorum', readMark(await file!.text())!);
  const [now, left] = [record(['date']), record(['uptime'])];
  expect(await open(await expectNotice(() => keeper.exchange(now)))).toMatchObject({
    inputs: now.inputs,
  });
  expect(await open(await expectNotice(() => branchesOf(keeper).leave(left)))).toMatchObject({
    inputs: left.inputs,
  });
  vi.stubGlobal('sessionStorage', storage);
  const draft = { machine: 'workstation', path: '/srv/a.yaml', text: 'a: 1', base: null };
  const [file] = await expectNotice(() => new Drafts('quorum').set(draft));
  expect([file!.name, await file!.text()]).toEqual(['a.yaml', 'a: 1']);
});

test('a record that doesn’t fit in storage leaves the stored record intact', () => {
  const keeper = new RecordStore('quorum', 'b');
  keeper.exchange(record(Array(200).fill('old')));
  const before = new Map(storage.texts);
  storage.room = 10_000;
  keeper.exchange(record([...Array(70).fill('new'), 'x'.repeat(10_000)]));
  expect(storage.texts).toEqual(before);
});

test('a previous run that doesn’t fit leaves the stored ones alone', () => {
  const ways = new Branches('quorum');
  ways.leave(record(['old']));
  const before = new Map(storage.texts);
  storage.room = 1_000;
  expect(ways.leave(record(['x'.repeat(1_000)]))).toBe('full');
  expect(storage.texts).toEqual(before);
});

test('leaving the page warns about unstored progress until it’s exported or stored', () => {
  const guard = new LeaveGuard();
  storage.room = 0;
  saveAnswer('first', 'One');
  guard.markRefused();
  expect(guard.wouldLoseWork).toBe(true);
  guard.markExported();
  expect(guard.wouldLoseWork).toBe(false);
  guard.markRefused();
  expect(guard.wouldLoseWork).toBe(true);
  storage.room = Infinity;
  saveAnswer('second', 'Two');
  expect(guard.wouldLoseWork).toBe(false);
});

test('leaving the page warns about an unsaved lab changed since its download', async () => {
  const session = new LabSession(words, { host: vi.fn() });
  const keeper = session.recordStore!;
  reportUnsavedLab(session);
  storage.room = 0;
  await expectNotice(() => keeper.exchange(record(['date'])));
  const [work] = showStorageNotice.mock.lastCall!;
  const guard = new LeaveGuard();
  guard.markRefused(work);
  guard.markExported();
  expect(guard.wouldLoseWork).toBe(true);
  guard.markExported(work);
  expect(guard.wouldLoseWork).toBe(false);
  keeper.adopt(record(['date', 'uptime']));
  expect(guard.wouldLoseWork).toBe(true);
});

function linkedLab(lines: readonly string[]): RecordStore {
  const keeper = new RecordStore('quorum', 'b', { link: 'eNq' });
  keeper.adopt(record(lines));
  return keeper;
}

test('adopting a linked lab keeps the reader’s old lab as a previous run', () => {
  expect(saveAsOwnLab(linkedLab(['first'])).text).toBe('This is now your lab.');
  const linked = linkedLab(['second']);
  expect(saveAsOwnLab(linked).text).toContain('“Previous runs”');
  expect(linked.readOwnLab().inputs.value).toEqual(record(['second']).inputs);
  expect(new Branches('quorum').all.value).toMatchObject([{ inputs: record(['first']).inputs }]);
});

test.each([
  ['the linked lab', 'own', 'x'.repeat(1_000)],
  ['the replaced lab', 'x'.repeat(1_000), 'linked'],
])('the reader’s own lab is kept if %s doesn’t fit', (_, own, linked) => {
  new RecordStore('quorum', 'b').exchange(record([own]));
  const before = new Map(storage.texts);
  storage.room = 1_000;
  const outcome = saveAsOwnLab(linkedLab([linked]));
  expect(outcome).toEqual({ isSaved: false, text: expect.stringContaining('storage is full') });
  expect(storage.texts).toEqual(before);
});

test('a linked lab replaces neither an unreadable lab nor an incident attempt', () => {
  storage.setItem('quorate:record:quorum', '{"format":999}');
  const before = new Map(storage.texts);
  expect(saveAsOwnLab(linkedLab(['date'])).isSaved).toBe(false);
  expect(storage.texts).toEqual(before);
  const options = { host: vi.fn(), addressed: { link: 'eNq' } };
  expect(canMakeOwnLab(new LabSession(words, options))).toBe(true);
  expect(canMakeOwnLab(new LabSession({ ...words, id: 'incident/dns/1' }, options))).toBe(false);
});

test('persistent storage is requested after a passed step, once per visit', () => {
  const persist = vi.fn(async () => false);
  vi.stubGlobal('navigator', { storage: { persist } });
  vi.stubGlobal('sessionStorage', new Storage());
  for (const name of ['window', 'top']) vi.stubGlobal(name, globalThis);
  saveSteps(words, ['leader']);
  expect(persist).not.toHaveBeenCalled();
  saveSteps(words, ['write']);
  saveSteps(words, ['one-down']);
  expect(persist).toHaveBeenCalledOnce();
});

test('a linked lab with unsaved edits can’t be adopted, as they would be lost', () => {
  vi.stubGlobal('sessionStorage', new Storage());
  const linked = linkedLab(['first']);
  const drafts = new Drafts(linked.name);
  const draft = { machine: 'workstation', path: '/srv/a.txt', text: 'a', base: null };
  drafts.set(draft);
  expect(saveAsOwnLab(linked)).toEqual({ isSaved: false, text: expect.stringMatching(/^Save or/) });
  drafts.delete(draft);
  expect(saveAsOwnLab(linked).isSaved).toBe(true);
});
