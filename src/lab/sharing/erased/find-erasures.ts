/*
 * Proposes the text in a record that the reader erased. It's quick, so a lab without any is shared
 * at once. Whether the text had an effect is for replays to say: see labs/host/scrub/.
 */
import type { WriteFileInput } from '../../../../labs/host/protocol/files.ts';
import type { RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import { maskFile, type Erasure } from '../../../../labs/host/protocol/scrub.ts';
import { findDiscardedEdits } from './discarded-edits.ts';
import { listKeys } from './keys.ts';
import { LineFollower } from './line-follower.ts';

/** In the order of the record. */
export function findErasures(inputs: readonly RecordedInput[]): Erasure[] {
  const ranLines = listRanLines(inputs);
  const typed = listKeys(inputs).flatMap((keys) => {
    const follower = new LineFollower(ranLines);
    for (const key of keys) follower.press(key);
    return [...follower.finish(), ...findDiscardedEdits(keys)];
  });
  const erasures = [...typed, ...findReplacedFiles(inputs)];
  return erasures.toSorted((a, b) => a.masks[0]!.at - b.masks[0]!.at);
}

function listRanLines(inputs: readonly RecordedInput[]): string[] {
  return inputs.flatMap(({ results = [] }) => results.map(({ line }) => line));
}

function findReplacedFiles(inputs: readonly RecordedInput[]): Erasure[] {
  return inputs.flatMap(({ input }, at): Erasure[] => {
    if (input.type !== 'write-file') return [];
    const text = maskFile(input.text);
    if (text === input.text) return [];
    const isSavedOver = inputs
      .slice(at + 1)
      .some(
        ({ input: later }) =>
          later.type === 'write-file' &&
          later.machine === input.machine &&
          later.path === input.path,
      );
    if (!isSavedOver && !listRanLines(inputs.slice(at)).some((line) => mayReplace(line, input))) {
      return [];
    }
    // Components read their configuration by themselves.
    const isDoubtful = !isSavedOver || input.path.startsWith('/etc/');
    return [{ masks: [{ at, offset: 0, length: text.length, text }], isDoubtful }];
  });
}

/** Whether a command line seems to remove the file, or to write over it. */
function mayReplace(line: string, { path }: WriteFileInput): boolean {
  const names = path.split('/');
  const isFile = (word: string): boolean => word.split('/').at(-1) === names.at(-1);
  return line.split(/[;&|\n]/).some((command) => {
    const words: string[] = command.replaceAll(/['"]/g, '').match(/>+|[^\s>]+/g) ?? [];
    if (words.some((word, at) => words[at - 1] === '>' && isFile(word))) return true;
    if (words.includes('cp') || words.includes('mv')) return isFile(words.at(-1)!);
    if (words.includes('tee') || words.includes('truncate')) return words.some(isFile);
    if (!words.includes('rm')) return false;
    const isCovered = (word: string): boolean =>
      word.includes('*') || names.includes(word.split('/').findLast(Boolean) ?? '/');
    return words.some(isCovered);
  });
}
