/**
 * The kubelet lab. The reader creates a Deployment, stops a kubelet, waits for its pods to be
 * evicted and starts it again. `curl` shows what is running; the Node and Pod objects show what the
 * API reports.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { findPod } from '../kit/checks/api-objects.ts';
import { checklists, ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView, Lesson, ProgramRun } from '../kit/definition/lesson.ts';
import { CREATE_DEPLOYMENT, GET_PODS, matches, ran, requested } from '../kit/checks/programs.ts';
import { deploymentSpec, keptIfWorking } from '../kit/starts/specs.ts';
import { answering, ensure, stopped } from '../kit/starts/starts.ts';
import { crash } from './crash-loop.ts';
import { EVICTION_US, givenUp, returns, silent } from './node-failure.ts';
import { words } from './steps.ts';
import { adviseSpread, hasSilent, silenceOf, workersWithReplicas } from './workers.ts';
import { checkYourTurn } from './your-turn.ts';

const DELETE_MIRROR = /^DELETE .*\/pods\/kube-apiserver-/;
const INSPECT_KUBELET = /(systemctl .*\b(status|is-active|show|cat)|journalctl|pgrep) .*kubelet/;

/** After an eviction, all replicas are on one worker. Recreating them spreads them over both. */
const spread = ensure(
  ({ scene }) => workersWithReplicas(scene) > 1,
  'kubectl delete deployment shop --ignore-not-found; ' +
    'kubectl create deployment shop --image=nginx --replicas=3; sleep 10',
);

/** Deletes `shop` unless it runs on both workers, so that the solution can create it again. */
const noUnspreadDeployment = ensure(
  (view) =>
    workersWithReplicas(view.scene) > 1 ||
    findObject(view, '/registry/deployments/default/shop') === undefined,
  'kubectl delete deployment shop; sleep 5',
);

const pods: Checklist = {
  tasks: [
    { check: checkSpread },
    { check: checkListed },
    ranOnce((program) => matches(program, INSPECT_KUBELET) && program.machine !== 'workstation'),
  ],
  formerGoal: (view) => (checkSpread(view) ?? checkListed(view)) === undefined,
};

const mirror: Checklist = {
  tasks: [
    { check: (view) => (findPod(view, 'crash') ? '' : undefined) },
    ranOnce(({ machine, output }) => machine === 'cp-1' && output.includes('kube-apiserver.yaml')),
    ranOnce((program) => requested(program, DELETE_MIRROR)),
    { check: (view) => (sawContainers(view) ? undefined : '') },
  ],
  formerGoal: sawContainers,
};

export const lesson: Lesson = {
  words,
  seed: 'kubelet-1',
  topology: stackedTopology(1, 2),
  ...checklists(words, {
    pods,
    crash,
    mirror,
    silent,
    'given-up': givenUp,
    returns,
    'your-turn': { tasks: [{ check: checkYourTurn }] },
  }),
  starts: {
    pods: [keptIfWorking(deploymentSpec('shop', 'nginx', 3)), noUnspreadDeployment],
    crash: [ensure((view) => !findPod(view, 'crash'), 'kubectl delete pod crash')],
    silent: [answering],
    'given-up': [spread, stopped('worker-1', 'kubelet')],
    returns: [
      spread,
      stopped('worker-1', 'kubelet'),
      ensure((view) => silenceOf(view) >= EVICTION_US, 'sleep 380'),
    ],
  },
};

function checkSpread({ scene, programs }: LabView): string | undefined {
  const scenes = [scene, ...programs.map((program) => program.scene)];
  if (Math.max(...scenes.map(workersWithReplicas)) > 1) return undefined;
  // Until the first replica is running, the task's own text is enough.
  return workersWithReplicas(scene) === 0 && !hasSilent(scene) ? '' : adviseSpread(scene);
}

function checkListed({ programs }: LabView): string | undefined {
  const made = programs.findIndex(
    (program) => ran(program, CREATE_DEPLOYMENT) || workersWithReplicas(program.scene) > 0,
  );
  const isLook = (program: ProgramRun): boolean =>
    ran(program, GET_PODS) || ran(program, /kubectl (get|describe|rollout status) deploy/);
  return made !== -1 && programs.slice(made).some(isLook) ? undefined : '';
}

function sawContainers({ programs }: LabView): boolean {
  const deleted = programs.findIndex((program) => requested(program, DELETE_MIRROR));
  return deleted !== -1 && programs.slice(deleted).some((one) => ran(one, /crictl .*\bps\b/));
}
