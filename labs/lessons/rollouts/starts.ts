/* The states that this lab's steps start in. */
import { findObject } from '../kit/checks/checks.ts';
import { ensure } from '../kit/starts/starts.ts';
import { hasOrphansToKeep, HELD } from './deletion.ts';
import { findShop, hasWorkingPredecessor, isRolledOut, isStuck } from './deployment.ts';
import { BUDGET, findBudgets, hasPodToEvict, hasSpareNode, isStrict } from './drain.ts';

/** A namespace with a finalizer that no controller will ever remove. */
export const CREATE_STAGING = [
  'kubectl create namespace staging',
  'kubectl create configmap dns-record -n staging --from-literal=host=staging.example.com',
  'kubectl patch configmap dns-record -n staging ' +
    `-p '{"metadata":{"finalizers":["example.com/dns-cleanup"]}}'`,
];

const RECREATE_SHOP =
  'kubectl delete deployment,rs -l app=shop; ' +
  'kubectl create deployment shop --image=nginx:1.28 --replicas=4; ' +
  'kubectl rollout status deployment shop --timeout=1m';

export const schedulable = ensure(hasSpareNode, 'kubectl uncordon worker-2');
export const healthy = ensure(
  (view) => isRolledOut(view) && findShop(view)?.spec?.['replicas'] === 4,
  RECREATE_SHOP,
);
export const badRelease = ensure(
  (view) => isStuck(view) && hasWorkingPredecessor(view),
  `${RECREATE_SHOP}; kubectl set image deployment/shop nginx=nginx:1.82; sleep 15`,
);
export const noBudget = ensure(
  (view) => findBudgets(view).length === 0 && !findObject(view, BUDGET),
  'kubectl delete pdb --all',
);

/** A budget only blocks the drain if the node has a pod that it covers. */
export const onBothWorkers = ensure(hasPodToEvict, `kubectl uncordon worker-1; ${RECREATE_SHOP}`);
export const strictBudget = ensure(
  (view) => isStrict(view) && findObject(view, BUDGET)?.spec?.['minAvailable'] !== undefined,
  'kubectl delete pdb --all; kubectl create pdb shop --selector=app=shop --min-available=4',
);
export const orphaned = ensure(
  hasOrphansToKeep,
  `${RECREATE_SHOP}; kubectl delete deployment shop --cascade=orphan`,
);
export const released = ensure(
  (view) => !findObject(view, HELD),
  `kubectl patch configmap held -p '{"metadata":{"finalizers":null}}'; ` +
    'kubectl delete configmap held --ignore-not-found',
);
