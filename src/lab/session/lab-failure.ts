import type { CrashCause, LabReply } from '../../../labs/host/protocol/protocol.ts';

type FailedSetup = NonNullable<Extract<LabReply, { type: 'crash' }>['setup']>;

/** Why a lab stopped, and what the reader can do about it. */
export interface Failure {
  readonly what: string;
  readonly advice: string;
  /** The underlying error message, for bug reports. */
  readonly detail?: string;
  /** The setup command of a Markdown lab that failed. */
  readonly setup?: FailedSetup & { readonly message: string };
}

const advice = 'Restart it to return to just before your last command.';

export const unresponsive: Failure = { what: 'The lab hasn’t responded for ten seconds.', advice };

export function crashed(detail: string): Failure {
  return { what: 'The lab stopped because of a bug in the simulator.', advice, detail };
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

export const versionMismatch: Failure = {
  what: 'The page and the lab are on different versions.',
  advice: 'Reload the page: the site was updated while it was open.',
};

export const loadFailures: Readonly<Record<CrashCause, Failure>> = {
  'no-network': {
    what: 'The lab couldn’t be loaded because this site is unreachable.',
    advice: 'Check your connection, then restart the lab.',
  },
  'other-version': versionMismatch,
};
