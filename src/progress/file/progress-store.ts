/*
 * Exports and imports the progress in the browser's storage. The rest of the site treats an
 * unreadable value as absent, but this module skips it instead, so that an import never overwrites
 * it.
 */
import { RESULTS_PREFIX, type IncidentResult } from '../incident-results.ts';
import { isVersionName } from '../linked-versions.ts';
import { CHECKED_OFF, EDITION_PREFIX, STEPS_PREFIX } from '../passed-steps.ts';
import { readReopened, readRunTicks, REOPENED_PREFIX } from '../ticks.ts';
import { unsavedValues } from '../../storage/stored.ts';
import { listKeysOrThrow, readTextOrThrow, writeAllOrThrow } from '../../storage/strict.ts';
import { formatOfKey, isPracticeKey, PRACTICE_PREFIX } from '../practice/stored-formats.ts';
import { mergePage, union } from './merge-page.ts';
import type { ChapterOutline } from '../outline.ts';
import {
  isAnswers,
  isEdition,
  isName,
  isPagePath,
  isResults,
  isStrings,
  ProgressError,
  type PageProgress,
  type Progress,
} from '../progress-data.ts';
import { withKnownFields } from './progress-file.ts';

const PAGE_PREFIXES = {
  answers: 'quorate:answers:1:',
  pending: 'quorate:pending-predictions:1:',
  revealed: 'quorate:revealed-predictions:1:',
} as const;
const PAGE_FIELDS = ['answers', 'pending', 'revealed'] as const;
const PROGRESS_KEY =
  /^quorate:(progress|lab-edition|incidents|answers|\w+-predictions):(\d+):(.*)$/s;

export interface ExportResult {
  readonly progress: Progress;
  /** Labs, pages and incidents whose stored value is damaged or in a newer format. */
  readonly skipped: readonly string[];
}

export interface ImportResult {
  readonly steps: number;
  /** A path's pages that were checked off by hand, if any. */
  readonly checkedOff?: number;
  /** Questions and predictions that were added or changed. */
  readonly answers: number;
  readonly results: number;
  /** Review, checkpoint, drill and on-call records that were added or changed, if any. */
  readonly practice?: number;
  /** As in `ExportResult`. Their stored values are left as they were. */
  readonly skipped: readonly string[];
}

/** `base` is the site's base path without a trailing slash. */
export function exportProgress(base: string): ExportResult {
  const labs = new Map<string, readonly string[]>();
  const pages = new Map<string, PageProgress>();
  const incidents = new Map<string, readonly IncidentResult[]>();
  const editions = new Map<string, number>();
  const skipped = new Set<string>();
  for (const key of listKeysToExport()) {
    const [, kind, format, name] = PROGRESS_KEY.exec(key) ?? [];
    if (name === undefined) continue;
    const add = <T>(to: Map<string, T>, id: string, value: T | undefined): void => {
      if (format === '1' && isName(id) && value !== undefined) to.set(id, value);
      else skipped.add(id);
    };
    if (kind === 'progress') add(labs, name, read(key, isStrings, []));
    else if (kind === 'lab-edition') add(editions, name, read(key, isEdition, 1));
    else if (kind === 'incidents') {
      add(incidents, name, read(key, isResults, [])?.map(withKnownFields));
    } else {
      // Pages outside the base path belong to another site on the same origin.
      const page = `${name.slice(base.length)}/`;
      if (name.startsWith(base) && isPagePath(page)) add(pages, page, readPage(name));
    }
  }
  const practice = exportPractice(skipped);
  const progress = {
    labs: Object.fromEntries(labs),
    pages: Object.fromEntries(pages),
    incidents: Object.fromEntries(incidents),
    ...(editions.size > 0 && { editions: Object.fromEntries(editions) }),
    ...(practice.size > 0 && { practice: Object.fromEntries(practice) }),
  };
  return { progress, skipped: [...skipped] };
}

function exportPractice(skipped: Set<string>): Map<string, unknown> {
  const practice = new Map<string, unknown>();
  for (const key of listKeysToExport()) {
    const name = key.slice(PRACTICE_PREFIX.length);
    if (!key.startsWith(PRACTICE_PREFIX) || !isPracticeKey(name)) continue;
    const format = formatOfKey(name);
    const value = format && read(key, format.isValid, undefined);
    if (value === undefined) skipped.add(name);
    else practice.set(name, value);
  }
  return practice;
}

/** Merges `progress` into the storage. If it throws a ProgressError, nothing has changed. */
export function importProgress(
  progress: Progress,
  base: string,
  chapters: readonly ChapterOutline[],
): ImportResult {
  const changes = new Map<string, unknown>();
  const added = { steps: 0, answers: 0, results: 0, skipped: [] as string[] };
  let checkedOff = 0;
  const extend = <T>(name: string, key: string, local: T[] | undefined, more: T[]): number => {
    if (local === undefined) added.skipped.push(name);
    if (local === undefined || more.length === 0) return 0;
    changes.set(key, [...local, ...more]);
    return more.length;
  };
  for (const [lab, steps] of Object.entries(progress.labs)) {
    const local = read(STEPS_PREFIX + lab, isStrings, []);
    const more = listNew(local, steps, (id) => id);
    const extended = extend(lab, STEPS_PREFIX + lab, local, more);
    if (lab === CHECKED_OFF) checkedOff = extended;
    else if (!isVersionName(lab)) added.steps += extended;
    const reopened = readReopened(lab);
    if (local && (reopened.length > 0 || readRunTicks(lab))) {
      const stillOpen = reopened.filter((id) => !steps.includes(id));
      added.steps += reopened.length - stillOpen.length;
      changes.set(REOPENED_PREFIX + lab, stillOpen);
    }
    const edition = local && steps.length > 0 ? mergeEdition(lab, local, progress) : undefined;
    if (edition !== undefined) changes.set(EDITION_PREFIX + lab, edition);
  }
  for (const [incident, results] of Object.entries(progress.incidents)) {
    const local = read(RESULTS_PREFIX + incident, isResults, []);
    const more = listNew(local, results, ({ attempt }) => attempt);
    added.results += extend(incident, RESULTS_PREFIX + incident, local, more);
  }
  for (const [page, imported] of Object.entries(progress.pages)) {
    const path = base + page.slice(0, -1);
    const local = readPage(path);
    if (local === undefined) {
      added.skipped.push(page);
      continue;
    }
    const questions = chapters.find((chapter) => chapter.page === page)?.questions ?? [];
    const merged = mergePage(local, imported, questions);
    added.answers += countChanged(local, merged);
    for (const field of PAGE_FIELDS) {
      if (!isSame(local[field], merged[field]))
        changes.set(PAGE_PREFIXES[field] + path, merged[field]);
    }
  }
  const practice = mergePractice(progress, added.skipped);
  useStorage(() => writeAllOrThrow(new Map([...changes, ...practice])));
  // The time of an answer isn't a result of its own.
  const count = [...practice.values()].filter((value) => typeof value === 'object').length;
  return { ...added, ...(checkedOff > 0 && { checkedOff }), ...(count > 0 && { practice: count }) };
}

/** Returns the values that change, by storage key. */
function mergePractice({ practice = {} }: Progress, skipped: string[]): Map<string, unknown> {
  const changes = new Map<string, unknown>();
  for (const [name, imported] of Object.entries(practice)) {
    const format = formatOfKey(name)!;
    const local = read(PRACTICE_PREFIX + name, format.isValid, null);
    if (local === undefined) {
      skipped.push(name);
      continue;
    }
    const merged = local === null ? imported : format.merge(local, imported);
    if (!isSame(local, merged)) changes.set(PRACTICE_PREFIX + name, merged);
  }
  return changes;
}

/**
 * Picks the earlier of the local and imported editions, so that a lab finished in either stays
 * finished. Returns undefined if nothing changes.
 */
function mergeEdition(
  lab: string,
  localSteps: readonly string[],
  { editions = {} }: Progress,
): number | undefined {
  const local = read(EDITION_PREFIX + lab, isEdition, 1);
  if (local === undefined) return undefined;
  const imported = Object.hasOwn(editions, lab) ? editions[lab]! : 1;
  const merged = localSteps.length === 0 ? imported : Math.min(local, imported);
  return merged === local ? undefined : merged;
}

function listNew<T>(local: readonly T[] = [], items: readonly T[], idOf: (item: T) => string): T[] {
  const known = new Set(local.map(idOf));
  return items.filter((item) => !known.has(idOf(item)) && known.add(idOf(item)));
}

function countChanged(before: PageProgress, after: PageProgress): number {
  const answered = Object.keys(after.answers).filter(
    (name) => !isSame(before.answers[name], after.answers[name]),
  );
  const shown = listNew(after.pending, before.pending, String);
  return union(answered, [...shown, ...listNew(before.revealed, after.revealed, String)]).length;
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

function readPage(path: string): PageProgress | undefined {
  const answers = read(PAGE_PREFIXES.answers + path, isAnswers, {});
  const pending = read(PAGE_PREFIXES.pending + path, isStrings, []);
  const revealed = read(PAGE_PREFIXES.revealed + path, isStrings, []);
  return answers && pending && revealed && { answers, pending, revealed };
}

/** Returns `empty` if nothing is stored, and undefined if the stored value isn't valid. */
function read<T>(key: string, isValid: (value: unknown) => value is T, empty: T): T | undefined {
  const text = unsavedValues.has(key)
    ? unsavedValues.get(key)
    : readStorage(() => readTextOrThrow(key));
  if (text === undefined) return empty;
  try {
    const value: unknown = JSON.parse(text);
    return isValid(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Fails if the storage is blocked, because the export would look complete. */
function listKeysToExport(): string[] {
  return union(readStorage(listKeysOrThrow) ?? [], [...unsavedValues.keys()]).toSorted();
}

/**
 * Reads the storage. If it's blocked but there are unsaved values in memory, the error is ignored
 * so that those can still be exported.
 */
function readStorage<T>(action: () => T): T | undefined {
  try {
    return useStorage(action);
  } catch (error) {
    if (unsavedValues.size === 0) throw error;
    return undefined;
  }
}

function useStorage<T>(action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw new ProgressError(
      Object(error).name === 'QuotaExceededError'
        ? 'This browser’s storage for the site is full. Import the file in another browser, or ' +
            'export your progress, clear the site’s data (saved labs too) and import both files.'
        : 'This browser blocks storage for the site. Allow site data and try again.',
    );
  }
}
