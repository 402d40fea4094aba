import type { ContainerStatus } from '../../../labs/cluster/api/index.ts';

/**
 * A container status from a short description: `waiting`, `starting` (before its startup probe
 * passes), `unready`, `ready`, `exited 1`, or `backoff 1` with the last exit code.
 */
export function containerStatus(name: string, description: string): ContainerStatus {
  const [word, code] = description.split(' ');
  const base = { name, image: '', imageID: '', restartCount: 0, ready: false, started: false };
  const terminated = { exitCode: Number(code), reason: code === '0' ? 'Completed' : 'Error' };
  if (word === 'waiting') return { ...base, state: { waiting: { reason: 'PodInitializing' } } };
  if (word === 'exited') return { ...base, state: { terminated } };
  if (word === 'backoff') {
    const waiting = { reason: 'CrashLoopBackOff' };
    return { ...base, state: { waiting }, lastState: { terminated } };
  }
  return { ...base, state: { running: {} }, started: word !== 'starting', ready: word === 'ready' };
}

/** Descriptions by container name. `init…` is an init container and `side…` a sidecar. */
export type Containers = Readonly<Record<string, string>>;

export function podWith(described: Containers, restartPolicy = 'Always') {
  const names = Object.keys(described);
  const init = names.filter((name) => /^(init|side)/.test(name));
  const main = names.filter((name) => !init.includes(name));
  const specOf = (name: string) => ({
    name,
    ...(name.startsWith('side') && { restartPolicy: 'Always' }),
  });
  const statusOf = (name: string) => containerStatus(name, described[name]!);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p', namespace: 'default', uid: 'uid' },
    spec: { restartPolicy, initContainers: init.map(specOf), containers: main.map(specOf) },
    status: { initContainerStatuses: init.map(statusOf), containerStatuses: main.map(statusOf) },
  } as const;
}
