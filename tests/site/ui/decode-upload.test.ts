import { expect, it } from 'vitest';
import { decodeUpload } from '../../../src/ui/decode-upload.ts';

const text = 'kind: Pod\nnote: café\n';
const utf16 = (source: string): Buffer => Buffer.from(source, 'utf16le');

it.each([
  ['UTF-8', Buffer.from(text), /^$/],
  ['a byte order mark', Buffer.from(`\ufeff${text}`), /byte order mark/],
  ['CRLF', Buffer.from(text.replaceAll('\n', '\r\n')), /line endings/],
  ['PowerShell output', utf16(`\ufeff${text.replaceAll('\n', '\r\n')}`), /UTF-16.*line endings/],
  ['big-endian UTF-16', utf16(`\ufeff${text}`).swap16(), /UTF-16/],
])('reads %s and reports what it changed', (_, bytes, changes) => {
  const decoded = decodeUpload(bytes);
  expect(decoded).toMatchObject({ text });
  expect(typeof decoded === 'object' && decoded.changes.join()).toMatch(changes);
});

it.each(['', '\ufeff'])('keeps a replacement character that the file really has', (mark) => {
  expect(decodeUpload(Buffer.from(`${mark}a\ufffdb`))).toMatchObject({ text: 'a\ufffdb' });
});

it('refuses binary files and legacy encodings', () => {
  expect(decodeUpload(Buffer.from('89504e470d0a1a0a0000000d', 'hex'))).toBe('binary');
  expect(decodeUpload(utf16(text))).toBe('binary');
  expect(decodeUpload(Buffer.alloc(8))).toBe('binary');
  expect(decodeUpload(Buffer.from(text, 'latin1'))).toBe('unknown-encoding');
});
