/* How far each host has got through the steps that are repeated for it. */
import type { Repeat } from '../repeats.ts';
import type { PageData } from './page-data.ts';
import { countDone, findCurrentHost, listMembers, listTicked, setTick, UNNAMED } from './run.ts';
import type { Run } from './run.ts';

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

export function tickAll(page: PageData, run: Run, { steps }: Repeat): Run {
  return steps.reduce((now, step) => setTick(page, now, step, true) ?? now, run);
}

/** Whether the ticks of `host` could be the current host's, entered under a misspelled name. */
export function mayBeTypo(page: PageData, run: Run, repeat: Repeat, host: string): boolean {
  const current = findCurrentHost(page, run, repeat);
  if (!current || listTicked(run, repeat).includes(current)) return false;
  const covered = page.repeats.filter(({ key }) => repeat.covers.includes(key));
  const known = [...listMembers(run), ...covered.flatMap((other) => listTicked(run, other))];
  return host === UNNAMED || !known.includes(host);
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
