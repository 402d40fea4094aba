/*
 * Compares two scenes, and states what happened between them as facts. The page's sentence reads
 * those, and the strips mark the turning points, which are the events with a label.
 *
 * This runs on every distinct scene, also in a replay, so a list whose identity is unchanged isn't
 * compared.
 */
import { isSame } from '../../../cluster/api/index.ts';
import { calendarTime, DAY } from '../../../cluster/kernel/index.ts';
import { RULE_NAMES } from '../../../rules/index.ts';
import { changeOf } from '../../account/edited-rules.ts';
import type { Scene } from '../../scene-shape.ts';
import type { ClusterEvent } from '../history-shape.ts';
import { RANK } from './change.ts';
import { controlPlaneChanges } from './control-plane-changes.ts';
import { CrashLoops } from './crash-loops.ts';
import { toEvent } from './event.ts';
import { hostChanges } from './host-changes.ts';
import { workloadChanges } from './workload-changes.ts';

/** The history keeps every event, so beyond this many at once, only turning points are reported. */
const EVENTS_MAX = 12;

/** Call the result with consecutive scenes. It returns the most important event first. */
export function followEvents(): (before: Scene, after: Scene) => ClusterEvent[] {
  const memory = { loops: new CrashLoops(), evicted: new Set<string>() };
  return (before, after) => {
    const events = [
      ...calendarChanges(before, after),
      ...programChanges(before, after),
      ...ruleChanges(before, after),
      ...hostChanges(before, after),
      ...controlPlaneChanges(before, after),
      ...(before.cluster && after.cluster
        ? workloadChanges(before.cluster, after.cluster, after.atUs, memory)
        : []),
    ].sort((a, b) => b.rank - a.rank);
    return events.filter(({ label }, index) => index < EVENTS_MAX || label);
  };
}

function calendarChanges(before: Scene, { atUs, skippedUs = 0 }: Scene): ClusterEvent[] {
  const days = (skippedUs - (before.skippedUs ?? 0)) / DAY;
  if (days <= 0) return [];
  const { day, month, year } = calendarTime(atUs + skippedUs);
  return [toEvent(RANK.cause, { kind: 'calendar', days, date: { year, month, day } })];
}

function programChanges(before: Scene, after: Scene): ClusterEvent[] {
  return (after.cluster?.programs ?? []).flatMap(({ name, status }) => {
    const earlier = before.cluster?.programs?.find((one) => one.name === name);
    if (earlier?.status === status) return [];
    return [toEvent(RANK.cause, { kind: 'program', name, status })];
  });
}

function ruleChanges(before: Scene, after: Scene): ClusterEvent[] {
  if (before.rules === after.rules) return [];
  return RULE_NAMES.flatMap((name) => {
    const earlier = before.rules?.find((edit) => edit.name === name);
    const now = after.rules?.find((edit) => edit.name === name);
    if (isSame(earlier, now)) return [];
    return [toEvent(RANK.cause, { kind: 'rule-edit', name, change: changeOf(now) })];
  });
}
