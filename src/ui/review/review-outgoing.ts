/*
 * Every link, embed code and export that can hold the reader's own input goes through here. No
 * pattern finds every credential, so the reader sees all of their input, whatever is in it.
 *
 * Saving or copying the one thing that's on the screen, such as an open file, needs no review.
 */
import { loading } from '../loading/report.ts';

const PREVIEW = 'The preview of what you share';
/** It's out of date once the reader tries again. */
let failureNotice: Promise<() => void> | undefined;

/** A file, some commands or any other text that the reader supplied. */
export interface OwnText {
  /** Says where it's from, with `code` in backticks. */
  readonly title: string;
  readonly text: string;
  /** Starts folded, because it may give a puzzle away. */
  readonly isSpoiler?: boolean;
}

export interface Outgoing {
  /** What would hold the texts, such as "link" or "embed code". */
  readonly what: string;
  /** The label of the button that sends it, such as "Copy the link". */
  readonly action: string;
  readonly texts: readonly OwnText[];
  /** Shown above the texts. */
  readonly note?: string | undefined;
  /** Set while it's being prepared. The reader can agree only to what this resolves to. */
  readonly ready?: Promise<Outgoing>;
  readonly endings?: Endings | undefined;
  /** Says which version the reader agreed to, if there are several. */
  readonly onAgree?: () => void;
}

/** The points at which a history can be cut short. */
export interface Endings {
  /** The first thing that each leaves out, oldest first. */
  readonly names: readonly string[];
  /** Undefined if nothing is left out. */
  readonly chosen: number | undefined;
  readonly beforeCredentials: number | undefined;
  readonly choose: (ending: number | undefined) => Promise<Outgoing>;
}

/** One text for all of the commands, or none if there aren't any. */
export function asOwnCommands(title: string, commands: readonly { text: string }[]): OwnText[] {
  if (commands.length === 0) return [];
  return [{ title, text: commands.map(({ text }) => text).join('\n') }];
}

/**
 * Resolves to true if there's nothing of the reader's in it, or they've seen it and agree.
 *
 * It resolves within their click, which the clipboard needs. So prepare what goes out first, and
 * send it without waiting for anything else.
 */
export async function reviewOutgoing(outgoing: Outgoing): Promise<boolean> {
  if (outgoing.texts.length === 0 && outgoing.ready === undefined) {
    outgoing.onAgree?.();
    return true;
  }
  void failureNotice?.then((close) => close());
  const dialog = await import('./ReviewDialog.tsx')
    .finally(loading()?.expect(PREVIEW))
    .catch((error: unknown) => void (failureNotice = loading()?.report(PREVIEW, error)));
  return dialog !== undefined && dialog.showReview(outgoing);
}
