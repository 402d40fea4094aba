import { existsSync, readFileSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { inspect } from 'node:util';

export interface Position {
  readonly file: string;
  readonly line: number;
}

/** A problem found before the program starts. */
export class SourceError extends Error {
  readonly position: Position | undefined;

  constructor(message: string, position?: Position) {
    super(message);
    this.position = position;
  }
}

const LOOKALIKES: readonly (readonly [RegExp, string])[] = [
  [/[‘’“”]/, 'This line has a curly quote. Use \' or " instead.'],
  [/[–—−]/, 'This line has a typographic dash. Use - instead.'],
];

/**
 * Formats an error with the file names and line numbers of the reader's source. Columns are left
 * out, because stripping types shifts them. `copies` maps each source file to the JavaScript file
 * that ran in its place.
 */
export function formatError(error: unknown, copies: ReadonlyMap<string, string>): string {
  if (error instanceof SourceError) {
    const { message, position } = error;
    if (position === undefined) return `${message}\n`;
    const hint = LOOKALIKES.find(([pattern]) => pattern.test(readLine(position)))?.[1];
    return `${formatExcerpt(position)}${message}\n${hint ? `${hint}\n` : ''}`;
  }
  if (!(error instanceof Error)) return `Uncaught ${inspect(error)}\n`;
  const stack = (error.stack ?? '').split('\n').flatMap((text) => parsePosition(text, copies));
  // The mistake is rarely in `kube.ts`, so show the reader's line that called it.
  const culprit = stack.find(({ file }) => basename(file) !== 'kube.ts') ?? stack[0];
  let message = `${error.name}: ${error.message}`;
  if (error.cause instanceof Error && !message.includes(error.cause.message)) {
    message += `: ${error.cause.message}`;
  }
  for (const [file, copy] of copies) {
    message = message.replaceAll(pathToFileURL(copy).href, copy).replaceAll(copy, nameOf(file));
  }
  const frames = stack.map(({ file, line }) => `    at ${nameOf(file)}:${line}\n`);
  return `${culprit ? formatExcerpt(culprit) : ''}${message}\n${frames.join('')}`;
}

function parsePosition(text: string, copies: ReadonlyMap<string, string>): Position[] {
  for (const [file, copy] of copies) {
    for (const name of [file, copy].flatMap((path) => [pathToFileURL(path).href, path])) {
      const line = parseInt(text.split(`${name}:`)[1] ?? '', 10);
      if (line > 0) return [{ file, line }];
    }
  }
  return [];
}

function formatExcerpt(position: Position): string {
  return `${nameOf(position.file)}:${position.line}\n${readLine(position)}\n\n`;
}

function readLine({ file, line }: Position): string {
  return existsSync(file) ? (readFileSync(file, 'utf8').split(/\r?\n/)[line - 1] ?? '') : '';
}

function nameOf(file: string): string {
  return relative('.', file);
}
