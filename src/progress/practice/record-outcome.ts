import type { Setbacks, TimelineEntry } from '../../../labs/host/protocol/incident.ts';
import { changeRun, isFixed, readRun, type Command, type Outcome } from './on-call-run.ts';

export const COMMANDS_MAX = 200;
const COMMAND_CHARACTERS_MAX = 500;

/** The state of an incident's lab. */
export interface Observation {
  readonly cause: string;
  readonly isResolved: boolean;
  readonly wasSeen: boolean;
  readonly hadHelp: boolean;
  readonly wasRefused?: boolean;
  readonly isDown: boolean;
  readonly setbacks: Setbacks;
  readonly timeline: readonly TimelineEntry[];
  /**
   * This tab's previous timeline. A command that's in neither was typed in another tab. Undefined
   * after a load, which restores every command that wasn't undone.
   */
  readonly previous: readonly TimelineEntry[] | undefined;
}

/** Does nothing after the fix or the end of the check. A rewind takes nothing off the record. */
export function recordOutcome(check: string, id: string, seen: Observation, nowMs: number): void {
  const run = readRun(check, nowMs);
  const known = run?.outcomes.find((outcome) => outcome.id === id);
  if (run === undefined || known === undefined || run.isEnded || isFixed(known)) return;
  const { downtimeSeconds, failedChecks } = seen.setbacks;
  const outcome: Outcome = {
    ...known,
    cause: seen.cause,
    openedAtMs: known.openedAtMs ?? run.elapsedMs,
    isLeftDown: seen.isDown,
    failedChecks: Math.max(known.failedChecks, failedChecks),
    downtime: {
      customers: Math.max(known.downtime.customers, downtimeSeconds.customers),
      api: Math.max(known.downtime.api, downtimeSeconds.api),
    },
    commands: mergeCommands(known.commands, seen, run.elapsedMs),
    ...(seen.wasSeen && { wasSeen: true }),
    ...(seen.hadHelp && { hadHelp: true }),
    ...(seen.wasRefused && { wasRefused: true }),
    ...(seen.isResolved && { fixedAtMs: run.elapsedMs }),
  };
  if (JSON.stringify(outcome) === JSON.stringify(known)) return;
  changeRun(run, { outcomes: run.outcomes.map((one) => (one === known ? outcome : one)) }, nowMs);
}

function commandsOf(timeline: readonly TimelineEntry[], elapsedMs: number): Command[] {
  return timeline
    .filter(({ kind }) => kind === 'command')
    .map(({ atUs, endUs = atUs, exitCode = 0, host = '', text }) => ({
      // Stored checks know a command by the time that it ended.
      atUs: endUs,
      elapsedMs,
      host,
      text:
        text.length > COMMAND_CHARACTERS_MAX ? `${text.slice(0, COMMAND_CHARACTERS_MAX)}…` : text,
      exitCode,
    }));
}

function mergeCommands(known: readonly Command[], seen: Observation, elapsedMs: number): Command[] {
  const current = commandsOf(seen.timeline, elapsedMs);
  const previous = seen.previous ? commandsOf(seen.previous, elapsedMs) : known;
  const isIn = (list: readonly Command[], { atUs, text }: Command): boolean =>
    list.some((one) => one.atUs === atUs && one.text === text);
  const earlier = known.map((one) => ({
    ...one,
    isUndone: isIn(current, one) ? undefined : isIn(previous, one) || one.isUndone,
  }));
  return [...earlier, ...current.filter((one) => !isIn(known, one))].slice(0, COMMANDS_MAX);
}
