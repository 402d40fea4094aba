// What the page tells the reader about a saved lab.
import {
  INPUTS_KEPT,
  type RecordedInput,
  type ReplayReport,
} from '../../../../labs/host/protocol/protocol.ts';
import { formatClock } from '../../../ui/format-clock.ts';
import { codeSpan } from '../../../ui/code-span.ts';

export const recordNotes = {
  step: 'This lab starts at the step in the link. Your own lab is unchanged.',
  link: 'This lab came from a link or file. Changes are saved with it, not in your own lab.',
  unverified: 'This lab was saved by another version of the site, so details may differ.',
  unreadable: 'A new lab has opened, but it won’t be saved until you choose “Start over”.',
  otherTab:
    'This lab continued in another tab. Reload to catch up. Anything that you do here will then' +
    ' be under “Previous runs” in the clock menu.',
  storageFull: 'Browser storage is full or blocked. Your changes are saved once there’s room.',
};

const RESTORED = 'Your lab is restored, with new IDs from this version of the site.';

/** Long enough to recognize a command, short enough to leave the terminal in view. */
const NAME_MAX = 160;
const VALUE_MAX = 40;
const GUESSES_NAMED = 5;

export function shortenAction(name: string): string {
  return name.length > NAME_MAX ? `${name.slice(0, NAME_MAX - 80)}…${name.slice(-70)}` : name;
}

export function formatRecovery(action: string): string {
  return `The lab went back to just before ${shortenAction(action)}. What you did from then on is under “Previous runs” in the clock menu.`;
}

/** Returns '' while the record has room. */
export function formatOverflow(inputs: readonly RecordedInput[]): string {
  const last = inputs[INPUTS_KEPT - 1];
  if (last === undefined) return '';
  const limit = `${INPUTS_KEPT.toLocaleString('en')} saved inputs`;
  return (
    `This lab reached the limit of ${limit} at ${formatClock(last.atUs)}. Later commands, faults` +
    ' and API requests aren’t saved, so a reload or a link restores the lab only up to that time.'
  );
}

/** Returns '' if the replay matched the record. */
export function formatReplay(report: ReplayReport): string {
  const { divergence, guesses = 0, isUnmigrated, missingTarget, replacements } = report;
  if (missingTarget !== undefined) {
    return `This lab no longer has \`${missingTarget}\`, so its faults and files were skipped.`;
  }
  if (divergence !== undefined) {
    const { code, saved } = divergence;
    const now = code === undefined ? 'didn’t finish' : `exited with status ${code}`;
    return (
      `This lab replayed differently, starting with ${codeSpan(saved.line)} on ${saved.machine}.` +
      ` That command originally exited with status ${saved.code}; this time it ${now}.`
    );
  }
  const [first, ...others] = replacements;
  if (first === undefined) return isUnmigrated ? recordNotes.unverified : '';
  const [typed, used] = first.map((value) => codeSpan(shorten(value)));
  const more = others.length > 0 ? ` (${replacements.length} values changed in all)` : '';
  const guessed = replacements.slice(0, guesses).map(([value]) => codeSpan(value));
  const changed = `Its commands now use ${used} instead of ${typed}${more}.`;
  if (guesses === 0) return `${RESTORED} ${changed}`;
  return (
    `This lab was saved by a version of the site that generated different names. ${changed}` +
    ` The lab had to guess what you meant by ${listFew(guessed)}.`
  );
}

/** False for a note that needs no action from the reader. */
export function needsAttention(note: string): boolean {
  return note !== recordNotes.step && note !== recordNotes.link && !note.startsWith(RESTORED);
}

function shorten(value: string): string {
  return value.length > VALUE_MAX ? `${value.slice(0, VALUE_MAX)}…` : value;
}

function listFew(values: readonly string[]): string {
  const others = values.length - GUESSES_NAMED;
  return values.slice(0, GUESSES_NAMED).join(', ') + (others > 0 ? ` and ${others} more` : '');
}
