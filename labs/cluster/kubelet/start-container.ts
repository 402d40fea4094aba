import type { Container as ContainerSpec, EphemeralContainer, Pod } from '../api/index.ts';
import { hash32, loadModule, type Task } from '../kernel/index.ts';
import { machineOf, resolvePath } from '../machine/index.ts';
import { environmentOf, expandWords } from './environment.ts';
import { killContainer } from './kill-container.ts';
import { memoryLimitOf } from './memory-limit.ts';
import { dnsMounts } from './dns-files.ts';
import { referenceTo } from './probes/index.ts';
import { maybeUsePlaceholder, pullImage } from './pull-image.ts';
import { podIpOf, type Container, type Sandbox } from './runtime/index.ts';
import { isStatic } from './static-pods.ts';
import { formatPod } from './sync-container.ts';
import type { PodSync, SyncError } from './sync-pod.ts';
import { mountsOf } from './volumes/volumes.ts';

export type RecordEvent = (type: 'Normal' | 'Warning', reason: string, message: string) => void;

/**
 * Pulls the image, then creates and starts the container.
 *
 * Source: pkg/kubelet/kuberuntime/kuberuntime_container.go `startContainer`
 */
export function* startContainer(
  sync: PodSync,
  sandbox: Sandbox,
  spec: ContainerSpec,
  attempt: number,
): Task<SyncError | undefined> {
  const { context, pod, runtime, reasons } = sync;
  const image = spec.image ?? '';
  const note: RecordEvent = (type, reason, message) =>
    context.events?.record(referenceTo(pod, spec.name), type, reason, message);
  const placeholder = yield* maybeUsePlaceholder(sync, spec, note);
  const pulled = placeholder ? undefined : yield* pullImage(sync, spec, note);
  if (pulled) return pulled;
  for (const old of runtime.store.containersOf(pod.metadata.uid!)) {
    if (old.name === spec.name && old.attempt < attempt - 1) runtime.store.removeContainer(old);
  }
  const volumes = mountsOf(machineOf(context.process), context.objects, pod, spec);
  const configError = (message: string): SyncError => {
    reasons.set(spec.name, { reason: 'CreateContainerConfigError', message });
    note('Warning', 'Failed', `Error: ${message}`);
    return { error: formatStartError(spec.name, 'CreateContainerConfigError', message) };
  };
  if (typeof volumes === 'string') return configError(volumes);
  const isPlain = !isStatic(pod);
  const services = isPlain ? yield* context.services.of(pod) : {};
  if (typeof services === 'string') return configError(services);
  const env = yield* environmentOf(context.objects, withAddresses(sync, sandbox), spec, services);
  if (typeof env === 'string') return configError(env);
  const command = expandWords(spec.command ?? [], env);
  if (typeof command === 'string') return configError(command);
  const args = expandWords(spec.args ?? [], env);
  if (typeof args === 'string') return configError(args);
  const root = verifyRunAsNonRoot(sync, spec, placeholder !== undefined);
  if (root !== undefined) return configError(root);
  const target = targetOf(sync, spec);
  if (typeof target === 'string') return configError(target);
  const { settings, process } = context;
  const podIp = podIpOf(sandbox, settings.nodeIp);
  const names = isPlain ? dnsMounts(machineOf(process), settings, pod, podIp) : [];
  const mounts = [...names.filter(({ at }) => !volumes.some((one) => one.at === at)), ...volumes];
  const container = yield* runtime.createContainer(sandbox, {
    name: spec.name,
    image,
    ...(placeholder ? { placeholder, command: [], args: [] } : { command, args }),
    ...(spec.workingDir && { workingDir: spec.workingDir }),
    hasInput: spec.stdin ?? false,
    hasTerminal: spec.tty ?? false,
    memoryLimit: memoryLimitOf(spec),
    env,
    uid: securityContextOf(pod, spec).runAsUser,
    mounts,
    target,
    termination: process.kernel.settings.hasDebugTools && terminationOf(pod, spec),
    attempt,
    hash: hashOf(spec),
  });
  note('Normal', 'Created', 'Container created');
  const failed = yield* runtime.startContainer(container);
  if (failed === undefined) {
    note('Normal', 'Started', 'Container started');
    return yield* runPostStart(sync, spec, container, note);
  }
  reasons.set(spec.name, { reason: 'RunContainerError', message: failed });
  note('Warning', 'Failed', `Error: ${failed}`);
  return { error: formatStartError(spec.name, 'RunContainerError', failed) };
}

function terminationOf({ spec: pod }: Pod, spec: ContainerSpec): Container['termination'] {
  const { containers, ephemeralContainers = [], initContainers = [] } = pod;
  return {
    path: resolvePath('/', spec.terminationMessagePath ?? '/dev/termination-log'),
    fallsBackToLogs: spec.terminationMessagePolicy === 'FallbackToLogsOnError',
    containersInPod: containers.length + initContainers.length + ephemeralContainers.length,
  };
}

function securityContextOf(
  pod: Pod,
  spec: ContainerSpec,
): { readonly runAsNonRoot?: boolean; readonly runAsUser?: number } {
  return { ...pod.spec.securityContext, ...spec.securityContext };
}

/**
 * Enforces `runAsNonRoot`. No image in the lab has a numeric user, so each needs `runAsUser`.
 *
 * Source: pkg/kubelet/kuberuntime/security_context.go `verifyRunAsNonRoot`
 */
function verifyRunAsNonRoot(
  { pod, runtime }: PodSync,
  spec: ContainerSpec,
  isPlaceholder: boolean,
): string | undefined {
  const { runAsNonRoot, runAsUser } = securityContextOf(pod, spec);
  // Allow a placeholder container: the real image that it replaces might set a non-root user.
  if (isPlaceholder && runAsUser === undefined) return undefined;
  if (!runAsNonRoot || (runAsUser ?? 0) !== 0) return undefined;
  const image = runtime.images.get(spec.image ?? '');
  const userName = typeof image === 'object' ? image.userName : undefined;
  const imageFault = userName
    ? `has non-numeric user (${userName}), cannot verify user is non-root`
    : 'will run as root';
  const what =
    runAsUser === undefined
      ? `container has runAsNonRoot and image ${imageFault}`
      : "container's runAsUser breaks non-root policy";
  return `${what} (pod: "${formatPod(pod)}", container: ${spec.name})`;
}

/** The container whose PID namespace to join. Source: kuberuntime_container.go `getTargetID` */
function targetOf(
  { pod, runtime }: PodSync,
  { targetContainerName: wanted }: EphemeralContainer,
): Container | string | undefined {
  if (!wanted) return undefined;
  const all = runtime.store.containersOf(pod.metadata.uid!);
  const found = all.find(({ name, state }) => name === wanted && state === 'running');
  return found ?? `unable to find target container ${wanted}`;
}

/** Runs the postStart hook, and kills the container if it fails. */
function* runPostStart(
  { context, pod, reasons, runtime }: PodSync,
  spec: ContainerSpec,
  container: Container,
  note: RecordEvent,
): Task<SyncError | undefined> {
  const hook = spec.lifecycle?.postStart;
  const why =
    hook &&
    (yield* (yield* loadModule('lifecycle-hooks')).runHook(
      context,
      runtime,
      pod,
      spec,
      container,
      hook,
    ));
  if (why === undefined) {
    reasons.delete(spec.name);
    return undefined;
  }
  note('Warning', 'FailedPostStartHook', 'PostStartHook failed');
  yield* killContainer(context, runtime, pod, container, { message: 'FailedPostStartHook' });
  reasons.set(spec.name, { reason: 'PostStartHookError', message: why });
  return { error: formatStartError(spec.name, 'PostStartHookError', why) };
}

/** Adds the current pod and host IPs, which the status in the API may not have yet. */
function withAddresses({ context, pod }: PodSync, sandbox: Sandbox): Pod {
  const { nodeIp } = context.settings;
  const podIp = podIpOf(sandbox, nodeIp);
  const host = { hostIP: nodeIp, hostIPs: [{ ip: nodeIp }] };
  return { ...pod, status: { ...pod.status, ...host, podIP: podIp, podIPs: [{ ip: podIp }] } };
}

/** The container is recreated when this hash changes. */
export function hashOf(spec: ContainerSpec): string {
  return hash32(JSON.stringify([spec.name, spec.image])).toString(16);
}

export function formatStartError(container: string, reason: string, message: string): string {
  return `failed to "StartContainer" for "${container}" with ${reason}: ${JSON.stringify(message)}`;
}
