/*
 * Stores the reader's current attempt and the help used in each attempt. This is separate from the
 * lab's record, so that a rewind doesn't undo a hint. Stored format: incident-attempts 1.
 */
import { isAttemptCode, makeAttemptCode } from '../../labs/host/protocol/attempt.ts';
import { HINT_COUNT } from '../../labs/host/protocol/incident-result.ts';
import { readStoredJson, writeStoredJson } from '../storage/stored.ts';
import { readResults } from '../progress/incident-results.ts';

const PREFIX = 'quorate:incident-attempts:1:';

export interface HelpUsed {
  /** How many of the written hints are shown. */
  readonly hints: number;
  readonly isDiagramLive: boolean;
  readonly isSolutionShown: boolean;
  /** The check refused a fix, and said what to do instead. */
  readonly wasRefused?: true;
}

interface Attempts {
  readonly current: unknown;
  readonly help: Readonly<Record<string, unknown>>;
}

function readAttempts(incident: string): Attempts {
  const { current, help } = Object(readStoredJson(PREFIX + incident));
  return { current, help: Object(help) };
}

export function readHelp(incident: string, attempt: string): HelpUsed {
  const stored = readAttempts(incident).help[attempt];
  const { hints, isDiagramLive, isSolutionShown, wasRefused } = Object(stored);
  return {
    hints: Number.isInteger(hints) ? Math.max(0, Math.min(HINT_COUNT, hints)) : 0,
    isDiagramLive: isDiagramLive === true,
    isSolutionShown: isSolutionShown === true,
    ...(wasRefused === true && { wasRefused }),
  };
}

export function mergeHelp(known: HelpUsed, more: Partial<HelpUsed>): HelpUsed {
  return {
    hints: Math.min(HINT_COUNT, Math.max(known.hints, more.hints ?? 0)),
    isDiagramLive: known.isDiagramLive || more.isDiagramLive === true,
    isSolutionShown: known.isSolutionShown || more.isSolutionShown === true,
    ...((known.wasRefused || more.wasRefused) && { wasRefused: true }),
  };
}

/**
 * Merges `more` with the stored help, which another tab may have changed, and returns the result.
 */
export function addHelp(incident: string, attempt: string, more: HelpUsed): HelpUsed {
  const attempts = readAttempts(incident);
  const help = mergeHelp(readHelp(incident, attempt), more);
  writeStoredJson(PREFIX + incident, { ...attempts, help: { ...attempts.help, [attempt]: help } });
  return help;
}

/** The number of hints in a result. The live diagram counts as one, and so do refusals. */
export function countHints({ hints, isDiagramLive, wasRefused }: HelpUsed): number {
  return Math.min(HINT_COUNT, hints + Number(isDiagramLive) + (wasRefused ? 1 : 0));
}

export function setCurrentAttempt(incident: string, attempt: string): void {
  writeStoredJson(PREFIX + incident, { ...readAttempts(incident), current: attempt });
}

/** The attempt that the reader last opened, unless they've resolved it. */
export function findOpenAttempt(incident: string, causeCount: number): string | undefined {
  const { current } = readAttempts(incident);
  if (typeof current !== 'string' || !isAttemptCode(current, causeCount)) return undefined;
  return readResults(incident).some(({ attempt }) => attempt === current) ? undefined : current;
}

/** Prefers a cause that the reader hasn't resolved. */
export function makeAttempt(incident: string, causeCount: number, random = Math.random): string {
  const resolved = readResults(incident).map(({ cause }) => cause);
  return makeAttemptCode(causeCount, random, resolved);
}
