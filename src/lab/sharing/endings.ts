/* The points at which a shared copy can end, to leave out everything from there on. */
import { findCredentials } from '../../../labs/host/protocol/find-credentials.ts';
import type { RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import { formatClock } from '../../ui/format-clock.ts';
import { listActions } from '../session/records/record-actions.ts';
import { listOwnTexts } from './own-texts.ts';

/** Enough to recognize a command. */
const NAME_CHARACTERS_MAX = 70;

export interface Ending {
  /** How many inputs the copy keeps. */
  readonly before: number;
  readonly atUs: number;
  /** The first thing that's left out. */
  readonly name: string;
}

/** @param erasedAt the inputs at which erased text starts that's still in the copy */
export function listEndings(
  inputs: readonly RecordedInput[],
  erasedAt: readonly number[],
): Ending[] {
  const names = new Map(erasedAt.map((at) => [at, 'text that you erased']));
  // Lines that were pasted together share an input, which is named after the first.
  for (const { index, name } of listActions(inputs).toReversed()) {
    names.set(index, name.replaceAll('`', ''));
  }
  return [...names]
    .toSorted(([a], [b]) => a - b)
    .map(([before, name]) => {
      const { atUs } = inputs[before]!;
      const short =
        name.length > NAME_CHARACTERS_MAX ? `${name.slice(0, NAME_CHARACTERS_MAX)}…` : name;
      return { before, atUs, name: `${short} (${formatClock(atUs)})` };
    });
}

/** The index of the last ending before any likely credential, or undefined if there's none. */
export function findEndingBeforeCredentials(
  inputs: readonly RecordedInput[],
  endings: readonly Ending[],
  courseLines: ReadonlySet<string>,
): number | undefined {
  const hasCredentials = (count: number): boolean =>
    listOwnTexts(inputs.slice(0, count), courseLines).some(
      ({ text }) => findCredentials(text).length > 0,
    );
  if (!hasCredentials(inputs.length)) return undefined;

  let clean = -1;
  let suspect = endings.length;
  while (suspect - clean > 1) {
    const middle = Math.floor((clean + suspect) / 2);
    if (hasCredentials(endings[middle]!.before)) suspect = middle;
    else clean = middle;
  }
  return clean < 0 ? undefined : clean;
}
