/* The application in every Essentials lab: two replicas behind a NodePort Service. */
import type { Scene, MachineSnapshot } from '../../../observers/scene-shape.ts';
import { withFiles, withKubeadm, withSetup, type TopologySpec } from '../../../topology/spec.ts';
import { findObject } from '../checks/checks.ts';
import { fileReader } from '../loading/file-reader.ts';
import type { Check, LabView } from '../definition/lesson.ts';
import { ensure, type Start } from '../starts/starts.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

export function withShop(topology: TopologySpec): TopologySpec {
  return withSetup(
    withFiles(withKubeadm(topology), readFiles('shop.yaml')),
    'kubectl delete -f web.yaml',
    'kubectl apply -f shop.yaml',
  );
}

export function countShopPods({ isOn, userPods = [] }: MachineSnapshot): number {
  return isOn ? (userPods.find(({ name }) => name === 'shop')?.count ?? 0) : 0;
}

/** Whether more than one node runs a `shop` pod. */
export function isSpread({ machines }: Scene): boolean {
  return machines.filter((machine) => countShopPods(machine) > 0).length > 1;
}

/** True if the reader has deleted the Deployment or its Service, or scaled it to zero. */
function isShopMissing(view: LabView): boolean {
  // If even the `default` namespace can't be read, etcd is down and we can't tell.
  if (findObject(view, '/registry/namespaces/default') === undefined) return false;
  const replicas = findObject(view, '/registry/deployments/default/shop')?.spec?.['replicas'];
  return !replicas || findObject(view, '/registry/services/specs/default/shop') === undefined;
}

export const hasShop: Start = ensure(
  (view) => !isShopMissing(view),
  'kubectl apply -f shop.yaml; sleep 10',
);

/** The `findLoss` of every Essentials lab. */
export const findShopLoss: Check = (view) =>
  isShopMissing(view)
    ? 'The shop is gone. Bring it back with `kubectl apply -f shop.yaml`.'
    : undefined;
