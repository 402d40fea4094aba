import { readFileSync } from 'node:fs';
import { LabFileError, readLabFile, type MarkdownLab } from '../../labs/markdown/index.ts';

export const examples = [
  ...['checkout-down', 'lost-quorum', 'plain-runbook'].map(
    (name) => `tests/markdown/examples/${name}.md`,
  ),
  ...['lab', 'incident'].map((name) => `command/templates/${name}.md`),
];

export function readPath(path: string): MarkdownLab {
  return readLabFile(readFileSync(path), 'untitled');
}

export function read(...lines: string[]): MarkdownLab {
  return readLabFile(Buffer.from(lines.join('\n')), 'untitled');
}

export function fence(info: string, ...lines: string[]): string {
  return ['```' + info, ...lines, '```'].join('\n');
}

export function frontmatter(...lines: string[]): string {
  return ['---', ...lines, '---'].join('\n');
}

/** Formats a mistake as `LINE: message`, followed by any output. Rethrows other errors. */
export function describeError(error: unknown): string {
  if (!(error instanceof LabFileError)) throw error;
  return `${error.line}: ${error.message}\n${error.output}`.trim();
}
