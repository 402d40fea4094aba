import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hashLesson, hashSimulator } from '../../../src/figures/scenes/source-hashes.ts';

const files = {
  'lessons/operator/lesson.ts': "import '../scheduler/client.ts';",
  'lessons/scheduler/client.ts': "import '../shop/manifest.ts';",
  'lessons/shop/manifest.ts': '',
  'lessons/quorum/lesson.ts': '',
};

function makeLabs(): { labs: string; write: (path: string, text: string) => void } {
  const labs = mkdtempSync(join(tmpdir(), 'quorate-labs-'));
  onTestFinished(() => rmSync(labs, { recursive: true }));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(labs, path)), { recursive: true });
    writeFileSync(join(labs, path), text);
  };
  for (const [path, text] of Object.entries(files)) write(path, text);
  return { labs, write };
}

test.each([
  ['cluster/etcd/raft.ts', ['operator', 'scheduler', 'quorum']],
  ['lessons/kit/checks/checks.ts', ['operator', 'scheduler', 'quorum']],
  ['lessons/playground/lesson.ts', ['operator', 'scheduler', 'quorum']],
  ['lessons/quorum/files/backup.sh', ['quorum']],
  ['lessons/operator/lesson.ts', ['operator']],
  ['lessons/shop/manifest.ts', ['operator', 'scheduler']],
  ['lessons/quorum/files/README.md', ['quorum']],
  ['lessons/kit/tasks/README.md', []],
  ['lessons/quorum/lesson.test.ts', []],
  ['lessons/quorum/released/steps.txt', []],
  ['lessons/quorum/scenes/steps.json', []],
  ['lessons/quorum/lesson.ts.orig', []],
  ['lessons/playground/scenes/inside.json', []],
  ['scene-hashes.txt', []],
])('a change to %s redraws the figures of %j', (changed, redrawn) => {
  const { labs, write } = makeLabs();
  const lessons = ['operator', 'scheduler', 'quorum'];
  const hashAll = () => lessons.map((lesson) => hashSimulator(labs) + hashLesson(labs, lesson));
  const before = hashAll();
  write(changed, '// changed');
  const after = hashAll();
  expect(lessons.filter((_, at) => before[at] !== after[at])).toEqual(redrawn);
});

test.each([
  ['cluster/etcd/raft.ts', '// changed', true],
  ['lessons/quorum/lesson.ts', 'a\r\nb\r\n', true],
  ['lessons/quorum/lesson.ts', 'a\nc\n', false],
  ['lessons/kit/starts/specs.ts', '// changed', false],
])('after %s becomes %j, the committed scenes hold: %s', (changed, text, isKept) => {
  const { labs, write } = makeLabs();
  write('lessons/quorum/lesson.ts', 'a\nb\n');
  const before = hashLesson(labs, 'quorum');
  write(changed, text);
  expect(hashLesson(labs, 'quorum') === before).toBe(isKept);
});
