import { baseName } from '../../cluster/machine/index.ts';

/** If more lines than this differ, the whole file is rewritten. */
const EDITS_MAX = 6;

/**
 * Returns a command that restores a file's text and backs up the current version in /root. It uses
 * `sed` if only a few lines differ.
 */
export function restoreFileCommand(
  path: string,
  current: string | undefined,
  text: string,
): string {
  if (current === undefined) return overwriteCommand(path, text);
  const edits = findEdits(current.split('\n'), text.split('\n'));
  const keep = `cp ${path} /root/${baseName(path)}.edited; `;
  if (edits === undefined || edits.some((edit) => edit.includes("'")))
    return keep + overwriteCommand(path, text);
  return `${keep}sed -i ${edits.map((edit) => `-e '${edit}'`).join(' ')} ${path}`;
}

function overwriteCommand(path: string, text: string): string {
  return `cat > ${path} <<'END'\n${text.replace(/\n?$/, '\n')}END`;
}

/**
 * Returns `sed` commands for the lines that differ: `27c\text`, `28d`, `28a\text`. Returns
 * undefined if there are too many, or if text must be inserted before the first line.
 */
function findEdits(before: readonly string[], after: readonly string[]): string[] | undefined {
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) head++;
  let tail = 0;
  while (tail < shorter - head && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const old = before.slice(head, before.length - tail);
  const wanted = after.slice(head, after.length - tail);
  const count = Math.max(old.length, wanted.length);
  if (count > EDITS_MAX || (old.length === 0 && head === 0)) return undefined;
  return Array.from({ length: count }, (_, at) => {
    const line = head + at + 1;
    if (at >= wanted.length) return `${line}d`;
    const written = wanted[at]!.replaceAll('\\', '\\\\');
    if (at < old.length) return `${line}c\\${written}`;
    return `${head + old.length}a\\${written}`;
  });
}
