import type { Container as ContainerSpec, Pod, PodStatus } from '../api/index.ts';
import { MILLISECOND, SECOND, type Task } from '../kernel/index.ts';
import { machineOf } from '../machine/index.ts';
import { killContainers } from './kill-container.ts';
import type { KubeletContext } from './kubelet-context.ts';
import { podMemoryLimitOf } from './memory-limit.ts';
import { checkPodDns } from './dns-files.ts';
import { isTerminalPhase } from './pod-phase.ts';
import type { WaitingReason } from './pod-status.ts';
import { isSidecar, podKey, referenceTo, type Prober } from './probes/index.ts';
import { networkErrorOf } from './runtime-health.ts';
import type { ContainerRuntime, PortMapping, Sandbox } from './runtime/index.ts';
import { startContainer } from './start-container.ts';
import { latestRunOf, shouldRun, syncContainer } from './sync-container.ts';
import { isApiBacked, isPersistent, setUpVolumes } from './volumes/volumes.ts';

/** Source: util/goroutinemap/exponentialbackoff */
const MOUNT_PAUSE_MIN_US = 500 * MILLISECOND;
const MOUNT_PAUSE_MAX_US = 122 * SECOND;

export interface PodSync {
  readonly context: KubeletContext;
  readonly runtime: ContainerRuntime;
  readonly pod: Pod;
  readonly prober: Prober;
  /** The pod's start time, on the wall clock. */
  readonly sinceUs: number;
  /** The status computed just before this sync. */
  readonly status: PodStatus;
  /** Waiting reasons by container name. The sync updates them in place. */
  readonly reasons: Map<string, WaitingReason>;
}

/** An error message for the log, and optionally when to retry. */
export interface SyncError {
  readonly error: string;
  readonly retryAtUs?: number;
}

/**
 * Creates the pod's sandbox if needed, runs its init containers in order, and then syncs its
 * regular containers.
 *
 * Source: pkg/kubelet/kuberuntime/kuberuntime_manager.go `computePodActions`, `SyncPod`
 */
export function* syncPod(sync: PodSync): Task<SyncError[]> {
  const { context, pod, runtime } = sync;
  if (hasFinished(sync)) {
    yield* stopPod(sync);
    return [];
  }
  const unready = pod.spec.hostNetwork ? undefined : networkErrorOf(runtime);
  if (unready !== undefined) return [failNetwork(sync, unready)];
  let sandbox = runtime.store.readySandboxOf(pod.metadata.uid!);
  if (
    sandbox === undefined ||
    pod.spec.volumes?.some((one) => isApiBacked(one) || isPersistent(one))
  ) {
    const why = yield* setUpVolumes(machineOf(context.process), context.objects, pod);
    if (why !== undefined && sandbox === undefined) return [failMount(sync, why)];
  }
  if (sandbox === undefined) {
    const made = yield* makeSandbox(sync);
    if (typeof made === 'string') return [failSandbox(sync, made)];
    sandbox = made;
  }
  const faults = yield* startEphemeralContainers(sync, sandbox);
  if (!(yield* initialize(sync, sandbox, faults))) return faults;
  for (const spec of pod.spec.containers) {
    const fault = yield* syncContainer(sync, sandbox, spec);
    if (fault) faults.push(fault);
  }
  return faults;
}

/** Starts new ephemeral containers. They never block other containers, and aren't restarted. */
function* startEphemeralContainers(sync: PodSync, sandbox: Sandbox): Task<SyncError[]> {
  const faults: SyncError[] = [];
  for (const spec of sync.pod.spec.ephemeralContainers ?? []) {
    if (latestRunOf(sync, spec) !== undefined) continue;
    const fault = yield* startContainer(sync, sandbox, spec, 0);
    if (fault) faults.push(fault);
  }
  return faults;
}

/**
 * Starts the init containers in order, and keeps the sidecars running. Once a later container has
 * started, a crashing sidecar no longer blocks it. Returns true when the main containers may run.
 *
 * Source: kuberuntime_container.go `computeInitContainerActions`
 */
function* initialize(sync: PodSync, sandbox: Sandbox, faults: SyncError[]): Task<boolean> {
  const { initContainers = [], containers } = sync.pod.spec;
  if (initContainers.length === 0) return true;
  const reached = [...initContainers, ...containers].findLastIndex(
    (spec) => latestRunOf(sync, spec)?.sandbox === sandbox,
  );
  for (const [index, spec] of initContainers.entries()) {
    const isBehind = index < reached;
    if (isBehind && !isSidecar(spec)) continue;
    const fault = yield* syncContainer(sync, sandbox, spec);
    if (fault) faults.push(fault);
    if (isBehind) continue;
    const last = latestRunOf(sync, spec);
    const isPassed = isSidecar(spec)
      ? last?.state === 'running' && sync.prober.hasStarted(spec, last)
      : last?.state === 'exited' && last.exitCode === 0;
    if (fault || !isPassed) return false;
  }
  return true;
}

/** True once an init container has failed for good, or no main container will run again. */
function hasFinished(sync: PodSync): boolean {
  const { initContainers = [], containers } = sync.pod.spec;
  const isDone = (spec: ContainerSpec): boolean => {
    const last = latestRunOf(sync, spec);
    return last?.state === 'exited' && !shouldRun(sync, spec, last);
  };
  const hasFailed = (spec: ContainerSpec): boolean =>
    isDone(spec) && latestRunOf(sync, spec)?.exitCode !== 0;
  if (isTerminalPhase(sync.status.phase)) return true;
  return initContainers.some(hasFailed) || containers.every(isDone);
}

/** Stops what is left of a finished pod, such as its sidecars. */
function* stopPod({ context, pod, runtime }: PodSync): Task<void> {
  const sandbox = runtime.store.readySandboxOf(pod.metadata.uid!);
  if (sandbox === undefined) return;
  yield* killContainers(context, runtime, pod);
  yield* runtime.stopSandbox(sandbox);
}

/** Records a `FailedMount` event and schedules a retry, with exponential back-off from 0.5 s. */
function failMount({ context, pod, sinceUs }: PodSync, why: string): SyncError {
  const { events, process } = context;
  events?.record(referenceTo(pod), 'Warning', 'FailedMount', why);
  const waitedUs = process.wallUs - sinceUs;
  const pauseUs = Math.min(Math.max(waitedUs, MOUNT_PAUSE_MIN_US), MOUNT_PAUSE_MAX_US);
  return { error: why, retryAtUs: process.nowUs + pauseUs };
}

/** Source: kubelet.go `SyncPod`, pod_workers.go `completeWork` */
function failNetwork({ context, pod }: PodSync, why: string): SyncError {
  const { events, process } = context;
  const error = `network is not ready: ${why}`;
  events?.record(referenceTo(pod), 'Warning', 'NetworkNotReady', error);
  return { error, retryAtUs: process.nowUs + SECOND };
}

/** Source: kuberuntime_manager.go `SyncPod`, kuberuntime_sandbox.go `createPodSandbox` */
function failSandbox({ context, pod }: PodSync, why: string): SyncError {
  const { events, log } = context;
  const { name, namespace, uid } = pod.metadata;
  log.error('kuberuntime_manager.go:1404', 'CreatePodSandbox for pod failed', why, {
    pod: podKey(pod),
  });
  const eventMessage = `Failed to create pod sandbox: ${why}`;
  events?.record(referenceTo(pod), 'Warning', 'FailedCreatePodSandBox', eventMessage);
  const whole = `${name}_${namespace}(${uid})`;
  const message = `Failed to create sandbox for pod "${whole}": ${why}`;
  const what = `failed to "CreatePodSandbox" for "${whole}" with CreatePodSandboxError`;
  return { error: `${what}: ${JSON.stringify(message)}` };
}

/** Replaces any old sandboxes with a new one. Returns an error message on failure. */
function* makeSandbox({ runtime, pod, context }: PodSync): Task<Sandbox | string> {
  const { name = '', namespace = '', uid = '' } = pod.metadata;
  const old = runtime.store.sandboxesOf(uid);
  if (old.length > 0) {
    context.log.info(
      'util.go:48',
      'No ready sandbox for pod can be found. Need to start a new one',
      {
        pod: `${namespace}/${name}`,
      },
    );
    const message = 'Pod sandbox changed, it will be killed and re-created.';
    context.events?.record(referenceTo(pod), 'Normal', 'SandboxChanged', message);
    yield* killContainers(context, runtime, pod);
  }
  for (const sandbox of old) {
    yield* runtime.stopSandbox(sandbox);
    runtime.store.removeSandbox(sandbox);
  }
  const attempt = (old[0]?.attempt ?? -1) + 1;
  const logFolder = `/var/log/pods/${namespace}_${name}_${uid}`;
  const hasHostNetwork = pod.spec.hostNetwork === true;
  const whose = { podUid: uid, name, namespace, labels: pod.metadata.labels };
  const portMappings = hasHostNetwork ? [] : portMappingsOf(pod);
  const { hostname, hostPID, shareProcessNamespace } = pod.spec;
  const sees = hostPID ? 'machine' : shareProcessNamespace ? 'pod' : undefined;
  const where = { logFolder, hasHostNetwork, hostname, portMappings, sees } as const;
  const dnsFault = checkPodDns(context, pod);
  if (dnsFault !== undefined) return dnsFault;
  const memoryLimit = podMemoryLimitOf(pod);
  const sandbox = yield* runtime.runSandbox({ ...whose, ...where, attempt, memoryLimit });
  if (typeof sandbox !== 'string')
    context.process.kernel.changes?.pods.noteSandbox(pod, sandbox, runtime.store);
  return sandbox;
}

function portMappingsOf({ spec }: Pod): PortMapping[] {
  const ports = [...spec.containers, ...(spec.initContainers ?? [])].flatMap(
    (one) => one.ports ?? [],
  );
  return ports.flatMap(({ containerPort, hostIP: hostIp, hostPort }) =>
    hostPort ? [{ containerPort, hostPort, ...(hostIp && { hostIp }) }] : [],
  );
}
