// Pages that teams wrote for the course's labs, on earlier releases, pass `test:lab` after
// the changelog's upgrade steps.
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { followText } from '../lessons/chapter-reader.ts';
import { readChapter, readChapters, readParts, type Chapter } from '../lessons/chapter-text.ts';
import { findPageFaults } from '../lessons/follow-page.ts';
import { isSelected } from '../lessons/selected-lessons.ts';
import { upgradePage } from './upgrade.ts';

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

/** By page and lab: the steps that have a task which the page doesn't do. */
const INCOMPLETE: Readonly<Record<string, readonly string[]>> = {
  'aca8c186/pages/apiserver.mdx apiserver': ['wrong-proof', 'shut'],
  'aca8c186/pages/balancer.mdx balancer': ['dark'],
  'aca8c186/pages/build-stacked.mdx build-stacked': ['third', 'worker'],
  'aca8c186/pages/etcd.mdx etcd': ['encrypt'],
  'aca8c186/pages/external.mdx external': ['one-member'],
  'aca8c186/pages/kubelet.mdx kubelet': ['pods', 'mirror'],
  'aca8c186/pages/lifecycle.mdx lifecycle': ['terminate'],
  'aca8c186/pages/names.mdx names': ['plugin'],
  'aca8c186/pages/tunnel.mdx tunnel': ['fetch', 'closed'],
  'aca8c186/pages/wish.mdx wish': ['visitor'],
  'aca8c186/pages/write-operator.mdx write-operator': ['status'],
  'c46381be/pages/build-stacked.mdx build-stacked': ['third'],
  'c46381be/pages/write-operator.mdx write-operator': ['status'],
};

const read = (file: string): string => readFileSync(`${KEPT}/${file}`, 'utf8');

function readCorrected(file: string): string {
  const [wrong, right] = CORRECTIONS[file] ?? ['', ''];
  return read(file).replace(wrong, right);
}

const pages = RELEASES.flatMap((release) =>
  readdirSync(`${KEPT}/${release}/pages`).flatMap((name) => {
    const file = `${release}/pages/${name}`;
    return readParts(file, readCorrected(file));
  }),
).filter(({ lab }) => isSelected(lab));

/** The lessons' own tests already run these commands. */
const todays = new Set(readChapters().map(({ actions, lab }) => JSON.stringify([lab, actions])));
const differs = ({ actions, lab }: Chapter): boolean => !todays.has(JSON.stringify([lab, actions]));

const incompleteSteps = ({ file, lab }: Chapter): readonly string[] =>
  INCOMPLETE[`${file} ${lab}`] ?? [];

/** Pages with the same tags and the same expected result make the same run, so they share it. */
const runs = new Map<string, Chapter[]>();
for (const page of pages.filter(differs)) {
  const key = JSON.stringify([{ ...page, file: '', name: '' }, incompleteSteps(page)]);
  runs.set(key, [...(runs.get(key) ?? []), page]);
}

for (const same of runs.values()) {
  const page = same[0]!;
  test(`${same.map(({ file }) => file).join(' = ')} passes on the lab ${page.lab}`, async () => {
    expect(page.markedSteps).not.toEqual([]);
    const named = incompleteSteps(page);
    expect(await findPageFaults(page, 0)).toEqual(
      named.map((id) => expect.stringContaining(`Step '${id}' is not done by then. Its task `)),
    );
    if (named.length === 0) return;

    const parts = readParts(page.file, upgradePage(readCorrected(page.file), named));
    const upgraded = parts.find(({ lab }) => lab === page.lab)!;
    expect(await findPageFaults(upgraded, 0)).toEqual([]);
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

  test('fails on a step or a unit that its lab doesn’t have', async () => {
    const body = '<Step id="one-dwon" />\n<Fault kind="stop" machine="etcd-1" unit="etdc" />';
    expect(await follow(body)).toEqual([
      expect.stringMatching(/ours\.mdx: <Step id="one-dwon" \/> .* The steps are .*one-down/),
      expect.stringContaining("In a <Fault> tag, there's no unit 'etdc'"),
    ]);
  });

  test('is told which task it leaves out, and passes once it has that task', async () => {
    const page = (body: string): string =>
      `<Step id="one-down" />
<Run command="ssh etcd-2 systemctl stop etcd" />
${body}
` + '<Run command="ssh etcd-2 systemctl start etcd" />';
    const [, missing] = findLesson('quorum')!.words.steps.find(
      ({ id }) => id === 'one-down',
    )!.tasks!;
    expect(await follow(page(''))).toEqual([
      expect.stringContaining(
        `Step 'one-down' is not done by then. Its task 2 is missing: ${missing!.text} The course runs \`${missing!.command}\`.`,
      ),
    ]);
    expect(await follow(page(`<Run command="${missing!.command}" />`))).toEqual([]);
  });
});
