/* Records whose saved files are too large for localStorage. */
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { expandText } from '../../../../../labs/host/protocol/compressed-text.ts';
import { EDIT_SIZE_MAX, INLINE_SIZE_MAX } from '../../../../../labs/host/protocol/files.ts';
import type { RecordedInput } from '../../../../../labs/host/protocol/protocol.ts';
import * as texts from '../../../../../src/lab/session/records/file-texts.ts';
import {
  readLink,
  readMark,
  TEXT_MAX,
  writeLink,
} from '../../../../../src/lab/session/records/lab-link.ts';
import { saveAsOwnLab } from '../../../../../src/lab/sharing/make-own-lab.ts';
import { recordNotes } from '../../../../../src/lab/session/records/record-notes.ts';
import {
  RecordStore,
  type UrlOptions,
} from '../../../../../src/lab/session/records/record-store.ts';
import { Branches } from '../../../../../src/lab/session/records/branches.ts';
import { FakeIndexedDb } from './fake-indexed-db.ts';
import { LabHarness } from '../../../../host/lab-harness.ts';

const LAB = 'quorum';
const LARGE = '#\n'.repeat(EDIT_SIZE_MAX / 2 + 1);

let stored: Record<string, string>;
let database: FakeIndexedDb;

beforeEach(() => {
  // As in a browser, the stored keys are the object's own properties.
  stored = Object.create({
    getItem: (key: string) => stored[key] ?? null,
    setItem: (key: string, text: string) => (stored[key] = text),
    removeItem: (key: string) => delete stored[key],
  });
  vi.stubGlobal('localStorage', stored);
  vi.stubGlobal('indexedDB', (database = new FakeIndexedDb()));
});

afterEach(async () => {
  await settle();
  forget();
  vi.unstubAllGlobals();
});

/** Waits for the writes that are under way, and for those that they start. */
async function settle(): Promise<void> {
  for (let round = 0; round < 4; round++) {
    await texts.withDatabase(() => new Promise((resolve) => setTimeout(resolve)));
  }
}

function forget(): void {
  for (const cache of [texts.textsByKey, texts.keysByText, texts.storedKeys]) cache.clear();
}

async function reload(options?: UrlOptions): Promise<RecordStore> {
  await settle();
  forget();
  await texts.loadFileTexts(LAB);
  const store = new RecordStore(LAB, 'one', options);
  store.open();
  return store;
}

function save(store: RecordStore, text: string): void {
  const since = store.inputs.value.length;
  const input = { type: 'write-file', machine: 'workstation', path: '/srv/a', text } as const;
  const record: RecordedInput[] = [{ atUs: since + 1, input }];
  const rest = { endUs: since + 1, seed: 's', passed: [], solving: { lines: [] } as never };
  store.handleReply({ type: 'recorded', since, record, traceHash: '', ...rest });
}

const formatOf = (kind: string): number => JSON.parse(stored[`quorate:${kind}:${LAB}`]!).format;
const sizesOf = ({ inputs }: { inputs: readonly RecordedInput[] }): unknown[] =>
  inputs.map(({ input }) => 'text' in input && input.text?.length);

it('uses only format 6 while the files fit, and again after a rewind', async () => {
  const store = await reload();
  for (let at = 0; at < INLINE_SIZE_MAX / EDIT_SIZE_MAX; at++) {
    save(store, String(at).repeat(EDIT_SIZE_MAX));
  }
  const small = store.record!;
  await settle();
  expect([formatOf('record'), database.values.size]).toEqual([6, 0]);
  save(store, 'one more');
  const next = await reload();
  next.leave();
  expect([formatOf('record'), database.values.size]).toEqual([7, 9]);
  expect(JSON.stringify(stored).length).toBeLessThan(2_000);
  expect(next.record).toEqual(store.record);
  next.exchange(small);
  expect((await reload()).record).toEqual(small);
  expect([formatOf('record'), database.values.size]).toEqual([6, 0]);
});

it('keeps a large file while a previous run needs it, and then frees it', async () => {
  const store = await reload();
  save(store, LARGE);
  new Branches(LAB).leave(store.record);
  store.startOver();
  await reload();
  const branches = new Branches(LAB);
  expect([formatOf('ways'), branches.all.value.map(sizesOf)]).toEqual([2, [[LARGE.length]]]);
  branches.delete(branches.all.value);
  await settle();
  expect(database.values.size).toBe(0);
});

it('keeps another tab’s large run, and lets the first tab that writes win', async () => {
  const [one, two] = [await reload(), await reload()];
  save(one, LARGE);
  await settle();
  new Branches(LAB).leave(one.record);
  await settle();
  forget();
  save(two, 'small');
  expect(two.note.value).toBe(recordNotes.otherTab);
  new Branches(LAB).leave(two.record);
  expect(sizesOf((await reload()).record!)).toEqual([LARGE.length]);
  expect(new Branches(LAB).all.value.map(sizesOf)).toEqual([[5], [LARGE.length]]);
});

it('keeps another tab’s large run at Start over, without having loaded its files', async () => {
  const [one, two] = [await reload(), await reload()];
  save(one, LARGE);
  await settle();
  forget();
  new Branches(LAB).leaveStored();
  two.startOver();
  await settle();
  await reload();
  expect(new Branches(LAB).all.value.map(sizesOf)).toEqual([[LARGE.length]]);
});

it.each(['full', 'missing'])(
  'says so and keeps the earlier inputs if IndexedDB is %s',
  async (how) => {
    const store = await reload();
    save(store, 'small');
    if (how === 'full') database.isFull = true;
    else vi.stubGlobal('indexedDB', undefined);
    save(store, LARGE);
    await settle();
    expect([store.note.value, store.isSaving]).toEqual([recordNotes.storageFull, false]);
    expect(sizesOf((await reload()).record!)).toEqual([5]);
  },
);

it('saves a large file that IndexedDB refused, once there is room', async () => {
  const store = await reload();
  database.isFull = true;
  save(store, LARGE);
  await settle();
  database.isFull = false;
  store.retry();
  await settle();
  expect([store.note.value, store.isSaving]).toEqual(['', true]);
  expect(sizesOf((await reload()).record!)).toEqual([LARGE.length]);
});

it('leaves a record alone if its files are gone', async () => {
  save(await reload(), LARGE);
  await settle();
  database.values.clear();
  const before = { ...stored };
  const store = await reload();
  expect(store.note.value).toMatch(/files couldn’t be read.*Start over/);
  save(store, 'small');
  expect({ ...stored }).toEqual(before);
});

it('shares a large record in format 7, which can become the reader’s own lab', async () => {
  const store = await reload();
  save(store, LARGE.repeat(70));
  const { record } = store;
  store.startOver();
  const link = readMark(await writeLink('/', LAB, record!))!;
  expect((await expandText(link, 'deflate-raw', TEXT_MAX))!.slice(0, 50)).toContain('"format":7');
  const read = await readLink(LAB, link);
  expect(read).toEqual(record);
  expect(await readLink(LAB, `file.${link.slice(-16)}`)).toContain('Open a file');
  const linked = await reload({ link });
  linked.exchange(record!);
  await settle();
  expect(saveAsOwnLab(linked).isSaved).toBe(true);
  expect((await reload()).record).toEqual(record);
});

it('can still open the samples of record 7, ways 2 and file-texts 1', async () => {
  const read = (name: string): Record<string, string> =>
    JSON.parse(readFileSync(`tests/host/stored/${name}.json`, 'utf8'));
  Object.assign(stored, read('large/record-7'), read('large/ways-2'));
  for (const entry of Object.entries(read('large/file-texts-1'))) database.values.set(...entry);
  const store = await reload();
  expect(new Branches(LAB).all.value[0]?.inputs).toEqual(store.inputs.value);
  const harness = new LabHarness();
  await harness.open(store.open());
  harness.pass(2_000);
  expect(harness.output()).toContain('last: line');
});
