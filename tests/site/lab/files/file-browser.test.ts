import { beforeEach, expect, it } from 'vitest';
import { handleFileRequest } from '../../../../labs/host/server/file-access.ts';
import { openSession } from '../../../../labs/host/open-session.ts';
import {
  DROP_SIZE_MAX,
  EDIT_SIZE_MAX,
  SAVED_SIZE_MAX,
} from '../../../../labs/host/protocol/files.ts';
import { playRecord } from '../../../../labs/host/replay.ts';
import type { Session } from '../../../../labs/host/session.ts';
import { findLesson } from '../../../../labs/lessons/index.ts';
import { actionsOf } from '../../../../src/lab/session/records/actions.ts';
import { Drafts } from '../../../../src/lab/files/drafts.ts';
import { FileBrowser } from '../../../../src/lab/files/file-browser.ts';
import type { FileClient } from '../../../../src/lab/files/file-client.ts';
import { previewActions } from '../../../../src/lab/session/records/record-actions.ts';
import { isRecordedInput } from '../../../../src/lab/session/records/record-input.ts';
import { run } from '../../../host/records/terminal.ts';
import { LabHarness } from '../../../host/lab-harness.ts';

const lesson = findLesson('quorum')!;
const machine = 'workstation';
let session: Session;
let browser: FileBrowser;

beforeEach(async () => {
  session = await openSession({ lesson });
  browser = new FileBrowser(
    async (request) => handleFileRequest(session, request),
    new Drafts(expect.getState().currentTestName!),
    { machine, path: '/srv' },
  );
});

async function edit(path: string, text: string): Promise<void> {
  await browser.create(path);
  browser.edit(text);
}

const notice = (): string | undefined => browser.notice.value?.text;

it('records a save, names it in the preview and timeline, and replays it', async () => {
  await edit('new/a.sh', 'etcdctl put a b\n');
  await browser.save();
  expect(browser.drafts.all.value).toEqual([]);
  expect(run(session, 'bash /srv/new/a.sh')).toBe('OK');
  const recording = session.recording(0);
  const name = 'saving `/srv/new/a.sh` on workstation';
  expect(previewActions(recording.record)[0]).toBe(name);
  expect(actionsOf(recording.record)[0]).toMatchObject({ before: 0, name });
  const copy = await openSession({ lesson });
  await playRecord(copy, recording);
  expect(copy.recording(0)).toEqual(recording);
});

it('takes a saved file along when the lab moves to another runtime', async () => {
  const [from, to] = [new LabHarness(), new LabHarness()];
  for (const harness of [from, to]) await harness.open({ lesson: 'quorum', speed: 0 });
  const file = { id: 0, machine: 'etcd-2', path: '/srv/a' };
  from.send({ type: 'save-file', ...file, text: 'moved' });
  to.send({ type: 'replay', recording: from.recording() });
  to.send({ type: 'read-path', ...file, sizeMax: 10 });
  expect(to.all('file')[0]?.result).toEqual({ kind: 'file', text: 'moved' });
});

it('reading files doesn’t change the lab', async () => {
  run(session, 'cd /srv; seq 40000 > big; fallocate -l 100 zeros');
  const before = session.recording(0);
  const kinds = {
    '/srv': 'directory',
    '/etc/hostname': 'file',
    '/usr/bin/vi': 'binary',
    '/srv/zeros': 'binary',
    '/srv/none': 'not-found',
    '/srv/big': 'too-large',
  };
  for (const [path, kind] of Object.entries(kinds)) {
    await browser.open({ machine, path });
    expect(browser.content.value?.kind).toBe(kind);
  }
  expect(await browser.export()).toMatch(/\n40000\n$/);
  expect(session.recording(0)).toEqual(before);
});

it('asks before overwriting a file that changed while it was edited', async () => {
  run(session, 'echo old > /srv/a');
  await edit('a', 'm');
  run(session, 'echo theirs > /srv/a');
  await browser.refresh();
  browser.edit('mine\n');
  await browser.save();
  expect(notice()).toContain('while you were editing');
  expect(run(session, 'cat /srv/a')).toBe('theirs');
  await browser.notice.value!.confirm!.run();
  expect(run(session, 'cat /srv/a')).toBe('mine');
});

it('says that a save is waiting for a restore, and sends it only once', async () => {
  const restored = Promise.withResolvers<void>();
  const request: FileClient = async (one) => {
    if (one.type === 'save-file') await restored.promise;
    return handleFileRequest(session, one);
  };
  browser = new FileBrowser(request, browser.drafts, browser.location.value, () => true);
  await edit('a', 'one');
  const saves = [browser.save(), browser.save()];
  expect(notice()).toContain('`a` will be saved when it’s ready');
  restored.resolve();
  await Promise.all(saves);
  expect(notice()).toBe('Saved `/srv/a` on workstation.');
  expect(browser.drafts.all.value).toEqual([]);
});

it('keeps what is typed during a save, until it is discarded', async () => {
  await edit('a', 'one');
  const saving = browser.save();
  browser.edit('one two');
  await saving;
  browser.discard();
  expect(browser.draft).toMatchObject({ base: 'one', text: 'one two' });
  await browser.notice.value!.confirm!.run();
  expect(browser.text).toBe('one');
});

it.each([
  ['power-off', 'is powered off'],
  ['fill-disk', 'No space left'],
] as const)(
  'keeps the edit and records nothing if a save fails after %s',
  async (kind, message) => {
    await edit('a', 'mine');
    session.input({ type: 'fault', fault: { kind, machine } });
    await browser.save();
    await browser.refresh();
    expect(notice()).toContain(message);
    expect(browser.text).toBe('mine');
    expect(session.record).toHaveLength(1);
  },
);

it('keeps a saved file through a power cut', async () => {
  await edit('a', 'safe\n');
  await browser.save();
  session.input({ type: 'fault', fault: { kind: 'power-off', machine } });
  session.input({ type: 'fault', fault: { kind: 'power-on', machine } });
  expect(run(session, 'cat /srv/a')).toBe('safe');
});

it('uploads the valid files, explains the rest, and asks before overwriting', async () => {
  run(session, 'cd /srv; echo old > a; mkdir d');
  const files = { a: 'new\n', b: 'b\r\n', c: '\0', d: '', e: 'e'.repeat(EDIT_SIZE_MAX + 1) };
  await browser.upload(Object.entries(files).map(([name, text]) => new File([text], name)));
  expect(notice()).toMatch(/`a` already.*`c` is a binary.*`d` is a dir.*`e` is over.*Uploaded `b`/);
  expect(run(session, 'cat a b')).toBe('old\nb');
  await browser.notice.value!.confirm!.run();
  expect(run(session, 'cat a')).toBe('new');
});

it('refuses a save that would exceed the record’s size limit', async () => {
  const count = 2;
  const sizes = [DROP_SIZE_MAX, SAVED_SIZE_MAX - DROP_SIZE_MAX - count * EDIT_SIZE_MAX];
  for (const size of sizes) {
    const file = { machine, path: '/srv/dropped', text: ' '.repeat(size) };
    handleFileRequest(session, { type: 'save-file', ...file, isManifest: true });
  }
  for (let index = 0; index <= count; index++) {
    await edit('/srv/a', String(index).padEnd(EDIT_SIZE_MAX));
    await browser.save();
  }
  expect(session.record.filter(isRecordedInput)).toHaveLength(sizes.length + count);
  expect(notice()).toContain('history has no room');
});

it.each(['a', '/', '/srv/../a', '/srv//a', '/a\nb'])('rejects the path %j in a record', (path) => {
  const input = { type: 'write-file', machine, path, text: '' };
  expect(isRecordedInput({ atUs: 0, input })).toBe(false);
});
