import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { formatProgressFile, readProgressFile } from '../../../src/progress/file/progress-file.ts';
import { result } from './samples.ts';

const sample = readFileSync('tests/host/stored/progress-file-1.json', 'utf8');
const read = (content: string | Buffer): ReturnType<typeof readProgressFile> =>
  readProgressFile(new Blob([typeof content === 'string' ? content : new Uint8Array(content)]));
const changed = (fields: object): string => JSON.stringify({ ...JSON.parse(sample), ...fields });

const progress = {
  labs: { quorum: ['leader', 'write'], 'team/silent-worker': ['silent'] },
  pages: {
    '/quorum/': {
      answers: {
        'choice-how-many': ['Three', 'Two'],
        'choice-guess': ["It doesn’t “stop”, it's fine."],
      },
      pending: ['choice-guess'],
      revealed: ['choice-skipped'],
    },
  },
  incidents: { 'node-not-ready': [result] },
};

test('a file in format 1 opens', async () => {
  expect(await read(sample)).toEqual(progress);
});

test('an exported file is ASCII and reads back', async () => {
  const text = formatProgressFile(progress, '2027-01-01');
  expect(text).toMatch(/^[\n -~]+$/);
  expect(await read(text)).toEqual(progress);
});

test.each([
  ['a byte order mark', `\ufeff${sample}`],
  ['CRLF', sample.replaceAll('\n', '\r\n')],
  ['UTF-16', Buffer.from(`\ufeff${sample}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(`\ufeff${sample}`, 'utf16le').swap16()],
  [
    'other key order',
    changed({ labs: Object.fromEntries(Object.entries(progress.labs).toReversed()) }),
  ],
  ['unknown fields', changed({ incidents: { 'node-not-ready': [{ ...result, extra: 1 }] }, a: 1 })],
])('a progress file with %s is read like any other', async (_, content) => {
  expect(await read(content)).toEqual(progress);
});

test.each([
  ['empty', ' \n'],
  ['smart', sample.replace(/"([^"]*)"/g, '“$1”')],
  ['non-breaking', sample.replaceAll('  ', '\u00a0 ')],
  ['isn’t valid JSON', sample.replace('"leader",', '"leader"')],
  ['checksum', sample.replace('leader', 'leadex')],
  ['checksum', sample.replace("it's", 'it’s')],
  ['newer version of the course (format 2', changed({ format: 2, labs: 'anything' })],
  ['“format” is missing or invalid', changed({ format: '1' })],
  ['“pages” is missing', changed({ pages: [] })],
  ['“quorum” in “labs” is invalid', changed({ labs: { quorum: [1] } })],
  ['“a:b” in “labs” is invalid', changed({ labs: { 'a:b': [] } })],
  ['“x” in “pages” is invalid', changed({ pages: { x: progress.pages['/quorum/'] } })],
  ['“/x/” in “pages” is invalid', changed({ pages: { '/x/': { answers: { a: [] } } } })],
  ['“x” in “incidents” is invalid', changed({ incidents: { x: [{ ...result, hints: -1 }] } })],
  ['isn’t a Quorate progress file', '{"name":"shop"}'],
  ['isn’t a Quorate progress file', 'null'],
  ['isn’t a Quorate progress file', 'kind: Pod'],
  ['then “Open a file”', 'https://learn.example/quorum/#lab=eNq\n'],
  ['binary', Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 0])],
  ['JSON in UTF-8', Buffer.from(sample, 'utf16le')],
  ['UTF-8', Buffer.from(sample.replace('leader', 'é'), 'latin1')],
])('a bad file is refused with its cause: %s', async (cause, content) => {
  await expect(read(content)).rejects.toThrow(cause);
});

test('a file cut off anywhere before its last brace is reported as truncated', async () => {
  const lengths = Array.from({ length: sample.lastIndexOf('}') }, (_, at) => at + 1);
  await Promise.all(
    lengths.map((length) => expect(read(sample.slice(0, length))).rejects.toThrow('truncated')),
  );
});

test('a file over 1 MB is refused without being read', async () => {
  expect(await read(sample.padEnd(1_000_000))).toEqual(progress);
  const file = new Blob([sample.padEnd(1_000_001)]);
  const reading = vi.spyOn(file, 'arrayBuffer');
  await expect(readProgressFile(file)).rejects.toThrow('at most 1 MB');
  expect(reading).not.toHaveBeenCalled();
});
