import { formatRfc3339, type Task } from '../../cluster/kernel/index.ts';
import type { Container } from '../../cluster/kubelet/runtime/index.ts';
import { RUNTIME_TYPE, type Call } from './call.ts';
import { imageId } from './rows.ts';

/**
 * Prints a container's CRI ContainerStatus, and part of containerd's `info`.
 *
 * Source: containerd 1.7 pkg/cri/server/container_status.go
 */
export function* inspect(call: Call, container: Container): Task<number> {
  const { calendar, settings } = call.process.kernel;
  const { images } = call.runtime;
  const { attempt, createdAtUs, exitCode, finishedAtUs, id, image, logPath, name } = container;
  const { message, mounts, process, reason, sandbox, startedAtUs, state } = container;
  const time = (us: number): string =>
    us === 0 ? '0001-01-01T00:00:00Z' : formatRfc3339(calendar.wallAt(us), 6);
  const status = {
    annotations: {},
    createdAt: time(createdAtUs),
    exitCode,
    finishedAt: time(finishedAtUs),
    id,
    image: { image },
    imageRef: `sha256:${imageId(images.nameOf(image))}`,
    labels: {
      'io.kubernetes.container.name': name,
      'io.kubernetes.pod.name': sandbox.name,
      'io.kubernetes.pod.namespace': sandbox.namespace,
      'io.kubernetes.pod.uid': sandbox.podUid,
    },
    logPath,
    message,
    metadata: { attempt, name },
    mounts: mounts.map(({ at, from }) => ({ containerPath: at, hostPath: from })),
    reason,
    startedAt: time(startedAtUs),
    state: `CONTAINER_${state.toUpperCase()}`,
  };
  const info = {
    pid: state === 'running' ? (process?.pid ?? 0) : 0,
    ...(settings.hasCrictlChanges && { runtimeType: RUNTIME_TYPE }),
    sandboxID: sandbox.id,
  };
  yield* call.process.print(`${JSON.stringify({ info, status }, undefined, 2)}\n`);
  // An earlier lab may pipe both streams to jq.
  if (settings.hasCrictlChanges) {
    yield* call.process.warn(
      'crictl: the other fields, such as info.config and info.runtimeSpec, are not part of this lab\n',
    );
  }
  return 0;
}
