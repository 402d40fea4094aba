import type { CrashCause } from '../../labs/host/protocol.ts';

/** Why a lab is gone, and what a reader can do. */
export interface Failure {
  readonly what: string;
  readonly advice: string;
  /** For a report: what the program said. */
  readonly detail?: string;
}

const advice = 'Start it again to return to just before your last command.';

export const unresponsive: Failure = { what: 'The lab has not answered for ten seconds.', advice };

export function crashed(detail: string): Failure {
  return { what: 'The lab has stopped because of a bug in the simulator.', advice, detail };
}

export const otherVersion: Failure = {
  what: 'The page and the lab are of different versions.',
  advice: 'Reload the page: the site was updated while it was open.',
};

export const unloaded: Readonly<Record<CrashCause, Failure>> = {
  'no-network': {
    what: 'The network is gone: this site does not answer, so the lab could not be loaded.',
    advice: 'Check your connection, then start the lab again. Steps that you have done stay done.',
  },
  'other-version': otherVersion,
};
