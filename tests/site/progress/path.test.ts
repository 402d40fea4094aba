import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatProgressFile, type ExportOrigin } from '../../../src/progress/file/progress-file.ts';
import {
  addFiles,
  COLLEAGUES_MAX,
  describeExportTime,
  listColleagues,
} from '../../../src/progress/path/colleagues.ts';
import {
  describeProgress,
  readStatus,
  type PathItem,
} from '../../../src/progress/path/path-item.ts';
import { CHECKED_OFF } from '../../../src/progress/passed-steps.ts';
import type { Progress } from '../../../src/progress/progress-data.ts';
import { sourceOf } from '../../../src/progress/progress-source.ts';

const link = (key: string) => ({ key, href: key, title: key });
const lab = { id: 'constructor', guided: ['a', 'b'], unguided: [] };
const items: PathItem[] = [
  { ...link('/start/'), minutes: 15 },
  { ...link('/lab/'), minutes: 40, labs: [lab] },
  { ...link('/incidents/x/'), incident: 'x', isIncident: true },
  link('https://wiki.example/'),
];

const progressOf = (labs: Progress['labs']): Progress => ({ labs, pages: {}, incidents: {} });

function fileOf(
  name: string | undefined,
  day: string,
  steps: string[],
  origin?: ExportOrigin,
): File {
  const text = formatProgressFile(progressOf({ [lab.id]: steps }), day, name, origin);
  return new File([text], 'quorate-progress.json');
}

async function readTeam(dropped: readonly File[]) {
  const { files, problems } = await addFiles([], dropped);
  return { colleagues: listColleagues(files), files, problems };
}

/** Each column's steps, which mustn't depend on the order of the files. */
async function listColumns(...dropped: File[]): Promise<string[]> {
  const read = async (files: readonly File[]): Promise<string[]> => {
    const { colleagues } = await readTeam(files);
    return colleagues.map(({ source }) => source.steps(lab.id).join('')).toSorted();
  };
  const columns = await read(dropped);
  expect(await read(dropped.toReversed())).toEqual(columns);
  return columns;
}

test.each([
  [{}, '0 of 4 done, with about 70 minutes left, plus 1 item without a time'],
  [
    { [lab.id]: ['a'], [CHECKED_OFF]: ['/start/', 'https://wiki.example/'] },
    '2 of 4 done, with about 35 minutes left',
  ],
])('the time left counts what’s done: %j', (labs, sentence) => {
  expect(describeProgress(items, sourceOf(progressOf(labs)))).toBe(sentence);
});

test('a colleague’s newest file counts, and files without a name stay apart', async () => {
  const { colleagues, problems } = await readTeam([
    fileOf('Kim', '2027-01-02', ['a', 'b']),
    fileOf('Kim', '2027-01-01', ['a']),
    new File(['{}'], 'other.json'),
    fileOf(undefined, '2027-01-01', ['a']),
    fileOf(undefined, '2027-01-01', ['a']),
    fileOf(undefined, '2027-01-01', []),
  ]);
  expect(colleagues.map(({ name, source }) => [name, readStatus(items[1]!, source).share])).toEqual(
    [
      ['Kim', 1],
      ['quorate-progress', 0.5],
      ['quorate-progress', 0],
    ],
  );
  expect(problems).toEqual([expect.stringMatching(/^other\.json: This isn’t a Quorate/)]);
});

test('the table says where it stops', async () => {
  const files = Array.from({ length: COLLEAGUES_MAX + 2 }, (_, at) =>
    fileOf(String(at), '2027-01-01', []),
  );
  const { colleagues, problems } = await readTeam(files);
  expect(colleagues).toHaveLength(COLLEAGUES_MAX);
  expect(problems).toEqual([expect.stringContaining(`holds ${COLLEAGUES_MAX} people`)]);
});

const DAY = '2027-01-01';

test('colleagues with one name each have a column', async () => {
  const first = fileOf('Kim', DAY, ['a'], { browser: 'one', atMs: 1 });
  const second = fileOf('Kim', DAY, ['a', 'b'], { browser: 'two', atMs: 2 });
  expect(await listColumns(first, second)).toEqual(['a', 'ab']);
  const { colleagues } = await readTeam([first, second, fileOf('Lee', DAY, [])]);
  expect(colleagues.map(({ hasNamesake }) => hasNamesake)).toEqual([true, true, false]);
});

test('of one browser’s files, the latest counts, even if it has less', async () => {
  const earlier = fileOf('Kim', DAY, ['a', 'b'], { browser: 'one', atMs: 1 });
  const later = fileOf('kim', DAY, ['a'], { browser: 'one', atMs: 2 });
  expect(await listColumns(earlier, later)).toEqual(['a']);
  expect((await readTeam([earlier, later])).colleagues[0]!.presumedEarlier).toEqual([]);
  const sharer = fileOf('Lee', DAY, ['b'], { browser: 'one', atMs: 3 });
  expect(await listColumns(later, sharer)).toEqual(['a', 'b']);
});

test.each([
  ['more on the same day', DAY, ['a', 'b'], ['ab']],
  ['other steps on the same day', DAY, ['b'], ['a', 'b']],
  ['other steps later', '2027-01-02', ['b'], ['a', 'b']],
  ['less, later', '2027-01-02', [], ['', 'a']],
])('files from 0.5.0 with one name: %s', async (_, day, steps, columns) => {
  expect(await listColumns(fileOf('Kim', DAY, ['a']), fileOf('Kim', day, steps))).toEqual(columns);
});

test('a file that’s only presumed to be earlier is listed, and can get its own column', async () => {
  const current = fileOf('Kim', DAY, ['a', 'b'], { browser: 'one', atMs: Date.parse(DAY) + 1 });
  const old = fileOf('Kim', DAY, ['a']);
  const { colleagues, files } = await readTeam([current, old, old]);
  expect(colleagues.map(({ presumedEarlier }) => presumedEarlier)).toEqual([[files[1]]]);
  expect(listColleagues(files, [files[1]!])).toHaveLength(2);
});

test('a stored file with an origin opens', async () => {
  const text = readFileSync('tests/host/stored/progress-file-1-origin.json', 'utf8');
  const { colleagues } = await readTeam([new File([text], 'kim.json')]);
  expect(colleagues).toMatchObject([
    { name: 'Kim', origin: { browser: '5f0c1e9a7b3d2468', atMs: 1_798_794_000_000 } },
  ]);
});

test('colleagues with one name and one file name have different labels', async () => {
  const at = (second: number): number => new Date(2027, 0, 1, 9, 30, second).getTime();
  const { colleagues } = await readTeam([
    fileOf('Kim', DAY, ['a'], { browser: 'one', atMs: at(5) }),
    fileOf('Kim', DAY, ['a'], { browser: 'two', atMs: at(40) }),
    fileOf('Lee', DAY, ['a'], { browser: 'three', atMs: at(0) }),
    fileOf('Max', DAY, ['a']),
    fileOf('Max', DAY, ['b']),
  ]);
  expect(colleagues.map((colleague) => describeExportTime(colleague, colleagues))).toEqual([
    `${DAY} 09:30:05`,
    `${DAY} 09:30:40`,
    DAY,
    `${DAY} (1)`,
    `${DAY} (2)`,
  ]);
});
