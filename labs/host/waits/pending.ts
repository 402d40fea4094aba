/*
 * Tells whether anything in a Kubernetes lab is waiting for time to pass. If nothing is, the clock
 * can rest, and a replay has less to repeat.
 *
 * A cluster always has hundreds of timers, for heartbeats and resyncs, so its event queue can't
 * tell. Long waits are looked up one by one, and short ones are given time to show themselves.
 * When in doubt, something is pending. Like fast-forwarding, this only observes.
 *
 * Left out: the expiry of tokens, certificates and caches, which shows only when they're used.
 */
import { parseTimestamp } from '../../cluster/api/index.ts';
import type { CronJob, Deployment, Job, KubeObject, Pod, Probe } from '../../cluster/api/index.ts';
import {
  EPOCH_SECONDS,
  MINUTE,
  SECOND,
  type Kernel,
  type Process,
} from '../../cluster/kernel/index.ts';
import type { HistoryLog } from '../../observers/history/index.ts';
import type { StateReader } from '../../observers/state/index.ts';
import type { ClusterState } from '../../observers/state/state-shape.ts';
import type { ChangeLog } from '../../observers/why/recording/change-log.ts';
import type { StepResult } from '../protocol/protocol.ts';
import { waitSecondsOf } from '../protocol/step-wait.ts';
import type { Session } from '../session.ts';
import { isShell } from '../terminals.ts';
import type { BackOffs } from './back-offs.ts';
import { classifyCommand } from './commands.ts';

/** After any activity, such as a process starting. A kubelet reads its manifests this often. */
const AFTER_ACTIVITY_SECONDS = 20;
/** After a change. The slowest to spread is a ConfigMap's, to a volume and then to a reload. */
const AFTER_CHANGE_SECONDS = 120;
/** After a change, while something is broken. A kubelet gives its runtime three minutes. */
const AFTER_FAULT_SECONDS = 200;
/** A longer `sleep` outlasts the idle limits anyway. It's how a pod is kept running. */
const SLEEP_MAX_US = 15 * MINUTE;

const PROGRESS_ENDED = ['NewReplicaSetAvailable', 'ProgressDeadlineExceeded', 'DeploymentPaused'];

export interface ObservedLab {
  readonly session: Session;
  readonly read: StateReader;
  readonly history: HistoryLog;
  readonly steps: readonly StepResult[];
  readonly backOffs: BackOffs;
}

/** The caller looks after the terminals' foreground commands and external clients. */
export function isAnythingPending(lab: ObservedLab): boolean {
  const { backOffs, session, steps } = lab;
  const { kernel } = session.cluster;
  try {
    return (
      // An incident's customers keep sending requests, and its score counts the outage.
      session.incident !== undefined ||
      steps.some(({ isWaiting }) => isWaiting) ||
      backOffs.isUnsettled(kernel.nowUs) ||
      mayStillTakeEffect(lab) ||
      kernel.hosts.some(({ processes }) => [...processes.values()].some(isAtWork)) ||
      hasDeadline(lab.read, kernel)
    );
  } catch (error) {
    // A reader can write anything to etcd, and tripping over it mustn't end the lab.
    kernel.keepPanic('pending', error);
    return true;
  }
}

function mayStillTakeEffect(lab: ObservedLab): boolean {
  const { history, session } = lab;
  if (history.quietSeconds < AFTER_ACTIVITY_SECONDS) return true;

  const { changes, nowUs } = session.cluster.kernel;
  const changedUs = Math.max((changes as ChangeLog).latestUs, history.entries.at(-1)!.atUs);
  return nowUs - changedUs < secondsToTakeEffect(lab) * SECOND;
}

/** A reader's background job, or a `sleep` that's about to end, as in a container's script. */
function isAtWork(process: Process): boolean {
  const { argv, command, group, isTyped, nowUs, startedAtUs, state, streams } = process;
  if (state !== 'running') return false;

  const isInForeground = streams[0]?.terminal?.foregroundGroup === group;
  if (isTyped && !isInForeground && !isShell(argv)) return true;

  const { isExact, limitUs = Infinity } = classifyCommand(command) ?? {};
  return isExact === true && startedAtUs + limitUs - nowUs <= SLEEP_MAX_US;
}

function hasDeadline(read: StateReader, { nowUs, wallUs }: Kernel): boolean {
  const { etcd, stored } = read.sources;
  const autoscalers = etcd.source?.under('/registry/horizontalpodautoscalers/') ?? [];
  const leasedKeys = etcd.source?.leasedKeys() ?? [];
  return (
    read().pods.some(({ evictionUs = 0 }) => evictionUs > nowUs) ||
    stored.pods().some((pod) => hasPodDeadline(pod, wallUs)) ||
    stored.owners().some(hasWorkloadDeadline) ||
    autoscalers.length > 0 ||
    // Kubernetes' own leases are for Events and heartbeats.
    leasedKeys.some((key) => !key.startsWith('/registry/'))
  );
}

function hasPodDeadline({ metadata, spec, status }: Pod, wallUs: number): boolean {
  const isFinished = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  if (spec.activeDeadlineSeconds !== undefined && !isFinished) return true;

  // This is when a terminating pod's grace period ends. Its kubelet then has to clean up.
  const killSeconds = parseTimestamp(metadata.deletionTimestamp) ?? 0;
  return killSeconds + AFTER_CHANGE_SECONDS > EPOCH_SECONDS + wallUs / SECOND;
}

function hasWorkloadDeadline(workload: KubeObject): boolean {
  switch (workload.kind) {
    case 'CronJob':
      return (workload as CronJob).spec?.suspend !== true;
    case 'Job':
      return hasJobDeadline(workload as Job);
    case 'Deployment': {
      const { status } = workload as Deployment;
      const progress = status?.conditions?.find(({ type }) => type === 'Progressing');
      return progress !== undefined && !PROGRESS_ENDED.includes(progress.reason ?? '');
    }
    default:
      return false;
  }
}

function hasJobDeadline({ spec, status }: Job): boolean {
  const isFinished = status?.conditions?.some(({ type }) => /^(Complete|Failed)$/.test(type));
  return isFinished ? spec?.ttlSecondsAfterFinished !== undefined : spec?.suspend !== true;
}

/** How long a change can go without showing any effect. */
function secondsToTakeEffect({ read, session, steps }: ObservedLab): number {
  const { stored } = read.sources;
  const current = steps.find((step) => step.state === 'current');
  const step = session.lesson.words.steps.find(({ id }) => id === current?.id);
  // The control plane's probes are covered by the fixed times.
  const probes = stored
    .pods()
    .filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind !== 'Node')
    .flatMap(({ spec }) => [...(spec.initContainers ?? []), ...spec.containers])
    .flatMap((container) => [
      container.startupProbe,
      container.livenessProbe,
      container.readinessProbe,
    ]);
  return Math.max(
    isBroken(read()) ? AFTER_FAULT_SECONDS : AFTER_CHANGE_SECONDS,
    // A step with tasks says by itself when it's waiting.
    (step && !step.tasks && waitSecondsOf(step)) || 0,
    ...new Set(probes.map(secondsToVerdict)),
    ...stored.owners().map((owner) => (owner as Deployment).spec?.minReadySeconds ?? 0),
  );
}

function secondsToVerdict(probe: Probe | undefined): number {
  if (!probe) return 0;

  const { failureThreshold = 0, initialDelaySeconds = 0, periodSeconds = 0 } = probe;
  const attempts = Math.max(failureThreshold, probe.successThreshold ?? 0) + 1;
  return initialDelaySeconds + attempts * Math.max(periodSeconds, probe.timeoutSeconds ?? 0);
}

function isBroken({ components, connections, nodes, pods }: ClusterState): boolean {
  return (
    components.some(({ problem, status }) => problem ?? !['running', 'absent'].includes(status)) ||
    connections.some(({ status }) => status !== 'ok' && status !== 'idle') ||
    nodes.some(({ conditions, isReady }) => !isReady || conditions.length > 0) ||
    pods.some(({ isFinished, isReady }) => !isReady && !isFinished)
  );
}
