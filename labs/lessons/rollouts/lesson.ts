/**
 * The rollouts lab. The reader updates a Deployment, rolls back a bad image, drains a node, orphans
 * a ReplicaSet and removes a stale finalizer. Later steps replace the Deployment's pods, so the
 * checks also use events and what the reader's programs printed.
 */
import { stackedTopology, withSetup } from '../../topology/spec.ts';
import { livePods } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { asSpecified, deploymentSpec } from '../kit/starts/specs.ts';
import { keyExists, ensure } from '../kit/starts/starts.ts';
import { adopt, finalizer, held, HELD, orphan, STAGING } from './deletion.ts';
import { findShop, hasWorkingPredecessor, isRolledOut, isStuck } from './deployment.ts';
import { budget, BUDGET, drain, findBudgets } from './drain.ts';
import { words } from './steps.ts';
import { stuck, undo, update } from './updates.ts';

/** A namespace with a finalizer that no controller will ever remove. */
const CREATE_STAGING = [
  'kubectl create namespace staging',
  'kubectl create configmap dns-record -n staging --from-literal=host=staging.example.com',
  'kubectl patch configmap dns-record -n staging ' +
    `-p '{"metadata":{"finalizers":["example.com/dns-cleanup"]}}'`,
];

const RECREATE_SHOP =
  'kubectl delete deployment,rs -l app=shop; ' +
  'kubectl create deployment shop --image=nginx:1.28 --replicas=4; ' +
  'kubectl rollout status deployment shop --timeout=1m';

const schedulable = ensure(
  (view) => !findObject(view, '/registry/minions/worker-2')?.spec?.['unschedulable'],
  'kubectl uncordon worker-2',
);
const healthy = ensure(
  (view) => isRolledOut(view) && findShop(view)?.spec?.['replicas'] === 4,
  RECREATE_SHOP,
);
const badRelease = ensure(
  (view) => isStuck(view) && hasWorkingPredecessor(view),
  `${RECREATE_SHOP}; kubectl set image deployment/shop nginx=nginx:1.82; sleep 15`,
);
const noBudget = ensure(
  (view) => findBudgets(view).length === 0 && !findObject(view, BUDGET),
  'kubectl delete pdb --all',
);

/** A budget only blocks the drain if the node has a pod that it covers. */
const onBothWorkers = ensure(
  ({ scene }) =>
    scene.machines.some(
      ({ name, userPods }) => name === 'worker-1' && userPods?.some((one) => one.name === 'shop'),
    ),
  `kubectl uncordon worker-1; ${RECREATE_SHOP}`,
);
const strictBudget = ensure(
  (view) =>
    findBudgets(view).length === 1 &&
    findObject(view, BUDGET)?.spec?.['minAvailable'] !== undefined,
  'kubectl delete pdb --all; kubectl create pdb shop --selector=app=shop --min-available=4',
);
const orphaned = ensure(
  (view) => findShop(view) === undefined && livePods(view, 'shop-').length > 0,
  `${RECREATE_SHOP}; kubectl delete deployment shop --cascade=orphan`,
);
const released = ensure(
  (view) => !findObject(view, HELD),
  `kubectl patch configmap held -p '{"metadata":{"finalizers":null}}'; ` +
    'kubectl delete configmap held --ignore-not-found',
);

export const lesson: Lesson = {
  words,
  seed: 'rollouts-1',
  topology: withSetup(stackedTopology(1, 2), ...CREATE_STAGING),
  ...checklists(words, { update, stuck, undo, budget, drain, orphan, adopt, held, finalizer }),
  starts: {
    update: [schedulable, asSpecified(deploymentSpec('shop', 'nginx:1.27', 4))],
    stuck: [schedulable, healthy],
    undo: [schedulable, badRelease],
    budget: [schedulable, healthy, onBothWorkers, noBudget],
    drain: [schedulable, healthy, strictBudget],
    orphan: [schedulable, healthy],
    adopt: [schedulable, orphaned],
    held: [released],
    finalizer: [keyExists(STAGING, CREATE_STAGING.join('; '))],
  },
};
