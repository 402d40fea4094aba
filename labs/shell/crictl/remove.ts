/*
 * The commands that stop or remove containers and pods. The real ones work on their arguments
 * concurrently, and these go in order. The kubelet recreates whatever its pods still need.
 *
 * Source: cri-tools v1.36 cmd/crictl/container.go, sandbox.go
 */
import type { Task } from '../../cluster/kernel/index.ts';
import type { ContainerRuntime, Sandbox } from '../../cluster/kubelet/runtime/index.ts';
import {
  containerNotFound,
  fail,
  findByPrefix,
  forEachTarget,
  isSet,
  logCallError,
  showHelp,
  type Call,
} from './call.ts';

export function* removeContainers(call: Call): Task<number> {
  const { flags, process, runtime } = call;
  const ids = isSet(call, 'all') ? [...runtime.store.containers.keys()] : flags.args;
  return yield* forEachTarget(call, 'containers', ids, function* (id) {
    const container = findByPrefix(runtime.store.containers.values(), id);
    if (!container) {
      const why = containerNotFound(id);
      const what = 'ContainerStatus from runtime service failed';
      yield* logCallError(process, 'remote_runtime.go:569', what, why, `containerID="${id}"`);
      return `getting container status "${id}": ${why}`;
    }
    if (container.state === 'running') {
      if (!isSet(call, 'force')) return `container "${id}" is running, please stop it first`;
      yield* runtime.stopContainer(container, 0);
      yield* process.print(`${id}\n`);
    }
    runtime.store.removeContainer(container);
    yield* process.print(`${id}\n`);
    return undefined;
  });
}

export function* stopPods(call: Call): Task<number> {
  if (call.flags.args.length === 0) return yield* showHelp(call);
  for (const id of call.flags.args) {
    const why = yield* stopPod(call, id);
    if (why) return yield* fail(call.process, `stopping the pod sandbox "${id}": ${why}`);
  }
  return 0;
}

export function* removePods(call: Call): Task<number> {
  const { flags, process, runtime } = call;
  const ids = isSet(call, 'all') ? [...runtime.store.sandboxes.keys()] : flags.args;
  return yield* forEachTarget(call, 'pods', ids, function* (id) {
    const sandbox = findSandbox(runtime, id);
    if (!sandbox) {
      const why = 'an error occurred when try to find sandbox: not found';
      return `getting sandbox status of pod "${id}": rpc error: code = NotFound desc = ${why}`;
    }
    if (sandbox.pause.state !== 'exited') {
      if (!isSet(call, 'force')) return `pod sandbox "${id}" is running, please stop it first`;
      const why = yield* stopPod(call, id);
      if (why) return `stopping the pod sandbox "${id}" failed: ${why}`;
    }
    const why = yield* runtime.stopSandbox(sandbox);
    if (why) return `removing the pod sandbox "${id}": ${why}`;
    runtime.store.removeWithContainers(sandbox);
    yield* process.print(`Removed sandbox ${id}\n`);
    return undefined;
  });
}

/** Returns containerd's error. To containerd, a sandbox that doesn't exist is already stopped. */
function* stopPod({ process, runtime }: Call, id: string): Task<string | undefined> {
  const sandbox = findSandbox(runtime, id);
  const why = sandbox && (yield* runtime.stopSandbox(sandbox));
  if (why === undefined) yield* process.print(`Stopped sandbox ${id}\n`);
  else {
    const what = 'StopPodSandbox from runtime service failed';
    yield* logCallError(process, 'remote_runtime.go:267', what, why, `podSandboxID="${id}"`);
  }
  return why;
}

function findSandbox({ store }: ContainerRuntime, id: string): Sandbox | undefined {
  return findByPrefix(store.sandboxes.values(), id);
}
