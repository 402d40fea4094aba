import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkBrowserFixture } from './browser-tests.ts';
import { checkClocks } from './clocks.ts';
import { checkDeterminism } from './determinism.ts';
import { checkOverviews } from './overviews.ts';
import { checkNames } from './names.ts';
import { checkSentences } from './sentences.ts';
import { checkSingleCopies } from './single-copies.ts';
import { checkFileLength, checkLineLength } from './sizes.ts';
import { readSources, root } from './source.ts';
import type { Rule } from './source.ts';
import { checkVocabulary } from './vocabulary.ts';
import {
  checkLockfile,
  checkAbsolutePaths,
  checkStyles,
  checkDisabledTests,
  checkUnfinished,
} from './leftovers.ts';

interface Example {
  rule: Rule;
  about: string;
  good: [path: string, text: string][];
  bad: [path: string, text: string][];
}

const lab = 'labs/cluster/kernel/clock.ts';
const lessonTest = 'labs/lessons/quorum/lesson.test.ts';
const narration = 'src/lab/narration/model/rule.ts';
const lines = (count: number): string => 'step();\n'.repeat(count);

const examples: Example[] = [
  {
    rule: checkSentences,
    about: 'the narration reads facts, and not sentences',
    good: [
      [narration, "if (about.kind === 'api' && hosts.includes(host)) rest = `${lead}.`;"],
      [narration, 'function isAside(text: string) { return pattern.test(text); }'],
      ['src/search/rank.ts', "text.includes('etcd');"],
    ],
    bad: [
      [narration, "lead.startsWith('The API');"],
      [narration, "event?.text.replace('was', 'were');"],
      [narration, '/rules/.test(found.lead + found.rest);'],
      [narration, 'formatTakeover(moment).slice(0, -1);'],
      [narration, "if (lead === 'No scheduler is active') stop();"],
      [narration, "subject.split('/');"],
    ],
  },
  {
    rule: checkClocks,
    about: 'dates come from the wall clock',
    good: [[lab, 'formatRfc3339(process.wallUs); const endUs = process.nowUs + SECOND;']],
    bad: [
      [lab, 'formatRfc3339(process.nowUs + SECOND);'],
      [lab, 'const seconds = EPOCH_SECONDS + Math.floor(nowUs / SECOND);'],
    ],
  },
  {
    rule: checkDeterminism,
    about: 'time, randomness, locale and rounding come from the kernel',
    good: [
      ['labs/host/worker/worker.ts', 'setTimeout(() => Date.now());'],
      ['labs/lessons/a/files/operator.ts', 'await kube.list(Pod);'],
      ['src/clock.ts', 'const now = Date.now();'],
      [lessonTest, 'async function open() {}'],
      [lab, "const headers = { Date: format(now) }; headers.Date = '';"],
      [lab, 'Math.floor(Math.sqrt(9)); const size = 2 ** 32;'],
      [lab, 'function raise(by: bigint) { return by < 0n ? 0n : base ** by; }'],
      [lab, '// Date and Promise are only mentioned here'],
      [lab, 'function* wait() { yield* sleep(second); }'],
    ],
    bad: [
      [lab, 'const now = Date.now();'],
      ['labs/lessons/a/files.ts', 'await read();'],
      [lab, 'let due: Date;'],
      [lab, 'const random = Math.random();'],
      [lab, 'setTimeout(run, 5);'],
      [lab, 'globalThis.setInterval(run, 5);'],
      [lab, 'queueMicrotask(run);'],
      [lab, 'function get(): Promise<void> { return then; }'],
      [lab, 'async function get() {}'],
      [lab, 'names.sort((a, b) => a.localeCompare(b));'],
      [lab, 'count.toLocaleString();'],
      [lab, 'const format = Intl;'],
      [lab, 'const y = Math.sin(x);'],
      [lab, 'const y = Math.pow(x, 2);'],
      [lab, 'const y = x ** 2;'],
    ],
  },
  {
    rule: checkSingleCopies,
    about: 'the site has one of each small thing',
    good: [
      ['src/ui/copy-text.ts', 'await navigator.clipboard.writeText(text);'],
      ['src/ui/Dialog.tsx', 'const dialog = <dialog />;'],
      ['src/storage/stored.ts', 'localStorage.getItem(key);'],
      ['src/a.ts', "// localStorage is only mentioned\nevent.clipboardData.getData('text');"],
      ['src/a.ts', "const verb = count > 1 ? 'run' : 'runs';"],
      ['src/A.astro', '<script is:inline>localStorage.getItem(key);</script>'],
      ['tests/a.test.ts', 'localStorage.clear();'],
    ],
    bad: [
      ['src/a.ts', 'await navigator.clipboard.writeText(text);'],
      ['src/A.tsx', 'const dialog = <dialog>Sure?</dialog>;'],
      ['src/a.ts', "document.createElement('dialog');"],
      ['src/a.ts', 'URL.createObjectURL(file);'],
      ['src/a.ts', "new Intl.ListFormat('en');"],
      ['src/a.ts', "const suffix = count === 1 ? '' : 's';"],
      ['src/a.ts', "const noun = count > 1 ? 'pods' : 'pod';"],
      ['src/a.ts', 'window.sessionStorage.clear();'],
      ['src/A.astro', '<script is:inline src="a.js" /><script>localStorage.clear();</script>'],
    ],
  },
  {
    rule: checkFileLength,
    about: 'files have at most 400 lines',
    good: [
      [lab, lines(400)],
      ['labs/cluster/api/kind-table.ts', lines(401)],
      ['tests/simulation/run.ts', lines(401)],
      [lessonTest, lines(401)],
      ['labs/lessons/quorum/steps.ts', lines(401)],
    ],
    bad: [
      [lab, lines(401)],
      ['labs/lessons/quorum/checks.ts', lines(401)],
      ['src/styles/site.css', 'a {\n}\n'.repeat(201)],
    ],
  },
  {
    rule: checkLineLength,
    about: 'lines have at most 100 columns, apart from their strings',
    good: [
      [lab, `// ${'x'.repeat(97)}`],
      [lab, '→'.repeat(100)],
      [lab, `// https://example.com/${'x'.repeat(100)}`],
      [lab, `throw new Error('${'word '.repeat(30)}');`],
      [lab, `const text = \`${'word '.repeat(30)}\`;`],
      ['content/quorum.mdx', 'word '.repeat(50)],
    ],
    bad: [
      [lab, `// ${'x'.repeat(98)}`],
      [lab, `run(); // '${'word '.repeat(30)}'`],
      [lab, `run('a', ${'x'.repeat(100)}, 'b');`],
      ['scripts/install/setup.mjs', 'x'.repeat(101)],
    ],
  },
  {
    rule: checkNames,
    about: 'file names are specific, and kebab-case or (for components) PascalCase',
    good: [
      ['labs/cluster/etcd/raft/raft-log.ts', ''],
      ['labs/lessons/quorum/files/etc/README_FIRST.txt', ''],
      ['src/lab/Lab.astro', ''],
      ['src/lab/ClusterPicture.tsx', ''],
      ['src/pages/[...slug].astro', ''],
      ['tests/tidy/layers.test.ts', ''],
    ],
    bad: [
      ['labs/cluster/etcd/raftLog.ts', ''],
      ['labs/cluster/etcd/Raft.ts', ''],
      ['labs/cluster/etcd/utils.ts', ''],
      ['labs/cluster/helpers/etcd.ts', ''],
      ['src/lab/cluster-picture.tsx', ''],
      ['src/lab/tab_list.ts', ''],
    ],
  },
  {
    rule: checkUnfinished,
    about: 'there are no TODO or FIXME notes',
    good: [[lab, '// mastodon']],
    bad: [
      [lab, '// TODO: later'],
      ['content/quorum.mdx', 'FIXME'],
    ],
  },
  {
    rule: checkDisabledTests,
    about: 'no test is skipped or focused',
    good: [['tests/a.test.ts', "test('only this', skip);"]],
    bad: [
      ['tests/a.test.ts', "test.skip('a', run);"],
      ['tests/a.test.ts', "describe.concurrent.only('a', run);"],
      ['tests/browser/a.spec.ts', "test.describe.fixme('a', run);"],
    ],
  },
  {
    rule: checkAbsolutePaths,
    about: 'there are no absolute paths from a developer machine',
    good: [
      ['labs/shell/coreutils/ls.ts', "'/tmp/notes'; '/root/.kube/config'"],
      ['README.md', 'See ../work/plan.md and https://example.com/work/'],
    ],
    bad: [
      ['README.md', 'Run it in /work/course/.'],
      ['scripts/install/setup.mjs', "'/tmp/scratch/out'"],
      ['labs/shell/coreutils/ls.ts', "'/Users/someone/course'"],
    ],
  },
  {
    rule: checkStyles,
    about: 'styles do not use :has()',
    good: [
      ['src/styles/site.css', '.quiz.is-done {'],
      [lab, 'if (names.has(name)) {'],
    ],
    bad: [
      ['src/styles/site.css', '.quiz:has(input) {'],
      ['src/components/Quiz.astro', '  :root:has(#quiz) p {'],
    ],
  },
  {
    rule: checkVocabulary,
    about: 'pages, labs and the UI use standard Kubernetes terms',
    good: [
      ['content/a.mdx', '<Fault kind="mend" /> <a id="the-helpers"></a> [Next](/mend/) `mend`'],
      ['content/a.mdx', 'It is well formed. A helper container stands in for your application.'],
      ['labs/lessons/a/steps.ts', "const step = { id: 'mended', title: 'Restore the network' };"],
    ],
    bad: [
      ['content/a.mdx', 'etcd stores your wish.'],
      ['content/a.mdx', 'Five helpers run the cluster.'],
      ['content/reference/a.md', 'Cut the cable.'],
      ['content/a.mdx', 'Every request goes through the door.'],
      ['content/a.mdx', 'The flag stands in the manifest.'],
      ['labs/lessons/a/steps.ts', "const step = { title: 'Mend the network' };"],
      ['labs/lessons/a/lesson.ts', 'const why = `${node} is well.`;'],
      ['src/Note.tsx', 'const note = <p>The node fell silent.</p>;'],
    ],
  },
  {
    rule: checkBrowserFixture,
    about: 'browser tests use the fixture that fails on page errors',
    good: [
      ['tests/browser/a.spec.ts', "import { expect, test } from './fixtures.ts';"],
      ['tests/browser/a.spec.ts', "import { expect, type Page } from '@playwright/test';"],
    ],
    bad: [
      ['tests/browser/a.spec.ts', "import { expect, test } from '@playwright/test';"],
      ['tests/browser/a.spec.ts', "import test from '@playwright/test';"],
      ['tests/browser/webkit/a.ts', "import { test as base } from '@playwright/test';"],
    ],
  },
];

const sources = readSources();

describe.each(examples)('$about', ({ rule, good, bad }) => {
  test('holds throughout the project', () => {
    expect(sources.flatMap(rule)).toEqual([]);
  });

  test('the rule accepts the good examples', () => {
    for (const [path, text] of good) expect(rule({ path, text }), text).toEqual([]);
  });

  test('the rule reports the bad examples', () => {
    for (const [path, text] of bad) {
      expect(rule({ path, text }).length, `${path}: ${text.slice(0, 60)}`).toBeGreaterThan(0);
    }
  });
});

describe('each folder in labs/ opens with an overview', () => {
  const overview =
    '/*\n * What it is.\n * How ours works.\n * What it leaves out.\n */\nexport {};\n';

  test('holds throughout the project', () => {
    expect(checkOverviews(sources)).toEqual([]);
  });

  test('the rule finds the main file by its name', () => {
    const paths = ['labs/cluster/etcd/raft/index.ts', 'labs/cluster/machine/machine.ts'];
    const more = ['labs/topology/cluster.ts', 'labs/lessons/quorum/lesson.ts'];
    expect(checkOverviews([...paths, ...more].map((path) => ({ path, text: overview })))).toEqual(
      [],
    );
  });

  test('the rule accepts a README that has more than a title', () => {
    const check = (text: string): string[] =>
      checkOverviews([
        { path: 'labs/cluster/logging/klog.ts', text: 'export {};' },
        { path: 'labs/cluster/logging/README.md', text },
      ]);
    expect(check('# Logs\n\nWhat it is.\nHow ours works.\nWhat it leaves out.\n')).toEqual([]);
    expect(check('# Logs\n')).toHaveLength(1);
  });

  test('the rule reports an overview that is missing, short or misplaced', () => {
    const path = 'labs/cluster/etcd/etcd.ts';
    expect(checkOverviews([{ path, text: 'export {};' }])).toHaveLength(1);
    expect(checkOverviews([{ path, text: '/* etcd. */\nexport {};' }])).toHaveLength(1);
    expect(checkOverviews([{ path: 'labs/cluster/etcd/member.ts', text: overview }])).toHaveLength(
      1,
    );
  });
});

describe('the lockfile has no registry URLs', () => {
  test('package-lock.json has none', () => {
    expect(checkLockfile(readFileSync(`${root}package-lock.json`, 'utf8'))).toEqual([]);
  });

  test('the rule reports a registry URL', () => {
    const packages = { 'node_modules/a': { resolved: 'https://example.com/a.tgz' } };
    expect(checkLockfile(JSON.stringify({ packages }))).toHaveLength(1);
  });
});
