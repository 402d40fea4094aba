/* A reader's run through an on-call check, and its clock. Stored format: on-call 1. */
import { announceProgress } from '../passed-steps.ts';
import { writeText } from '../../storage/stored.ts';
import { isCount, keyOf, readValue, writeValue, type StoredFormat } from './stored-format.ts';
import { formatCheck, INCIDENT_COUNT, type Assignment } from './check-link.ts';

export const LIMIT_MINUTES = 45;
export const LIMIT_MS = LIMIT_MINUTES * 60_000;
/** The latest date that JavaScript can format. */
const DATE_MAX_MS = 8.64e15;
const NAME = 'runs';

export interface Command {
  /** The simulated time, which identifies the command when a reload replays it. */
  readonly atUs: number;
  /** The time on the check's clock. */
  readonly elapsedMs: number;
  readonly host: string;
  readonly text: string;
  readonly exitCode: number;
  /** Set if the reader rewound past it, or started over. */
  readonly isUndone?: true | undefined;
}

export interface Outcome extends Assignment {
  /** Known once the reader has opened the incident. */
  readonly cause?: string;
  /** Times on the check's clock. */
  readonly openedAtMs?: number;
  readonly fixedAtMs?: number;
  readonly failedChecks: number;
  /** Simulated seconds of downtime that the reader caused. */
  readonly downtime: { readonly customers: number; readonly api: number };
  readonly commands: readonly Command[];
  /** Whether every customer request was failing when the reader left the cluster. */
  readonly isLeftDown?: boolean;
  /** Set if the reader had resolved the same cause before. */
  readonly wasSeen?: true;
  /** Set if the reader opened this attempt outside the check, and got help there. */
  readonly hadHelp?: true;
  /** Set if the check refused a fix, and said what to do instead. */
  readonly wasRefused?: true;
}

export interface Run {
  readonly startedMs: number;
  /** The time used when the device's clock last read `clockMs`. */
  readonly elapsedMs: number;
  readonly clockMs: number;
  readonly isEnded: boolean;
  readonly name: string;
  readonly outcomes: readonly Outcome[];
}

const isText = (value: unknown): boolean => typeof value === 'string';

function isCommand(value: unknown): boolean {
  const { atUs, elapsedMs, exitCode, host, text } = Object(value);
  return [atUs, elapsedMs, exitCode].every(Number.isFinite) && [host, text].every(isText);
}

function isOutcome(value: unknown): boolean {
  const {
    id,
    title,
    attempt,
    cause = '',
    openedAtMs = 0,
    fixedAtMs = 0,
    failedChecks,
    downtime,
    commands,
  } = Object(value);
  return (
    [id, title, attempt, cause].every(isText) &&
    [openedAtMs, fixedAtMs, failedChecks, downtime?.customers, downtime?.api].every(isCount) &&
    Array.isArray(commands) &&
    commands.every(isCommand)
  );
}

export function isRun(value: unknown): value is Run {
  const { startedMs, elapsedMs, clockMs, isEnded, name, outcomes } = Object(value);
  return (
    [startedMs, elapsedMs, clockMs].every((ms) => isCount(ms) && ms < DATE_MAX_MS) &&
    typeof isEnded === 'boolean' &&
    isText(name) &&
    Array.isArray(outcomes) &&
    outcomes.length === INCIDENT_COUNT &&
    outcomes.every(isOutcome)
  );
}

export const onCallFormat: StoredFormat<readonly Run[]> = {
  id: 'on-call:1',
  isValid: (value): value is Run[] => Array.isArray(value) && value.every(isRun),
  merge(local, imported) {
    const all = new Map(local.map((run) => [run.startedMs, run]));
    for (const run of imported)
      all.set(run.startedMs, mergeRun(all.get(run.startedMs) ?? run, run));
    return [...all.values()];
  },
};

/** For a run that was exported halfway, and went on in either browser. */
function mergeRun(local: Run, imported: Run): Run {
  const [first] = [local, imported].toSorted(
    (a, b) => countFixed(b) - countFixed(a) || b.elapsedMs - a.elapsedMs,
  );
  const outcomes = local.outcomes.map((ours, at) => {
    const theirs = imported.outcomes[at]!;
    const lead = +isFixed(theirs) - +isFixed(ours) || theirs.commands.length - ours.commands.length;
    return lead > 0 ? theirs : ours;
  });
  return { ...first!, name: local.name || imported.name, outcomes };
}

export const isFixed = ({ fixedAtMs }: Outcome): boolean => fixedAtMs !== undefined;
export const countFixed = ({ outcomes }: Run): number => outcomes.filter(isFixed).length;
export const checkOf = ({ outcomes }: Run): string => formatCheck(outcomes);

/** The clock runs while the page is closed. */
function advance(run: Run, nowMs: number): Run {
  if (run.isEnded) return run;
  const elapsedMs = Math.min(LIMIT_MS, run.elapsedMs + Math.max(0, nowMs - run.clockMs));
  const isEnded = elapsedMs === LIMIT_MS || run.outcomes.every(isFixed);
  return { ...run, elapsedMs, clockMs: nowMs, isEnded };
}

export function readRuns(nowMs: number): Run[] {
  return (readValue(onCallFormat, NAME) ?? []).map((run) => advance(run, nowMs));
}

export function readRun(check: string, nowMs: number): Run | undefined {
  return readRuns(nowMs).find((run) => checkOf(run) === check);
}

/** Returns false if the browser can't store it. The run wouldn't get past this page then. */
export function startRun(assignments: readonly Assignment[], nowMs: number): boolean {
  if (readRun(formatCheck(assignments), nowMs)) return true;
  const untouched = { failedChecks: 0, downtime: { customers: 0, api: 0 }, commands: [] };
  const outcomes = assignments.map((assignment) => ({ ...assignment, ...untouched }));
  const run = {
    startedMs: nowMs,
    elapsedMs: 0,
    clockMs: nowMs,
    isEnded: false,
    name: '',
    outcomes,
  };
  const isStored = writeText(keyOf(onCallFormat, NAME), JSON.stringify([...readRuns(nowMs), run]));
  announceProgress();
  return isStored;
}

export function changeRun({ startedMs }: Run, change: Partial<Run>, nowMs: number): void {
  const runs = readRuns(nowMs).map((run) =>
    run.startedMs === startedMs ? advance({ ...run, ...change }, nowMs) : run,
  );
  writeValue(onCallFormat, NAME, runs);
}

const SAVE_EVERY_MS = 30_000;

/** Stores the time used, so that setting the device's clock back doesn't return it. */
export function maybeSaveClock(nowMs: number): void {
  const isStale = (run: Run): boolean =>
    !run.isEnded && (Math.abs(nowMs - run.clockMs) >= SAVE_EVERY_MS || advance(run, nowMs).isEnded);
  if (readValue(onCallFormat, NAME)?.some(isStale)) writeValue(onCallFormat, NAME, readRuns(nowMs));
}

export function formatClock(ms: number): string {
  const seconds = Math.round(ms / 1_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

export const formatTime = (ms: number): string => `${formatClock(ms).replace(/:0?/, ' min ')} s`;

/** How long a fix took, for both the debrief and the result. */
export function formatFix({ fixedAtMs, openedAtMs = 0 }: Outcome): string | undefined {
  if (fixedAtMs === undefined) return undefined;
  return `Fixed ${formatTime(fixedAtMs - openedAtMs)} after opening the ticket`;
}

export function formatDay(ms: number): string {
  return new Date(ms).toLocaleDateString('en-GB', { dateStyle: 'long' });
}
