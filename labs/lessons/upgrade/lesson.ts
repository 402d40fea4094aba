/**
 * The upgrade lab. The reader takes a prebuilt HA cluster from the previous Kubernetes version to
 * the latest, while a service on the workstation calls the shop and logs each result. The checks
 * read the versions from the API and the nodes' packages, and the failures from that log.
 */
import {
  stackedTopology,
  withFiles,
  withKubeadm,
  withSetup,
  withVersion,
} from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { Check, Lesson } from '../kit/definition/lesson.ts';
import { anyOrder } from '../kit/definition/needs.ts';
import { doneBy, ensure, type Start } from '../kit/starts/starts.ts';
import { checkKubelet, checkPackage } from './nodes.ts';
import {
  apply,
  checkApply,
  checkControlPlane,
  checkKubelets,
  isSwitched,
  kubelets,
  otherNodes,
  plan,
  skew,
  worker,
} from './procedure.ts';
import { DEPLOY_SHOP, isTrafficRunning, shopFiles, START_TRAFFIC } from './shop.ts';
import { words } from './steps.ts';
import { checkLastWorker, isAllOnLastWorker, RETRY } from './your-turn.ts';

const solutionOf = (step: string): string[] =>
  words.steps.find(({ id }) => id === step)!.solution.map(String);
const after = (step: string, check: Check): Start =>
  doneBy((view) => check(view) === undefined, solutionOf(step));

const [switchRepository, installKubeadm] = solutionOf('plan');
const switched = ensure(isSwitched, switchRepository!);
const installed = ensure((view) => !checkPackage(view, 'cp-1', 'kubeadm'), installKubeadm!);
const applied = [switched, installed, after('apply', checkApply)];
const controlPlaneDone = [...applied, after('control-plane', checkControlPlane)];
const serving = [
  ensure(
    (view) => findObject(view, '/registry/services/specs/default/shop') !== undefined,
    DEPLOY_SHOP,
  ),
  ensure(({ scene }) => isTrafficRunning(scene), START_TRAFFIC),
];
const uncordoned = (node: string): Start =>
  ensure(
    (view) => !findObject(view, `/registry/minions/${node}`)?.spec?.['unschedulable'],
    `kubectl uncordon ${node}`,
  );
const noBudget = ensure(
  (view) => !view.objects?.('/registry/poddisruptionbudgets/default/').length,
  'kubectl delete pdb --all',
);
const kubeletsDone = [...controlPlaneDone, after('kubelets', checkKubelets), ...serving, noBudget];

const cluster = withVersion(withKubeadm(stackedTopology(3, 2)), 'previous');

export const lesson: Lesson = {
  words,
  seed: 'upgrade-1',
  writtenFor: 'v1.36.3',
  topology: withSetup(
    withFiles(cluster, shopFiles),
    'kubectl delete -f web.yaml --wait=false && rm web.yaml',
    DEPLOY_SHOP,
    START_TRAFFIC,
  ),
  ...checklists(words, {
    plan,
    apply,
    skew,
    'control-plane': otherNodes,
    kubelets,
    worker,
    'your-turn': { tasks: [{ check: checkLastWorker }] },
  }),
  needs: anyOrder(words, {
    kubelets: ['control-plane'],
    worker: ['control-plane'],
    'your-turn': ['control-plane'],
  }),
  starts: {
    apply: [switched, installed],
    skew: applied,
    'control-plane': applied,
    kubelets: controlPlaneDone,
    worker: [...kubeletsDone, uncordoned('worker-2')],
    'your-turn': [
      ...kubeletsDone,
      uncordoned('worker-2'),
      after('worker', (view) => checkKubelet(view, 'worker-1')),
      ensure(({ scene }) => isAllOnLastWorker(scene), RETRY),
    ],
  },
};
