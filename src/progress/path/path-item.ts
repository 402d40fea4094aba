/* One item of a path, and how far someone is with it. */
import { plural } from '../../ui/plural.ts';
import { withOtherVersions } from '../linked-versions.ts';
import type { LabOutline } from '../outline.ts';
import { CHECKED_OFF } from '../passed-steps.ts';
import type { ProgressSource } from '../progress-source.ts';
import { countSteps, describeResults, groupLabs, isComplete } from '../status.ts';
import type { SitePage } from './site-pages.ts';

/** The on-call check allows this long for each of its incidents. */
const INCIDENT_MINUTES = 15;

export interface PathItem extends SitePage {
  /** What it's checked off under: its path on this site, or its URL on another. */
  readonly key: string;
  readonly href: string;
  /** The item's own words give its time, so it isn't shown again. */
  readonly isTimeStated?: boolean;
  /** Set for a lab that travels in its link: see linked-versions.ts. */
  readonly version?: string;
}

export interface Remark {
  readonly text: string;
  readonly isDone: boolean;
}

export interface ItemStatus {
  readonly isDone: boolean;
  /** From 0 to 1. */
  readonly share: number;
  /** The first says how far it is. None until it's started. */
  readonly remarks: readonly Remark[];
}

/** True if the site can't tell when it's finished. */
export function isCheckedByHand({ incident, labs }: PathItem): boolean {
  return incident === undefined && labs === undefined;
}

export function minutesOf({ isIncident, minutes }: PathItem): number | undefined {
  return minutes ?? (isIncident && INCIDENT_MINUTES);
}

export function readStatus(item: PathItem, source: ProgressSource): ItemStatus {
  if (item.incident !== undefined) return statusOf(describeResults(source.results(item.incident)));
  if (item.labs === undefined) {
    return statusOf(source.steps(CHECKED_OFF).includes(item.key) ? 'Done' : '');
  }
  const { labs, version } = item;
  const counted = version ? withOtherVersions(source, labs[0]!, version) : source;
  const status = readLabStatus(labs, counted);
  return item.isIncident ? statusOf(status.isDone ? 'Resolved' : '') : status;
}

/** For an item that's either done or not started. */
function statusOf(text: string): ItemStatus {
  const isDone = text !== '';
  return { isDone, share: Number(isDone), remarks: isDone ? [{ text, isDone }] : [] };
}

function readLabStatus(labs: readonly LabOutline[], source: ProgressSource): ItemStatus {
  // As in the sidebar, only the chapter's first lab has to be completed.
  const steps = countSteps(groupLabs(labs)[0]!, 'guided', source);
  const turn = countSteps(labs, 'unguided', source);
  if (steps.done + turn.done === 0) return statusOf('');

  const added = steps.added ? `, ${plural(steps.added, 'new step')}` : '';
  const lines = [
    [steps, `Lab completed${added}`, `${steps.done} of ${steps.total} guided steps done`],
    [turn, 'Your turn: done', turn.added ? 'Your turn: new' : 'Your turn: to do'],
  ] as const;
  const remarks = lines
    .filter(([count]) => count.total > 0)
    .map(([count, done, open]) => ({
      text: isComplete(count) ? done : open,
      isDone: isComplete(count),
    }));
  const needed = steps.total > 0 ? steps : turn;
  return { isDone: isComplete(needed), share: needed.done / needed.total, remarks };
}

/** Such as `2 of 6 done, with about 45 minutes left`. */
export function describeProgress(items: readonly PathItem[], source: ProgressSource): string {
  const open = items
    .map((item) => ({ minutes: minutesOf(item), ...readStatus(item, source) }))
    .filter(({ isDone }) => !isDone);
  const count = `${items.length - open.length} of ${items.length} done`;
  const left = open.reduce((sum, { minutes = 0, share }) => sum + minutes * (1 - share), 0);
  if (left === 0) return count;

  const untimed = open.filter(({ minutes }) => minutes === undefined).length;
  const besides = untimed > 0 ? `, plus ${plural(untimed, 'item')} without a time` : '';
  return `${count}, with about ${formatMinutes(Math.ceil(left))} left${besides}`;
}

function formatMinutes(minutes: number): string {
  if (minutes <= 120) return plural(minutes, 'minute');
  return `${Math.round(minutes / 30) / 2} hours`;
}
