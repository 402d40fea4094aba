import { DAY_US } from '../../../labs/host/protocol/calendar.ts';
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import { formatLabDate } from '../session/lab-date.ts';
import { CHANGE_RANK, type Change } from './change.ts';
import { controlPlaneChanges } from './control-plane-changes.ts';
import type { CrashLoops } from './crash-loops.ts';
import { hostChanges } from './host-changes.ts';
import { workloadChanges } from './workload-changes.ts';
import { plural } from '../../ui/plural.ts';

/** Describes what happened between two scenes, most important first. Updates `loops`. */
export function narrate(before: Scene, after: Scene, loops: CrashLoops): Change[] {
  return [
    ...calendarChanges(before, after),
    ...programChanges(before, after),
    ...hostChanges(before, after),
    ...controlPlaneChanges(before, after),
    ...(before.cluster && after.cluster
      ? workloadChanges(before.cluster, after.cluster, after.atUs, loops)
      : []),
  ].sort((a, b) => b.rank - a.rank);
}

function calendarChanges(before: Scene, { atUs, skippedUs = 0 }: Scene): Change[] {
  const days = (skippedUs - (before.skippedUs ?? 0)) / DAY_US;
  if (days <= 0) return [];
  const text = `The calendar jumped ${plural(days, 'day')}, to ${formatLabDate(atUs, skippedUs)}.`;
  return [{ subject: 'calendar', rank: CHANGE_RANK.cause, text }];
}

function programChanges(before: Scene, after: Scene): Change[] {
  return (after.cluster?.programs ?? []).flatMap(({ name, status }) => {
    const earlier = before.cluster?.programs?.find((one) => one.name === name);
    if (earlier?.status === status) return [];
    const text = `Your ${name} is ${status}.`;
    return [{ subject: `program/${name}`, rank: CHANGE_RANK.cause, text }];
  });
}
