import type { Container as ContainerSpec, LifecycleHandler, Pod } from '../api/index.ts';
import { after, select, SECOND, sleep, type Task } from '../kernel/index.ts';
import type { KubeletContext } from './kubelet-context.ts';
import { referenceTo, runProbe } from './probes/index.ts';
import type { Container, ContainerRuntime } from './runtime/index.ts';

/** Lifecycle hooks have no timeout in Kubernetes, so we use one that is effectively unlimited. */
const HOOK_TIMEOUT_SECONDS = 24 * 3_600;

/**
 * Runs a postStart or preStop hook, and returns the error, if any. An HTTP hook succeeds on any
 * response, whatever the status code.
 *
 * Source: pkg/kubelet/lifecycle/handlers.go `Run`
 */
export function* runHook(
  context: KubeletContext,
  runtime: ContainerRuntime,
  pod: Pod,
  spec: ContainerSpec,
  container: Container,
  { exec, httpGet, sleep: rest }: LifecycleHandler,
): Task<string | undefined> {
  if (rest) {
    yield* sleep(rest.seconds * SECOND);
    return undefined;
  }
  const { name, namespace, uid } = pod.metadata;
  const whose = `for Container "${spec.name}" in Pod "${name}_${namespace}(${uid})"`;
  if (exec) {
    if (container.placeholder) return undefined;
    const { command = [] } = exec;
    const done = yield* runtime.execSync(container, command, HOOK_TIMEOUT_SECONDS * SECOND);
    if (typeof done === 'object' && done.code === 0) return undefined;
    const [why, output] =
      typeof done === 'object'
        ? [`command '${command.join(' ')}' exited with ${done.code}: ${done.output}`, done.output]
        : [done ?? 'context deadline exceeded', ''];
    const failed = `Exec lifecycle hook (${goList(command)}) ${whose} failed - error: ${why}`;
    return `${failed}, message: ${JSON.stringify(output)}`;
  }
  if (!httpGet) return undefined;
  const probe = { httpGet, timeoutSeconds: HOOK_TIMEOUT_SECONDS };
  const outcome = yield* runProbe(context, spec, probe, container);
  const why = 'error' in outcome ? outcome.error : outcome.output;
  if (why === '' || why.startsWith('HTTP probe failed')) return undefined;
  return `HTTP lifecycle hook (${httpGet.path ?? ''}) ${whose} failed - error: ${why}`;
}

/** Formats a list the way Go prints a slice. */
function goList(words: readonly string[]): string {
  return `[${words.join(' ')}]`;
}

/**
 * Runs a container's preStop hook for at most the grace period.
 *
 * Source: pkg/kubelet/kuberuntime/kuberuntime_container.go `executePreStopHook`
 *
 * @returns how many whole seconds of the grace period it used
 */
export function* runPreStop(
  context: KubeletContext,
  runtime: ContainerRuntime,
  pod: Pod,
  container: Container,
  grace: number,
): Task<number> {
  const { events, log, process } = context;
  const all = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
  const spec = all.find(({ name }) => name === container.name);
  const hook = spec?.lifecycle?.preStop;
  if (spec === undefined || hook === undefined || grace <= 0) return 0;
  const startUs = process.nowUs;
  let why: string | undefined;
  const work = process.go(
    (function* (): Task<void> {
      why = yield* runHook(context, runtime, pod, spec, container, hook);
    })(),
  );
  const first = yield* select({ done: work.done, late: after(grace * SECOND) });
  const fields = {
    pod: `${pod.metadata.namespace}/${pod.metadata.name}`,
    containerName: spec.name,
    containerID: `containerd://${container.id}`,
  };
  if (first.which === 'late') {
    const late = 'PreStop hook not completed in grace period';
    log.info('kuberuntime_container.go:771', late, { ...fields, gracePeriod: grace });
  } else if (why !== undefined) {
    log.error('kuberuntime_container.go:758', 'PreStop hook failed', why, fields);
    events?.record(
      referenceTo(pod, spec.name),
      'Warning',
      'FailedPreStopHook',
      'PreStopHook failed',
    );
  }
  return Math.floor((process.nowUs - startUs) / SECOND);
}
