import type { Change } from './compare-lines.ts';

/** One of the two files being compared. Its lines include their newlines. */
export interface DiffFile {
  readonly lines: readonly string[];
  /** The file name and modification time, separated by a tab, for the unified diff header. */
  readonly label: string;
}

/** Splits text into lines, keeping the newlines. The last line may not have one. */
export function splitLines(text: string): readonly string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
}

function show(mark: string, lines: readonly string[]): string {
  return lines
    .map((line) => {
      return mark + (line.endsWith('\n') ? line : `${line}\n\\ No newline at end of file\n`);
    })
    .join('');
}

/** diff's default format: a command such as `2c2`, followed by the changed lines. */
export function formatNormal(old: DiffFile, next: DiffFile, changes: readonly Change[]): string {
  const range = (start: number, end: number): string => {
    if (end === start) return String(start);
    return end === start + 1 ? String(end) : `${start + 1},${end}`;
  };
  return changes
    .map(({ newEnd, newStart, oldEnd, oldStart }) => {
      const [removed, added] = [
        old.lines.slice(oldStart, oldEnd),
        next.lines.slice(newStart, newEnd),
      ];
      const verb = removed.length === 0 ? 'a' : added.length === 0 ? 'd' : 'c';
      const between = verb === 'c' ? '---\n' : '';
      const head = `${range(oldStart, oldEnd)}${verb}${range(newStart, newEnd)}\n`;
      return head + show('< ', removed) + between + show('> ', added);
    })
    .join('');
}

/** The `diff -u` format, with `context` unchanged lines around each change. */
export function formatUnified(
  old: DiffFile,
  next: DiffFile,
  changes: readonly Change[],
  context: number,
): string {
  const groups: Change[][] = [];
  for (const change of changes) {
    const last = groups.at(-1)?.at(-1);
    if (last && change.oldStart - last.oldEnd <= 2 * context) groups.at(-1)!.push(change);
    else groups.push([change]);
  }
  const hunks = groups.map((group) => formatHunk(old.lines, next.lines, group, context));
  return `--- ${old.label}\n+++ ${next.label}\n${hunks.join('')}`;
}

function formatHunk(
  old: readonly string[],
  next: readonly string[],
  changes: readonly Change[],
  context: number,
): string {
  const [first, last] = [changes[0]!, changes.at(-1)!];
  const before = Math.min(context, first.oldStart);
  const after = Math.min(context, old.length - last.oldEnd);
  const range = (start: number, end: number): string => {
    const count = end - start;
    return `${count === 0 ? start : start + 1}${count === 1 ? '' : `,${count}`}`;
  };
  const oldRange = range(first.oldStart - before, last.oldEnd + after);
  const newRange = range(first.newStart - before, last.newEnd + after);
  let text = `@@ -${oldRange} +${newRange} @@\n`;
  let at = first.oldStart - before;
  for (const { newEnd, newStart, oldEnd, oldStart } of changes) {
    text += show(' ', old.slice(at, oldStart));
    text += show('-', old.slice(oldStart, oldEnd)) + show('+', next.slice(newStart, newEnd));
    at = oldEnd;
  }
  return text + show(' ', old.slice(at, last.oldEnd + after));
}
