import { humanDuration, parseTimestamp } from '../timestamp.ts';
import type { Pod } from './pod.ts';
import type { ContainerStatus } from './pod-spec.ts';

interface Summary {
  readonly reason: string;
  readonly ready: number;
  /** The containers included in the RESTARTS column. */
  readonly counted: readonly ContainerStatus[];
}

/** The READY column. This whole file follows `printPod` in printers/internalversion/printers.go. */
export function podReady(pod: Pod): string {
  return `${summarize(pod).ready}/${pod.spec.containers.length + sidecarNames(pod).length}`;
}

/** The STATUS column of `kubectl get pods`. */
export function podStatusText(pod: Pod): string {
  const { metadata, status = {} } = pod;
  const { reason } = summarize(pod);
  if (metadata.deletionTimestamp === undefined) return reason;
  if (status.reason === 'NodeLost') return 'Unknown';
  return status.phase === 'Succeeded' || status.phase === 'Failed' ? reason : 'Terminating';
}

function sidecarNames({ spec: { initContainers = [] } }: Pod): string[] {
  return initContainers.filter((one) => one.restartPolicy === 'Always').map(({ name }) => name);
}

function hasCondition({ status }: Pod, type: string): boolean {
  return status?.conditions?.some((one) => one.type === type && one.status === 'True') ?? false;
}

function summarize(pod: Pod): Summary {
  const { spec, status = {} } = pod;
  const { containerStatuses = [], initContainerStatuses = [] } = status;
  let reason = status.reason ?? status.phase ?? '';
  const scheduled = status.conditions?.find(({ type }) => type === 'PodScheduled');
  if (scheduled?.reason === 'SchedulingGated') reason = 'SchedulingGated';
  const sidecars = sidecarNames(pod);
  const isSidecar = ({ name }: ContainerStatus): boolean => sidecars.includes(name);
  // Init containers after the first unfinished one are ignored.
  const blocker = initContainerStatuses.findIndex(
    (one) => one.state?.terminated?.exitCode !== 0 && !(isSidecar(one) && one.started),
  );
  const seen = blocker < 0 ? initContainerStatuses : initContainerStatuses.slice(0, blocker + 1);
  const ready = seen.filter((one) => isSidecar(one) && one.started && one.ready).length;
  if (blocker >= 0) {
    const progress = `${blocker}/${spec.initContainers?.length ?? 0}`;
    reason = `Init:${initReason(seen[blocker]!) ?? progress}`;
    if (!hasCondition(pod, 'Initialized')) return { reason, ready, counted: seen };
  }
  return {
    reason: mainReason(pod, reason),
    ready: ready + containerStatuses.filter(isServing).length,
    counted: [...seen.filter(isSidecar), ...containerStatuses],
  };
}

function isServing({ ready, state }: ContainerStatus): boolean {
  return ready && state?.running !== undefined;
}

function initReason({ state: { terminated, waiting } = {} }: ContainerStatus): string | undefined {
  if (terminated) return endReason(terminated);
  return waiting?.reason && waiting.reason !== 'PodInitializing' ? waiting.reason : undefined;
}

function mainReason(pod: Pod, fallback: string): string {
  const statuses = pod.status?.containerStatuses ?? [];
  const reasons = statuses.map(
    ({ state }) => state?.waiting?.reason || (state?.terminated && endReason(state.terminated)),
  );
  const reason = reasons.find(Boolean) ?? fallback;
  if (reason !== 'Completed') return reason;
  const hasRunning = statuses.some(isServing);
  if (hasRunning && hasCondition(pod, 'Ready')) return 'Running';
  const failure = reasons.find((_, at) => statuses[at]!.state?.terminated?.exitCode);
  return failure ?? (hasRunning ? 'NotReady' : reason);
}

function endReason(end: { reason?: string; signal?: number; exitCode: number }): string {
  if (end.reason) return end.reason;
  return end.signal ? `Signal:${end.signal}` : `ExitCode:${end.exitCode}`;
}

/** The RESTARTS column, for example `3 (2m ago)`. */
export function podRestarts(pod: Pod, nowSeconds: number): string {
  let restarts = 0;
  let lastSeconds: number | undefined;
  for (const { restartCount, lastState } of summarize(pod).counted) {
    restarts += restartCount;
    const finished = parseTimestamp(lastState?.terminated?.finishedAt);
    if (finished !== undefined) lastSeconds = Math.max(lastSeconds ?? 0, finished);
  }
  if (restarts === 0 || lastSeconds === undefined) return String(restarts);
  return `${restarts} (${humanDuration(nowSeconds - lastSeconds)} ago)`;
}
