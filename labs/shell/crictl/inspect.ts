import { formatRfc3339, type Calendar } from '../../cluster/kernel/index.ts';
import type { Container, ContainerRuntime } from '../../cluster/kubelet/runtime/index.ts';
import { imageId } from './rows.ts';

/**
 * Formats a container as a CRI ContainerStatus. Unlike the real output, `info` holds only the PID
 * and the sandbox ID.
 */
export function formatInspect(
  container: Container,
  { images }: ContainerRuntime,
  calendar: Calendar,
): string {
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
  const info = { pid: state === 'running' ? (process?.pid ?? 0) : 0, sandboxID: sandbox.id };
  return `${JSON.stringify({ info, status }, undefined, 2)}\n`;
}
