import type { CrashCause, LabReply } from '../../../labs/host/protocol/protocol.ts';
import { causeTexts } from '../../ui/loading/cause-texts.ts';

type FailedSetup = NonNullable<Extract<LabReply, { type: 'crash' }>['setup']>;

/** Why a lab stopped, and what the reader can do about it. */
export interface Failure {
  readonly what: string;
  readonly advice: string;
  /** Set if a download failed, which none of the reader's input caused. */
  readonly cause?: CrashCause;
  /** Whether a restart would fail in the same way. */
  readonly needsReload?: boolean;
  /** Whether the reader's inputs may have caused it, so that a replay may end in the same way. */
  readonly mayRecur?: boolean;
  /** The underlying error message, for bug reports. */
  readonly detail?: string;
  /** The setup command of a Markdown lab that failed. */
  readonly setup?: FailedSetup & { readonly message: string };
}

const stopped = { advice: 'Restart it to carry on.', mayRecur: true };

export const unresponsive: Failure = {
  what: 'The lab hasn’t responded for ten seconds.',
  ...stopped,
};

export function crashed(detail: string): Failure {
  return { what: 'The lab stopped because of a bug in the simulator.', ...stopped, detail };
}

/** A command in a Markdown lab's `setup` failed, which is a mistake in the file. */
export function setupFailed(message: string, { line, output }: FailedSetup): Failure {
  const what = `Line ${line} of this lab’s file has a problem.`;
  const setup = { line, message, output };
  return {
    what,
    setup,
    advice: message.replaceAll('`', ''),
    ...(output.trim() && { detail: output }),
  };
}

function unloaded(cause: CrashCause): Failure {
  const needsReload = cause === 'other-version' || cause === 'sign-in';
  return { what: 'The lab couldn’t be loaded.', advice: causeTexts[cause], cause, needsReload };
}

export const versionMismatch: Failure = {
  ...unloaded('other-version'),
  what: 'The page and the lab are on different versions.',
};

export const loadFailures: Readonly<Record<CrashCause, Failure>> = {
  'no-network': unloaded('no-network'),
  'server-error': unloaded('server-error'),
  'other-version': unloaded('other-version'),
  'sign-in': unloaded('sign-in'),
  blocked: unloaded('blocked'),
};

/** A browser may remember a failed import for as long as the page is open. */
export function screenUnloaded(cause: CrashCause): Failure {
  return { ...unloaded(cause), what: 'The terminal couldn’t be loaded.', needsReload: true };
}
