import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import { EDIT_SIZE_MAX } from '../../../labs/host/protocol/files.ts';
import { handleFileRequest } from '../../../labs/host/server/file-access.ts';
import type { Session } from '../../../labs/host/session.ts';
import { FileMirror } from '../../../labs/host/webcontainer/file-mirror.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { HOME } from '../../../src/lab/files/paths.ts';
import { makeTestFolder } from '../test-folder.ts';

let session: Session;
let folder: string;
let mirror: FileMirror;

async function startLab(): Promise<void> {
  session = await openSession({ lesson: findLesson('quorum')! });
  mirror = new FileMirror(folder, async (request) => handleFileRequest(session, request));
}

const labFiles = () => session.cluster.machine('workstation').files;
const inLab = (name: string) => labFiles().read(`${HOME}/${name}`);
const saveInLab = (name: string, text: string): void =>
  session.input({ type: 'write-file', machine: 'workstation', path: `${HOME}/${name}`, text });
const edit = (name: string, text: string): void => writeFileSync(join(folder, name), text);
const onDisk = (name: string) =>
  existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : undefined;

beforeEach(async () => {
  folder = makeTestFolder({ 'lab.mjs': 'the lab', 'watch-nodes.mjs': 'an example' });
  await startLab();
  saveInLab('a.ts', 'one');
  await mirror.sync();
});

test('the lab’s source files are copied to the folder without adding to the record', async () => {
  for (const name of ['a.ts', 'lib/b.yaml', 'lab.mjs', '.kube/c.yaml']) saveInLab(name, 'two');
  await mirror.sync();
  expect(['a.ts', 'lib/b.yaml', 'lab.mjs', '.kube/c.yaml'].map(onDisk)).toEqual([
    'two',
    'two',
    'the lab',
    undefined,
  ]);
  expect(session.record).toHaveLength(5);
});

test('an edit in the shell is saved in the lab once, unless it is a log or too large', async () => {
  edit('a.ts', 'edited');
  edit('new.ts', 'new');
  edit('out.log', 'a log');
  edit('big.js', 'x'.repeat(EDIT_SIZE_MAX + 1));
  await mirror.sync();
  await mirror.sync();
  expect([inLab('a.ts'), inLab('new.ts')]).toEqual(['edited', 'new']);
  expect(session.record).toHaveLength(3);
  expect(onDisk('big.js')).toHaveLength(EDIT_SIZE_MAX + 1);
});

test('any text file made in the shell is saved in the lab, but not a binary one', async () => {
  const names = ['notes.md', 'package.json', 'Makefile'];
  for (const name of names) edit(name, 'mine');
  writeFileSync(join(folder, 'image.png'), Buffer.from([0x89, 0x50, 0xff]));
  await mirror.sync();
  expect(names.map(inLab)).toEqual(['mine', 'mine', 'mine']);
  expect(session.record).toHaveLength(4);

  edit('Makefile', 'from the shell');
  saveInLab('Makefile', 'from the pane');
  await mirror.sync();
  await mirror.sync();
  expect(inLab('Makefile.conflict')).toBe('from the shell');
});

test('a program’s growing output doesn’t use up the room for the reader’s saves', async () => {
  for (let lines = 1; lines <= 30; lines++) {
    edit('out.txt', 'x'.repeat(100_000 + lines));
    edit('notes.md', `${lines}`.padEnd(100_000));
    await mirror.sync();
  }
  expect(inLab('out.txt')).toHaveLength(100_012);
  expect(onDisk('out.txt')).toHaveLength(100_030);
  expect(inLab('notes.md')).toMatch(/^30 /);

  for (let syncs = 0; syncs < 60; syncs++) await mirror.sync();
  expect(inLab('out.txt')).toHaveLength(100_030);
});

test('when both sides change, the lab wins and the other version is kept', async () => {
  edit('a.ts', 'from the shell');
  saveInLab('a.ts', 'from the pane');
  await mirror.sync();
  await mirror.sync();
  expect([onDisk('a.ts'), inLab('a.ts')]).toEqual(['from the pane', 'from the pane']);
  expect(inLab('a.conflict.ts')).toBe('from the shell');
});

test('only the lab can delete a file', async () => {
  rmSync(join(folder, 'a.ts'));
  await mirror.sync();
  expect(onDisk('a.ts')).toBe('one');
  session.input({ type: 'type', terminal: 'workstation', text: 'rm a.ts\r' });
  session.runTo(session.nowUs + 1e6);
  await mirror.sync();
  expect(onDisk('a.ts')).toBeUndefined();
});

test('an edit waits while the workstation is off', async () => {
  session.input({ type: 'fault', fault: { kind: 'power-off', machine: 'workstation' } });
  edit('a.ts', 'edited');
  await mirror.sync();
  session.input({ type: 'fault', fault: { kind: 'power-on', machine: 'workstation' } });
  session.runTo(session.nowUs + 30e6);
  await mirror.sync();
  expect([onDisk('a.ts'), inLab('a.ts')]).toEqual(['edited', 'edited']);
});

test('after a rewind, the folder is reset to match the lab', async () => {
  saveInLab('later.ts', 'later');
  await mirror.sync();
  await startLab();
  saveInLab('a.ts', 'earlier');
  await mirror.sync();
  await mirror.sync();
  expect(['a.ts', 'later.ts', 'watch-nodes.mjs'].map(onDisk)).toEqual([
    'earlier',
    undefined,
    'an example',
  ]);
  expect(session.record).toHaveLength(1);
});
