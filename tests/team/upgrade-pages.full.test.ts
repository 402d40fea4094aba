// Pages that teams wrote for the course's labs, on earlier releases, still pass `test:lab`.
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { followText } from '../lessons/chapter-reader.ts';
import { readChapter, readChapters, readParts, type Chapter } from '../lessons/chapter-text.ts';
import { findPageFaults } from '../lessons/follow-page.ts';
import { isSelected } from '../lessons/selected-lessons.ts';

const KEPT = 'tests/team/kept';
/** 0.3.0's checklists have the same commands as 0.2.0's pages, so it has none of its own. */
const RELEASES = ['aca8c186', 'c46381be', '0cdde624'];

/** The edits that CHANGELOG-0.1.md asks for, where a page relied on a result that was wrong. */
const CORRECTIONS: Readonly<Record<string, readonly [string, string]>> = {
  'aca8c186/pages/stacked.mdx': [
    '<Run command="ssh cp-1 etcdctl member add cp-4 --peer-urls=https://10.0.0.24:2380" ' +
      'fails="unhealthy cluster" />',
    '',
  ],
};

const read = (file: string): string => readFileSync(`${KEPT}/${file}`, 'utf8');

const pages = RELEASES.flatMap((release) =>
  readdirSync(`${KEPT}/${release}/pages`).flatMap((name) => {
    const file = `${release}/pages/${name}`;
    const [wrong, right] = CORRECTIONS[file] ?? ['', ''];
    return readParts(file, read(file).replace(wrong, right));
  }),
).filter(({ lab }) => isSelected(lab));

/** The lessons' own tests already run these commands, and with today's stricter checks. */
const todays = new Set(readChapters().map(({ actions, lab }) => JSON.stringify([lab, actions])));
const differs = ({ actions, lab }: Chapter): boolean => !todays.has(JSON.stringify([lab, actions]));

for (const page of pages.filter(differs)) {
  test(`${page.file} passes on the lab ${page.lab}`, async () => {
    expect(page.markedSteps).not.toEqual([]);
    expect(await findPageFaults(page, 0)).toEqual([]);
  });
}

const wholePages = readdirSync(`${KEPT}/on-course-labs`)
  .map((file) => readChapter(file, read(`on-course-labs/${file}`)))
  .filter(({ name }) => isSelected(name));

test.each(wholePages)('the page on the lab $name prints what it says', async (page) => {
  const session = await openSession({ lesson: findLesson(page.name)! });
  expect(followText(session, page.actions, 0)).toEqual([]);
});

describe('a page on a course lab', () => {
  const follow = (body: string): Promise<string[]> =>
    findPageFaults(readChapter('team/pages/ours.mdx', `---\nlab: quorum\n---\n${body}`), 0);
  const STATUS = '<Run command="etcdctl endpoint status --cluster -w table" />';

  test('fails, with its file’s name, on a step that it marks and doesn’t do', async () => {
    expect(await follow(`<Step id="leader" />\n${STATUS}\n<Step id="one-down" />`)).toEqual([
      expect.stringMatching(/^team\/pages\/ours\.mdx: Step 'one-down' is not done by then\. \S/),
    ]);
  });

  test('fails, with its file’s name, on a command that prints something else', async () => {
    expect(await follow('<Run command="echo up" prints="down" />')).toEqual([
      expect.stringContaining("team/pages/ours.mdx: `echo up` does not print 'down'"),
    ]);
  });
});
