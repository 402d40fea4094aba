/* What an operator has entered and ticked on a page, and what follows from it. */
import type { Repeat } from '../repeats.ts';
import { fields, readEntries, type Entries, type Values } from '../values/fields.ts';
import type { Surroundings } from '../values/name-hosts.ts';
import { quote, splitMembers } from '../values/parse.ts';
import type { PageData } from './page-data.ts';

export interface Run extends Ticks {
  /** As they were typed, even if they're wrong. A key is a variable, or a repeat's `key`. */
  readonly texts: Values;
  /** The latest valid `VERSION`, which the ticks belong to. */
  readonly version?: string;
  readonly otherVersions?: Readonly<Record<string, Ticks>>;
}

export interface Ticks {
  /** The anchors of the ticked steps, apart from the repeated ones. */
  readonly done: readonly string[];
  readonly doneOn: readonly HostTick[];
}

export interface HostTick {
  readonly host: string;
  readonly step: string;
}

export const EMPTY_RUN: Run = { texts: {}, done: [], doneOn: [] };

/** The host of ticks that were stored without one. */
export const UNNAMED = '';

export function findRepeat({ repeats }: PageData, anchor: string): Repeat | undefined {
  return repeats.find(({ sections }) => sections.includes(anchor));
}

export function hasOwnName({ key, variable }: Repeat): boolean {
  return key !== variable;
}

/** The values for the blocks of one section. */
export function entriesAt(page: PageData, run: Run, anchor: string): Entries {
  const repeat = findRepeat(page, anchor);
  if (repeat === undefined) return readEntries(run.texts);
  const { key, variable } = repeat;
  const entries = readEntries({ ...run.texts, [variable]: run.texts[key] ?? '' });
  const { [variable]: host, ...values } = entries.values;
  const error = host && checkHost(page, run, repeat, host);
  return error ? { values, errors: { ...entries.errors, [variable]: error } } : entries;
}

function checkHost(page: PageData, run: Run, repeat: Repeat, host: string): string | undefined {
  const members = repeat.covers.includes('PEERS') ? listMembers(run) : [];
  if (members.length > 0 && !members.includes(host)) {
    return `${quote(host)} isn’t one of your members: ${members.join(', ')}.`;
  }
  if (listTicked(run, repeat).includes(host)) return undefined;
  // A name that's only typed yields to an earlier part, so that just one of the two is refused.
  const earlier = page.repeats.slice(0, page.repeats.indexOf(repeat));
  const owner = page.repeats
    .filter(({ key }) => repeat.excludes.includes(key))
    .find(
      (other) =>
        listTicked(run, other).includes(host) ||
        (earlier.includes(other) && run.texts[other.key]?.trim() === host),
    );
  return (
    owner &&
    `${host} is already listed under “${owner.heading}”. If that’s a mistake, clear its checkmarks and name there.`
  );
}

export function listMembers({ texts }: Run): string[] {
  return splitMembers(readEntries(texts).values['PEERS']).map(({ name }) => name);
}

export function surroundingsOf(page: PageData, run: Run): Surroundings {
  const absent = page.repeats
    .filter((repeat) => !hasOwnName(repeat))
    .flatMap((repeat) => listTicked(run, repeat));
  return { isStacked: page.isStacked, victim: page.victim, absent };
}

/** The host whose ticks a repeat shows. */
export function findCurrentHost(page: PageData, run: Run, repeat: Repeat): string | undefined {
  const ticked = listTicked(run, repeat);
  if (!run.texts[repeat.key] && ticked.length === 1 && ticked[0] === UNNAMED) return UNNAMED;
  return entriesAt(page, run, repeat.steps[0]!).values[repeat.variable];
}

/** The hosts that have a tick among these steps. */
export function listTicked({ doneOn }: Ticks, { steps }: Pick<Repeat, 'steps'>): string[] {
  return [...new Set(doneOn.filter(({ step }) => steps.includes(step)).map(({ host }) => host))];
}

export function countDone({ doneOn }: Run, { steps }: Repeat, host: string): number {
  return doneOn.filter((tick) => tick.host === host && steps.includes(tick.step)).length;
}

/** The earlier parts whose hosts need a repeat's steps too. */
export function listCovered({ repeats }: PageData, { covers }: Repeat): Repeat[] {
  return repeats.filter(({ key }) => covers.includes(key));
}

/** Every host that's known to need a repeat's steps. */
export function listHosts(page: PageData, run: Run, repeat: Repeat): string[] {
  const listNamed = (one: Repeat): (string | undefined)[] => [
    ...listTicked(run, one),
    findCurrentHost(page, run, one),
  ];
  const hosts = [
    ...(repeat.covers.includes('PEERS') ? listMembers(run) : []),
    ...listCovered(page, repeat)
      .flatMap(listNamed)
      .filter((host) => host !== UNNAMED),
    ...listNamed(repeat),
  ];
  return [...new Set(hosts)].filter((host) => host !== undefined);
}

export function isTicked(page: PageData, run: Run, step: string): boolean {
  const repeat = findRepeat(page, step);
  if (repeat === undefined) return run.done.includes(step);
  const host = findCurrentHost(page, run, repeat);
  return run.doneOn.some((tick) => tick.step === step && tick.host === host);
}

/** Returns undefined for a repeated step whose host has no name yet. */
export function setTick(page: PageData, run: Run, step: string, isDone: boolean): Run | undefined {
  const repeat = findRepeat(page, step);
  if (repeat === undefined) {
    const others = run.done.filter((done) => done !== step);
    return { ...run, done: isDone ? [...others, step] : others };
  }
  const host = findCurrentHost(page, run, repeat);
  if (host === undefined) return undefined;
  const others = run.doneOn.filter((tick) => tick.step !== step || tick.host !== host);
  return { ...run, doneOn: isDone ? [...others, { host, step }] : others };
}

export function enter(run: Run, key: string, text: string): Run {
  const others = Object.entries(run.texts).filter(([name]) => fields[name]?.confirms !== key);
  const entered = { ...run, texts: { ...Object.fromEntries(others), [key]: text } };
  return key === 'VERSION' ? switchVersion(entered, run.version ?? versionOf(run)) : entered;
}

function versionOf({ texts }: Run): string | undefined {
  return readEntries(texts).values['VERSION'];
}

/** Each version has its own ticks, because one upgrade often follows another. */
function switchVersion(run: Run, earlier: string | undefined): Run {
  const version = versionOf(run) ?? earlier;
  if (version === undefined) return run;
  const { [version]: kept, ...others } = run.otherVersions ?? {};
  const { done, doneOn } = run;
  const hasBegun = kept !== undefined || doneOn.length > 0;
  if (earlier === undefined || earlier === version || !hasBegun) return { ...run, version };

  const otherVersions = { ...others, [earlier]: { done, doneOn } };
  // The last upgrade ended on its last nodes, which the next one doesn't start with.
  const texts = Object.fromEntries(Object.entries(run.texts).filter(([key]) => key in fields));
  return { texts, done: [], doneOn: [], ...kept, version, otherVersions };
}

export function isFinished(page: PageData, run: Run): boolean {
  const isComplete = (repeat: Repeat): boolean => {
    const hosts = listHosts(page, run, repeat);
    const isDone = (host: string): boolean => countDone(run, repeat, host) === repeat.steps.length;
    return hosts.length > 0 && hosts.every(isDone);
  };
  const once = page.steps.filter((step) => findRepeat(page, step) === undefined);
  return once.every((step) => run.done.includes(step)) && page.repeats.every(isComplete);
}
