import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readDocument } from '../../../labs/host/markdown/read-document.ts';
import type { LabDocument } from '../../../labs/host/protocol/lab-file.ts';
import { exportProgress } from '../../../src/progress/file/progress-store.ts';
import { outlineLab } from '../../../src/progress/lab-outline.ts';
import { nameVersion, saveVersionSteps } from '../../../src/progress/linked-versions.ts';
import { readStatus } from '../../../src/progress/path/path-item.ts';
import {
  ownProgress,
  sourceOf,
  type ProgressSource,
} from '../../../src/progress/progress-source.ts';
import { fence } from '../../markdown/lab-files.ts';
import { useStorage } from './samples.ts';

const original = [
  '# Our keys',
  '## Write it',
  'Create teh file.',
  fence('sh check', '# It’s misisng.', 'test -e a'),
  '## Copy it',
  fence('sh check', 'test -e b'),
].join('\n\n');

function read(text: string, name = 'keys'): LabDocument {
  return (readDocument({ name, text, version: 'v1.36.3' }) as { lab: LabDocument }).lab;
}

function shareOf(lab: LabDocument, source: ProgressSource): number {
  const item = { key: '', href: '', title: '', labs: [outlineLab(lab.words)] };
  return readStatus({ ...item, version: nameVersion(lab) }, source).share;
}

test.each([
  ['a sentence', original.replace('teh', 'the'), 'keys', 0.5],
  ['a check’s message', original.replace('misisng', 'missing'), 'keys', 0.5],
  ['a heading', original.replace('Write it', 'Create it'), 'keys', 0.5],
  ['the title', original.replace('Our', 'The'), 'keys', 0.5],
  ['the file’s name', `${original}\n`, 'our-keys', 0.5],
  ['a check', original.replace('-e a', '-f a'), 'keys', 0.5],
  ['the name and title', original.replace('keys', 'locks'), 'locks', 0],
  ['a step', original.replace('Write', 'Delete').replace('-e a', '! -e a'), 'keys', 0],
])('after a change to %s, a path shows the right progress', (_, text, name, share) => {
  const done = read(original);
  useStorage({ [`quorate:progress:1:${done.words.id}`]: ['write-it'] });
  saveVersionSteps(done);
  const changed = read(text, name);
  expect(shareOf(changed, ownProgress)).toBe(share);
  expect(shareOf(changed, sourceOf(exportProgress('').progress))).toBe(share);
});

test('an incident with another cause is another lab', () => {
  const withCause = (cause: string): LabDocument =>
    read(`---\ntype: incident\nsetup: [${cause}]\n---\n${original}`);
  const done = withCause('rm a');
  useStorage({ [`quorate:progress:1:${done.words.id}`]: ['fix'] });
  saveVersionSteps(done);
  expect(shareOf(withCause('rm b'), ownProgress)).toBe(0);
});

test('steps stored as linked-version 1 count', () => {
  const stored = JSON.parse(readFileSync('tests/host/stored/linked-version-1.json', 'utf8'));
  useStorage(stored);
  expect(shareOf(read(original.replace('teh', 'the')), ownProgress)).toBe(0.5);
});
