import type { Node } from '../../cluster/api/index.ts';
import { STORAGE_MANIFEST } from '../../topology/with-storage.ts';
import { findPod, isReady, livePods, readObject } from '../kit/checks/api-objects.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, keyExists, stopped, type Start } from '../kit/starts/starts.ts';
import {
  findClaim,
  findVolumeOf,
  hasOrders,
  listVolumes,
  oldVolumesWithOrders,
} from './volumes.ts';

export const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';
const CACHE_CLAIM = '/registry/persistentvolumeclaims/default/cache-data';
export const DB = '/registry/statefulsets/default/db';

const APPLY_DB = 'kubectl apply -f db.yaml; sleep 5; kubectl rollout status sts db --timeout=2m';
export const TAKE_ORDER = 'kubectl exec db-0 -- redis-cli incr orders';
const DELETE_DB =
  'kubectl delete sts db --ignore-not-found; ' +
  'kubectl delete pvc data-db-0 data-db-1 --ignore-not-found --timeout=2m; sleep 5';

export function findNode(view: LabView, name: string): Node | undefined {
  return readObject<Node>(view, `/registry/minions/${name}`);
}

export function isOutOfService(view: LabView): boolean {
  return (
    findNode(view, 'worker-1')?.spec?.taints?.some(({ key }) => key === OUT_OF_SERVICE) ?? false
  );
}

export function isProvisionerUp(view: LabView): boolean {
  const deployment = findObject(view, '/registry/deployments/kube-system/lab-provisioner');
  return Boolean(deployment?.status?.['readyReplicas']);
}

function schedulable(node: string): Start {
  return ensure((view) => !findNode(view, node)?.spec?.unschedulable, `kubectl uncordon ${node}`);
}

/** The starting conditions that all steps share. */
export const working: readonly Start[] = [
  ensure((view) => !isOutOfService(view), `kubectl taint node worker-1 ${OUT_OF_SERVICE}-`),
  schedulable('worker-1'),
  ensure(
    (view) =>
      isProvisionerUp(view) &&
      ['local', 'nfs'].every((name) => findObject(view, `/registry/storageclasses/${name}`)),
    `kubectl apply -f ${STORAGE_MANIFEST}; sleep 15`,
  ),
];

const cacheRunning = ensure(
  (view) => livePods(view, 'cache-').some(isReady),
  'kubectl apply -f claim.yaml -f cache.yaml; kubectl rollout status deploy cache --timeout=2m',
);

const dbRunning = ensure((view) => isReady(findPod(view, 'db-0')), APPLY_DB);

/**
 * Starting state: the named pods are on worker-1, running or evicted, and worker-2 is schedulable.
 */
export function onWorker1(...names: string[]): Start[] {
  const isThere = (view: LabView, name: string): boolean => {
    const pod = findPod(view, name);
    return pod?.spec.nodeName === 'worker-1' && pod.status?.phase === 'Running';
  };
  return [
    ...working,
    ensure(
      (view) => names.every((name) => isThere(view, name)),
      `kubectl cordon worker-2; kubectl delete pod -l app=db; ${APPLY_DB}`,
    ),
    schedulable('worker-2'),
  ];
}

export function evicted(name: string): Start[] {
  return [
    ...onWorker1(name),
    stopped('worker-1', 'kubelet'),
    ensure(
      (view) => Boolean(findPod(view, name)?.metadata.deletionTimestamp),
      `kubectl wait --for=jsonpath='{.metadata.deletionTimestamp}' pod/${name} --timeout=7m`,
    ),
  ];
}

const ordersSaved = ensure((view) => {
  const volume = findVolumeOf(view, 'data-db-0');
  return volume !== undefined && hasOrders(view, volume);
}, TAKE_ORDER);

/**
 * Releases any volume that the reader reserved for `data-db-0`, since the new claim could bind to
 * it. Setting a stale UID in `claimRef` makes the volume `Released`.
 */
const noneReserved = ensure(
  (view) =>
    !listVolumes(view).some(
      ({ spec, status }) => spec.claimRef?.name === 'data-db-0' && status?.phase === 'Available',
    ),
  "for pv in $(kubectl get pv | awk '/Available.*data-db-0/ {print $1}'); do " +
    `kubectl patch pv $pv -p '{"spec":{"claimRef":{"uid":"deleted"}}}'; done; sleep 20`,
);

const retained = ensure(
  (view) => oldVolumesWithOrders(view).length > 0,
  [
    APPLY_DB,
    TAKE_ORDER,
    "kubectl patch pv $(kubectl get pvc data-db-0 -o jsonpath='{.spec.volumeName}') " +
      `-p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`,
    DELETE_DB,
  ].join('; '),
);

export const noVolume = [
  ...working,
  ensure((view) => !findPod(view, 'scratch'), 'kubectl delete pod scratch'),
];

export const claim = [
  ...working,
  ensure(
    (view) => !findVolumeOf(view, 'cache-data'),
    'kubectl delete -f cache.yaml -f claim.yaml --ignore-not-found',
  ),
  keyExists(CACHE_CLAIM, 'kubectl apply -f claim.yaml'),
];

export const outlive = [...working, cacheRunning];

export const reclaim = [...working, dbRunning, ordersSaved];

export const yourTurn = [
  ...working,
  ensure((view) => !findObject(view, DB) && !findClaim(view, 'data-db-0'), DELETE_DB),
  noneReserved,
  retained,
];
