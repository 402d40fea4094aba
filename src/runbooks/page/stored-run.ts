/* An operator's values and ticks, in the tab's session storage. The format is runbook-run 2. */
import { listTabKeys, readTabText, writeTabText } from '../../storage/tab-storage.ts';
import { fields, type Values } from '../values/fields.ts';
import type { PageData } from './page-data.ts';
import { EMPTY_RUN, findCurrentHost, findRepeat, isFinished, UNNAMED } from './run.ts';
import type { Run, Ticks } from './run.ts';

/** How the operator came to the page. `history` is by the Back or Forward button. */
export type Arrival = 'history' | 'link' | 'reload';

/**
 * A command that was pasted into the wrong field mustn't be stored either. A token or a key counts
 * only as a word of its own, because a hostname or a path may contain the same pattern.
 */
const CREDENTIAL =
  /(?:^|[^\w./-])(?:[a-z\d]{6}\.[a-z\d]{16}|[\da-f]{64})(?![\w=-]|\.\w)|PRIVATE KEY/;

const PREFIX = 'quorate:runbook-run:';

const keyOf = (slug: string, format: 1 | 2): string => `${PREFIX}${format}:${slug}`;

export function readRun(page: PageData): Run {
  const { slug } = page;
  return assignTicks(page, parseRun(readTabText(keyOf(slug, 2)) ?? readTabText(keyOf(slug, 1))));
}

/** The texts of every runbook in this tab. */
export function listStoredTexts(): Values[] {
  return listKeys().map((key) => parseRun(readTabText(key)).texts);
}

/**
 * What's left of a run when the operator returns to its page. The node that a part is at lasts
 * through a detour, but whatever a step destroys lasts only through a reload.
 */
export function resumeRun(page: PageData, run: Run, arrival: Arrival): Run {
  if (arrival === 'reload') return run;
  if (arrival === 'link' && isFinished(page, run)) {
    return { ...EMPTY_RUN, texts: filterTexts(run.texts, isForTab) };
  }
  const isKept = (key: string): boolean =>
    isForTab(key) || (arrival === 'history' && key.includes('@'));
  return { ...run, texts: filterTexts(run.texts, isKept) };
}

/** @returns false if the browser refuses */
export function writeRun(page: PageData, run: Run): boolean {
  // Once every step is ticked, a reload begins another run.
  const texts = filterTexts(run.texts, isFinished(page, run) ? isForTab : () => true);
  const { done, doneOn } = withoutCredentials(run);
  const others = Object.entries(run.otherVersions ?? {}).map(([version, ticks]) => [
    version,
    withoutCredentials(ticks),
  ]);
  const otherVersions = run.otherVersions && Object.fromEntries(others);
  const stored = { texts, done, doneOn, version: run.version, otherVersions };
  const isEmpty = done.length + doneOn.length + others.length + Object.keys(texts).length === 0;
  const json = isEmpty ? undefined : JSON.stringify(stored);
  return writeTabText(keyOf(page.slug, 2), json) && writeTabText(keyOf(page.slug, 1), undefined);
}

/** Removes the run of every runbook. Returns a function that puts them back. */
export function removeRuns(): () => void {
  const removed = new Map(listKeys().map((key) => [key, readTabText(key)]));
  for (const key of removed.keys()) writeTabText(key, undefined);
  return () => removed.forEach((text, key) => writeTabText(key, text));
}

export function hasCredential(text: string): boolean {
  return CREDENTIAL.test(text);
}

function withoutCredentials({ done, doneOn }: Ticks): Ticks {
  return { done, doneOn: doneOn.filter(({ host }) => !hasCredential(host)) };
}

function listKeys(): string[] {
  return listTabKeys().filter((key) => key.startsWith(PREFIX));
}

function parseRun(json = ''): Run {
  try {
    const { done, doneOn = [], texts, ...versions } = JSON.parse(json) as Partial<Run>;
    return {
      ...versions,
      texts: filterTexts(texts!, () => true),
      done: [...done!],
      doneOn: doneOn.filter(({ host }) => typeof host === 'string'),
    };
  } catch {
    return EMPTY_RUN;
  }
}

/**
 * Format 1 has every tick in `done`. Those of repeated steps go to the host in their field. It had
 * one name for all of an upgrade's parts, and can't say for which, so those ticks stay unnamed.
 */
function assignTicks(page: PageData, run: Run): Run {
  const assigned = run.done.flatMap((step) => {
    const repeat = findRepeat(page, step);
    return repeat ? [{ host: findCurrentHost(page, run, repeat) ?? UNNAMED, step }] : [];
  });
  const done = run.done.filter((step) => findRepeat(page, step) === undefined);
  return { ...run, done, doneOn: [...run.doneOn, ...assigned] };
}

function lifetimeOf(key: string): string | undefined {
  return fields[key.split('@')[0]!]?.lifetime;
}

function isForTab(key: string): boolean {
  return lifetimeOf(key) === 'tab';
}

/** It never lets a secret through. */
function filterTexts(texts: Values, isKept: (key: string) => boolean): Values {
  const entries = Object.entries(texts)
    .filter(([key]) => (lifetimeOf(key) ?? 'secret') !== 'secret' && isKept(key))
    .filter(([, text]) => typeof text === 'string' && text !== '' && !hasCredential(text));
  return Object.fromEntries(entries);
}
