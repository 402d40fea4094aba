/* How far each host has got through the steps that are repeated for it. */
import type { Repeat } from '../repeats.ts';
import { BLOCK } from '../values/fill.ts';
import type { PageData } from './page-data.ts';
import {
  countDone,
  enter,
  findCurrentHost,
  listCovered,
  listHosts,
  listMembers,
  listTicked,
  setTick,
  UNNAMED,
  type Run,
  type Ticks,
} from './run.ts';

export function formatProgress(run: Run, repeat: Repeat, host: string): string {
  const name = host === UNNAMED ? 'No name' : host;
  const count = countDone(run, repeat, host);
  if (count === 0) return `${name}: not started`;
  if (count === repeat.steps.length) return `${name}: done`;
  return `${name}: ${count} of ${repeat.steps.length} steps`;
}

/** The other hosts that were left partway, or whose name is unknown. */
export function listUnfinished(page: PageData, run: Run, repeat: Repeat): string[] {
  const current = findCurrentHost(page, run, repeat);
  return listTicked(run, repeat)
    .filter((host) => host !== current)
    .filter((host) => host === UNNAMED || countDone(run, repeat, host) < repeat.steps.length);
}

/** The hosts that had these steps for another version, and that nothing rules out for this one. */
export function listEarlierHosts(page: PageData, run: Run, repeat: Repeat): string[] {
  const hosts = Object.values(run.otherVersions ?? {}).flatMap((ticks) =>
    listTicked(ticks, repeat),
  );
  const isAccepted = (host: string): boolean =>
    findCurrentHost(page, enter(run, repeat.key, host), repeat) === host;
  return [...new Set(hosts)].filter((host) => host !== UNNAMED && isAccepted(host));
}

export function findDrain(page: PageData, repeat: Repeat): string | undefined {
  return findStepThatRuns(page, repeat, 'kubectl drain');
}

/** The hosts that were drained among these steps, and not uncordoned, for any version. */
export function listCordoned(page: PageData, run: Run, repeat: Repeat): string[] {
  const drain = findDrain(page, repeat);
  const uncordon = findStepThatRuns(page, repeat, 'kubectl uncordon');
  if (drain === undefined || uncordon === undefined) return [];
  const listAt = (ticks: Ticks, step: string): string[] => listTicked(ticks, { steps: [step] });
  const hosts = [run, ...Object.values(run.otherVersions ?? {})].flatMap((ticks) =>
    listAt(ticks, drain).filter((host) => !listAt(ticks, uncordon).includes(host)),
  );
  const uncordoned = listAt(run, uncordon);
  return [...new Set(hosts)].filter((host) => host !== UNNAMED && !uncordoned.includes(host));
}

function findStepThatRuns(page: PageData, { steps }: Repeat, command: string): string | undefined {
  const runsIt = (text: string): boolean =>
    [...text.matchAll(BLOCK)].some(([block]) => block.includes(command));
  return page.sections.find(({ anchor, text }) => steps.includes(anchor) && runsIt(text))?.anchor;
}

export function tickAll(page: PageData, run: Run, { steps }: Repeat): Run {
  return steps.reduce((now, step) => setTick(page, now, step, true) ?? now, run);
}

/** Whether the ticks of `host` could be the current host's, entered under a misspelled name. */
export function mayBeTypo(page: PageData, run: Run, repeat: Repeat, host: string): boolean {
  const current = findCurrentHost(page, run, repeat);
  if (!current || listTicked(run, repeat).includes(current)) return false;
  if (host === UNNAMED) return true;
  if (serialOf(host) !== serialOf(current)) return false;
  const earlier = listCovered(page, repeat).flatMap((other) => listTicked(run, other));
  // A drain fails on a misspelled name, so one that worked shows that the node exists.
  const drain = findDrain(page, repeat);
  const drained = drain === undefined ? [] : listTicked(run, { steps: [drain] });
  return ![...listMembers(run), ...earlier, ...drained].includes(host);
}

/** What usually tells hosts apart: their digits, and any letter on its own, such as a zone's. */
function serialOf(host: string): string {
  return [...host.matchAll(/\d|(?<![a-z])[a-z](?![a-z])/g)].join('');
}

/** Whether every host that's known to need a step has had it. */
export function isDoneEverywhere(page: PageData, run: Run, repeat: Repeat, step: string): boolean {
  const ticked = listTicked(run, { steps: [step] });
  return ticked.length > 0 && listHosts(page, run, repeat).every((host) => ticked.includes(host));
}

/** Why it may be too early for these steps on a host, judging by the earlier parts. */
export function findDoubt(
  page: PageData,
  run: Run,
  repeat: Repeat,
  host: string,
): string | undefined {
  const begun = listCovered(page, repeat).filter((other) => listTicked(run, other).length > 0);
  if (begun.length === 0) return undefined;
  if (begun.every((other) => countDone(run, other, host) === 0)) {
    return `${host} has no checkmarks in the earlier parts. Check that it belongs in this one.`;
  }
  const [doubt] = begun.flatMap((other) =>
    listTicked(run, other)
      .filter((name) => name !== UNNAMED && countDone(run, other, name) < other.steps.length)
      .map((name) => `${name} hasn’t finished “${other.heading}”.`),
  );
  return doubt;
}

export function clearTicks(run: Run, { steps }: Repeat, host: string): Run {
  const doneOn = run.doneOn.filter((tick) => tick.host !== host || !steps.includes(tick.step));
  return { ...run, doneOn };
}

/** @param to a host that has no ticks among these steps */
export function moveTicks(run: Run, { steps }: Repeat, from: string, to: string): Run {
  const doneOn = run.doneOn.map(({ host, step }) => ({
    host: host === from && steps.includes(step) ? to : host,
    step,
  }));
  return { ...run, doneOn };
}
