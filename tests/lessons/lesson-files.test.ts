import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { fileReader } from '../../labs/lessons/kit/loading/file-reader.ts';
import { labs } from '../../labs/lessons/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate files-'));
afterAll(() => rmSync(folder, { recursive: true }));
mkdirSync(join(folder, 'files/etc'), { recursive: true });
writeFileSync(join(folder, 'files/pod.yaml'), 'kind: Pod\r\nspec: {}\r\n');
writeFileSync(join(folder, 'files/etc/motd'), '');
const readFiles = fileReader(pathToFileURL(join(folder, 'lesson.ts')).href, () => ({}));

test('files are read in the order given, with LF line endings', () => {
  expect(Object.entries(readFiles('pod.yaml', '/etc/motd'))).toEqual([
    ['pod.yaml', 'kind: Pod\nspec: {}\n'],
    ['/etc/motd', ''],
  ]);
});

test('the error for a missing file names the file and the lesson', () => {
  expect(() => readFiles('db.yaml')).toThrow(/\.\/files\/db\.yaml from .*lesson\.ts$/);
});

test('every file in a files/ folder is used by a lab', () => {
  const used = new Set(labs.flatMap(({ topology }) => Object.values(topology.files ?? {})));
  const paths = globSync('labs/lessons/*/files/**', { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  expect(paths.length).toBeGreaterThan(0);
  const unused = paths.filter((path) => !used.has(readFileSync(path, 'utf8')));
  expect(unused, 'name it in the lesson’s `readFiles` call, or delete it').toEqual([]);
});
