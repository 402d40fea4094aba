// Each test has a small labs/ folder of its own, with two lessons whose scenes are up to date.
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';

// Like the dev server, these tests edit lessons, so their hashes mustn't be remembered.
vi.stubEnv('MODE', 'development');
vi.resetModules();
const { pruneHashFile, writeScenes } =
  await import('../../../scripts/generate/scenes/write-scenes.ts');
const { HASH_FILE } = await import('../../../src/figures/scenes/hash-file.ts');
const { committedFileOf, labHashOf, readCommitted } =
  await import('../../../src/figures/scenes/scene-cache.ts');
vi.unstubAllEnvs();
vi.resetModules();

const KEYS = ['quorum', 'quorum/start', 'backup'];
const SCENES = '{"scenes":[\n{"name":"vote","whole":{"term":2}}\n]}\n';

const read = (file: string): string => fs.readFileSync(file, 'utf8');
const listStale = (): string[] => KEYS.filter((key) => !readCommitted(key));

function write(file: string, text: string): void {
  fs.mkdirSync(dirname(file), { recursive: true });
  fs.writeFileSync(file, text);
}

/** What `npm run scenes -- --edited` does if the labs produce the same scenes as before. */
function regenerate(): void {
  for (const key of listStale()) writeScenes(key, SCENES, labHashOf(key));
  pruneHashFile(KEYS);
}

function listWrittenBy(action: () => void): string[] {
  const files = [HASH_FILE, ...KEYS.map(committedFileOf)];
  for (const file of files) fs.utimesSync(file, 0, 0);
  action();
  return files.filter((file) => fs.statSync(file).mtimeMs > 0);
}

beforeEach(() => {
  const project = process.cwd();
  const folder = fs.mkdtempSync(join(tmpdir(), 'quorate-hashes-'));
  fs.copyFileSync('.gitattributes', join(folder, '.gitattributes'));
  process.chdir(folder);
  for (const name of ['kit', 'quorum', 'backup']) write(`labs/lessons/${name}/hints.ts`, 'Teh');
  regenerate();
  return () => {
    process.chdir(project);
    fs.rmSync(folder, { recursive: true });
  };
});

test('the hash file has one line for each scene file, sorted', () => {
  expect(read(HASH_FILE).replaceAll(/ [0-9a-f]{16}$/gm, ' HASH')).toBe(
    [
      'labs/lessons/backup/scenes/steps.json HASH\n',
      'labs/lessons/quorum/scenes/start.json HASH\n',
      'labs/lessons/quorum/scenes/steps.json HASH\n',
    ].join(''),
  );
  expect(listWrittenBy(regenerate)).toEqual([]);
});

test.each([
  ['quorum', ['quorum', 'quorum/start']],
  ['kit', KEYS],
])('fixing a typo in %s makes %j stale, and rewrites only the hash file', (name, stale) => {
  write(`labs/lessons/${name}/hints.ts`, 'The');
  expect(listStale()).toEqual(stale);
  expect(listWrittenBy(regenerate)).toEqual([HASH_FILE]);
  expect(listStale()).toEqual([]);
});

test('a lab that didn’t run stays stale, until its edit is undone', () => {
  write('labs/lessons/kit/hints.ts', 'The');
  writeScenes('backup', SCENES, labHashOf('backup'));
  pruneHashFile(KEYS);
  expect(listStale()).toEqual(['quorum', 'quorum/start']);
  write('labs/lessons/kit/hints.ts', 'Teh');
  expect(listStale()).toEqual(['backup']);
});

test.each([
  ['comes from another commit', SCENES.replace('2', '3')],
  ['has a merge conflict', `<<<<<<< HEAD\n${SCENES}=======\n>>>>>>> main\n`],
  ['is empty', ''],
])('a scene file that %s is stale', (_, text) => {
  write(committedFileOf('backup'), text);
  expect(listStale()).toEqual(['backup']);
  regenerate();
  expect(read(committedFileOf('backup'))).toBe(SCENES);
});

test('a BOM and CRLF line endings change nothing', () => {
  for (const file of [HASH_FILE, committedFileOf('backup')]) {
    write(file, `\uFEFF${read(file).replaceAll('\n', '\r\n')}`);
  }
  expect(readCommitted('backup')).toEqual(new Map([['vote', { term: 2 }]]));
});

const OTHER_SIDE = 'labs/lessons/backup/scenes/steps.json 0000000000000000\n';

test.each([
  { what: 'missing', damage: () => fs.rmSync(HASH_FILE), stale: KEYS },
  {
    what: 'truncated',
    damage: (text: string) => write(HASH_FILE, text.slice(0, -5)),
    stale: ['quorum'],
  },
  {
    what: 'conflicted',
    damage: (text: string) =>
      write(HASH_FILE, `<<<<<<< HEAD\n${OTHER_SIDE}=======\n${text}>>>>>>> main\n`),
    stale: [],
  },
])('a $what hash file costs only its lost lines, and is regenerated', ({ damage, stale }) => {
  const intact = read(HASH_FILE);
  damage(intact);
  expect(listStale()).toEqual(stale);
  regenerate();
  expect(read(HASH_FILE)).toBe(intact);
});

test('a removed lab loses its line', () => {
  pruneHashFile(['quorum', 'quorum/start']);
  expect(read(HASH_FILE)).not.toContain('backup');
});

test('git merges edits to neighboring lessons, and both stay up to date', () => {
  // A hook's variables would point git at the project's own repository.
  const env = { PATH: process.env['PATH'], GIT_CONFIG_NOSYSTEM: '1' };
  const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com'];
  const git = (...args: string[]) => execFileSync('git', [...identity, ...args], { env });
  const fixTypo = (lesson: string): void => {
    write(`labs/lessons/${lesson}/hints.ts`, 'The');
    regenerate();
    git('commit', '-qam', 'Fix a typo');
  };
  git('init', '-qb', 'main');
  git('add', '.');
  git('commit', '-qm', 'Add two lessons');
  git('branch', 'other');
  fixTypo('quorum');
  git('checkout', '-q', 'other');
  fixTypo('backup');

  git('merge', '-q', '--no-edit', 'main');
  expect(listStale()).toEqual([]);
});
