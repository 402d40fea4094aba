/*
 * A pod stays on its node, so a bad placement may be left over from an earlier version of the
 * reader's scheduler or an earlier state of the cluster. The checks blame the reader's code only if
 * neither the code nor the cluster has changed since the pod was bound.
 */
import { parseTimestamp, type Pod } from '../../cluster/api/index.ts';
import { wallSecondsOf } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { findStarts, ran } from '../kit/checks/programs.ts';
import { listNodes, type Finding } from './placement.ts';

const CHANGE_NODES = /kubectl (cordon|uncordon|drain|taint) /;
const CHANGE_PODS = /kubectl (apply|create|delete|replace|run|scale) /;
const START = /node .*\.ts\b/;

/** Formats the message for a wrong placement. `retry` is the command that recreates the pods. */
export function explain(view: LabView, finding: Finding, retry: string): string {
  const { advice, problem } = finding;
  const change = findChange(view, finding);
  return change === undefined
    ? [problem, advice, `Fix your code, then run \`${retry}\`.`].filter(Boolean).join(' ')
    : `${problem} That’s left over from before ${change}. To test your code, run \`${retry}\`.`;
}

/** True if the reader saved `scheduler.ts`, and so restarted it, after the first pod was bound. */
export function wasEditedSince(view: LabView, pods: readonly Pod[]): boolean {
  const savedAt = view.modifiedAt?.('workstation', '/root/scheduler.ts') ?? 0;
  return Math.floor(savedAt) > firstBindingOf(pods);
}

/** True if the reader started a scheduler between the first binding of `pods` and the last. */
export function wasRestartedDuring(view: LabView, pods: readonly Pod[]): boolean {
  const [first, last] = [firstBindingOf(pods), Math.max(...pods.map(bindingTimeOf))];
  return findStarts(view, START).some(({ startedUs }) => {
    const seconds = Math.floor(wallSecondsOf({ ...view.scene, atUs: startedUs }));
    return seconds > first && seconds <= last;
  });
}

function firstBindingOf(pods: readonly Pod[]): number {
  return Math.min(...pods.filter(({ spec }) => spec.nodeName).map(bindingTimeOf));
}

function findChange(view: LabView, { ownCommands, pods }: Finding): string | undefined {
  if (wasEditedSince(view, pods)) return 'your last edit';
  const boundAt = firstBindingOf(pods);
  // Timestamps are rounded down to a second.
  const isLater = (seconds = 0): boolean => Math.floor(seconds) > boundAt;
  const since = view.programs.filter(({ scene }) => isLater(wallSecondsOf(scene)));
  const hasReadinessChanged = listNodes(view).some(({ status }) => {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready');
    return isLater(parseTimestamp(ready?.lastTransitionTime ?? undefined));
  });
  if (hasReadinessChanged || since.some((one) => ran(one, CHANGE_NODES)))
    return 'the nodes changed';
  const haveOthersChanged =
    ownCommands && since.some((one) => ran(one, CHANGE_PODS) && !ownCommands.test(one.command));
  return haveOthersChanged ? 'you changed the other pods' : undefined;
}

function bindingTimeOf({ metadata, status }: Pod): number {
  const scheduled = status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return parseTimestamp(scheduled?.lastTransitionTime ?? metadata.creationTimestamp) ?? 0;
}
