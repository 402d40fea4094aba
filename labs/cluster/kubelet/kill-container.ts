import type { Pod } from '../api/index.ts';
import {
  after,
  loadModule,
  SECOND,
  select,
  wait,
  type Task,
  type Thread,
} from '../kernel/index.ts';
import type { KubeletContext } from './kubelet-context.ts';
import { isSidecar, podKey, referenceTo } from './probes/index.ts';
import type { Container, ContainerRuntime } from './runtime/index.ts';
import { notePod } from './pod-note.ts';

/** Source: kuberuntime_container.go `minimumGracePeriodInSeconds` */
const MINIMUM_GRACE_SECONDS = 2;

interface KillOptions {
  /** The message of the `Killing` event. */
  readonly message?: string;
  /** Overrides the pod's `terminationGracePeriodSeconds`. */
  readonly graceSeconds?: number | undefined;
  /**
   * Threads that are stopping other containers. This container is signalled once they finish, or
   * when its grace period runs out.
   */
  readonly waitFor?: readonly Thread[];
}

/**
 * Runs the preStop hook, sends the stop signal, and sends SIGKILL when the grace period is over.
 *
 * Source: pkg/kubelet/kuberuntime/kuberuntime_container.go `killContainer`
 */
export function* killContainer(
  context: KubeletContext,
  runtime: ContainerRuntime,
  pod: Pod,
  container: Container,
  { message, graceSeconds, waitFor = [] }: KillOptions,
): Task<void> {
  const { events, log, process } = context;
  const { id, name } = container;
  events?.record(
    referenceTo(pod, name),
    'Normal',
    'Killing',
    message ?? `Stopping container ${name}`,
  );
  notePod(process.host, pod.metadata, { type: 'killing', container: name, why: message ?? '' });
  process.kernel.changes?.pods.noteKill(container.sandbox);
  let left = graceSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 30;
  const specs = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
  if (specs.some(({ lifecycle }) => lifecycle?.preStop)) {
    const { runPreStop } = yield* loadModule('lifecycle-hooks');
    left -= yield* runPreStop(context, runtime, pod, container, left);
  }
  const sinceUs = process.nowUs;
  for (const earlier of waitFor) {
    const leftUs = sinceUs + left * SECOND - process.nowUs;
    if (leftUs > 0) yield* select({ done: earlier.done, late: after(leftUs) });
  }
  left -= Math.floor((process.nowUs - sinceUs) / SECOND);
  const gracePeriod = Math.max(left, MINIMUM_GRACE_SECONDS);
  log.info('kuberuntime_container.go:864', 'Killing container with a grace period', {
    pod: podKey(pod),
    podUID: pod.metadata.uid!,
    containerName: name,
    containerID: `containerd://${id}`,
    gracePeriod,
  });
  yield* runtime.stopContainer(container, gracePeriod);
}

/**
 * Stops every running container of a pod within one grace period. All preStop hooks start at once,
 * but sidecars get their signal last, one by one in the reverse of their start order.
 *
 * Source: pkg/kubelet/kuberuntime/kuberuntime_termination_order.go
 */
export function* killContainers(
  context: KubeletContext,
  runtime: ContainerRuntime,
  pod: Pod,
  graceSeconds?: number,
): Task<void> {
  const sidecars = (pod.spec.initContainers ?? []).filter(isSidecar).toReversed();
  const turnOf = ({ name }: Container): number => sidecars.findIndex((one) => one.name === name);
  const running = runtime.store
    .containersOf(pod.metadata.uid!)
    .filter(({ state }) => state === 'running')
    .sort((a, b) => turnOf(a) - turnOf(b));
  const kills: Thread[] = [];
  for (const container of running) {
    const options = { graceSeconds, waitFor: turnOf(container) < 0 ? [] : [...kills] };
    kills.push(context.process.go(killContainer(context, runtime, pod, container, options)));
  }
  try {
    for (const kill of kills) yield* wait(kill.done);
  } finally {
    // If the grace period is shortened, the caller cancels this task and starts it again. Cancel
    // the unfinished threads too.
    for (const kill of kills) if (!kill.isDone) kill.cancel();
  }
}
