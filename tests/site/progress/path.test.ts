import { expect, test } from 'vitest';
import { formatProgressFile } from '../../../src/progress/file/progress-file.ts';
import { addColleagues, COLLEAGUES_MAX } from '../../../src/progress/path/colleagues.ts';
import {
  CHECKED_OFF,
  describeProgress,
  readStatus,
  type PathItem,
} from '../../../src/progress/path/path-item.ts';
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

function fileOf(name: string | undefined, day: string, steps: string[]): File {
  const text = formatProgressFile(progressOf({ [lab.id]: steps }), day, name);
  return new File([text], 'quorate-progress.json');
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
  const { colleagues, problems } = await addColleagues(
    [],
    [
      fileOf('Kim', '2027-01-02', ['a', 'b']),
      fileOf('Kim', '2027-01-01', ['a']),
      new File(['{}'], 'other.json'),
      fileOf(undefined, '2027-01-01', ['a']),
      fileOf(undefined, '2027-01-01', ['a']),
      fileOf(undefined, '2027-01-01', []),
    ],
  );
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
  const { colleagues, problems } = await addColleagues([], files);
  expect(colleagues).toHaveLength(COLLEAGUES_MAX);
  expect(problems).toEqual([expect.stringContaining(`holds ${COLLEAGUES_MAX} people`)]);
});
