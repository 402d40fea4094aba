/*
 * What `quorate link` and `--labs` need to know about Markdown labs, and the decoder for
 * `--settings`. The package's command can't import TypeScript or other packages, so
 * scripts/release/pack.mjs bundles this file as packed/reader.mjs.
 */
import { parse } from 'node:path';
import { LabFileError } from '../../markdown/index.ts';
import { readDocument } from '../markdown/read-document.ts';
import type { LabDocument } from '../protocol/lab-file.ts';
import { formatError, readLabBytes } from './read-markdown.ts';

export { legacyHookDecode } from '#encoding';
export { CHAT_LENGTH_MAX, URL_LENGTH_MAX } from '../protocol/compressed-text.ts';
export { locateCredentials } from '../protocol/find-credentials.ts';
export { encodeLabFile } from '../protocol/lab-file-link.ts';
export * from '../protocol/page-links.ts';
export { explainWrongLink, findLine } from '../markdown/check-links.ts';
export { isMarkdownPath } from './read-markdown.ts';

/**
 * Returns an error message if the file can't be read or has a mistake.
 *
 * @param sitePages If given, a path's links are checked against them.
 */
export function readLab(path: string, sitePages?: readonly string[]): LabDocument | string {
  try {
    const reply = readDocument({
      name: parse(path).name,
      bytes: readLabBytes(path),
      ...(sitePages && { sitePages }),
    });
    if ('lab' in reply) return reply.lab;
    const { line, message, others = [] } = reply.mistake;
    const rest = others.map((other) => new LabFileError(other.line, other.message));
    return formatError(path, new LabFileError(line, message, '', rest));
  } catch (error) {
    return formatError(path, error);
  }
}
