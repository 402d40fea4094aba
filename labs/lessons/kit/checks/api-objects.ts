/* Typed access to API objects, for checks that need more than the scene. */
import type { Pod } from '../../../cluster/api/index.ts';
import { EPOCH_SECONDS, SECOND } from '../../../cluster/kernel/index.ts';
import type { Scene } from '../../../observers/scene-shape.ts';
import { findObject } from './checks.ts';
import type { LabView } from '../definition/lesson.ts';
import { ensure, type Start } from '../starts/starts.ts';

/** The object at an etcd key. The caller knows its kind from the key. */
export function readObject<T>(view: LabView, key: string): T | undefined {
  return findObject(view, key) as T | undefined;
}

export function listObjects<T>(view: LabView, prefix: string): readonly T[] {
  return (view.objects?.(prefix) ?? []) as unknown as readonly T[];
}

export function findPod(view: LabView, name: string): Pod | undefined {
  return readObject<Pod>(view, `/registry/pods/default/${name}`);
}

/** The pods in `default` whose names start with `prefix`, apart from terminating ones. */
export function livePods(view: LabView, prefix: string): Pod[] {
  const pods = listObjects<Pod>(view, `/registry/pods/default/${prefix}`);
  return pods.filter(({ metadata }) => !metadata.deletionTimestamp);
}

/** A scene's time in Unix seconds, for comparing with the timestamps in API objects. */
export function wallSecondsOf({ atUs, skippedUs = 0 }: Scene): number {
  return EPOCH_SECONDS + (atUs + skippedUs) / SECOND;
}

export function isOwned({ metadata }: Pod): boolean {
  return (metadata.ownerReferences ?? []).length > 0;
}

export function isReady(pod: Pod | undefined): boolean {
  const ready = pod?.status?.conditions?.find(({ type }) => type === 'Ready');
  return ready?.status === 'True' && !pod?.metadata.deletionTimestamp;
}

/** Deletes a ConfigMap that the reader created too early, so that the solution can create it. */
export function withoutConfigMap(name: string): Start {
  return ensure(
    (view) => !findObject(view, `/registry/configmaps/default/${name}`),
    `kubectl delete configmap ${name}`,
  );
}

/** Deletes the reader's attempt at a Deployment, so that the step's solution can create it. */
export function withoutDeployment(name: string): Start {
  return ensure(
    (view) => !findObject(view, `/registry/deployments/default/${name}`),
    `kubectl delete deployment ${name}; sleep 5`,
  );
}
