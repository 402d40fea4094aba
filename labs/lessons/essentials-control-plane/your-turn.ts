/*
 * The page stops either the scheduler or the controller manager in secret, so these checks accept
 * both, and no message names one.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { countShopPods } from '../kit/essentials/shop.ts';
import { ensure } from '../kit/starts/starts.ts';
import {
  advising,
  anyOf,
  goal,
  look,
  output,
  provided,
  sent,
  statusOf,
  waiting,
  type RunCheck,
} from '../kit/tasks/index.ts';

const SUSPECTS = ['kube-scheduler', 'kube-controller-manager'];
const WANTED = 4;

function statusesOf({ machines }: Scene): string[] {
  const hosts = machines.filter(({ role }) => role === 'control-plane');
  return hosts.flatMap((host) => SUSPECTS.map((name) => statusOf(host, name)));
}

const isBroken = (scene: Scene): boolean =>
  statusesOf(scene).some((status) => status.startsWith('stop'));

const countRunning = ({ machines }: Scene): number =>
  machines.reduce((sum, machine) => sum + countShopPods(machine), 0);

function findUnbroken({ scene }: Pick<LabView, 'scene'>): string | undefined {
  return isBroken(scene) ? undefined : 'Before you do, select “Break something”.';
}

/** The failure only shows if the reader asks for more pods than are running. */
function findEnough({ scene }: LabView): string | undefined {
  const running = countRunning(scene);
  if (running < WANTED) return undefined;
  return `The shop already has ${running} pods, so ask for more than that.`;
}

function findOtherCount(view: LabView): string | undefined {
  const desired = desiredReplicas(view, 'shop') ?? 0;
  const enough = findEnough(view);
  if (enough) return desired > countRunning(view.scene) ? undefined : enough;
  return desired === WANTED ? undefined : `The shop asks for ${desired}, not ${WANTED}.`;
}

export const fewerThanFour = ensure(
  ({ scene }) => countRunning(scene) < WANTED,
  'kubectl apply -f shop.yaml; sleep 10',
);

export const scaleUp: RunCheck = advising(
  (view) => findUnbroken(view) ?? findEnough(view),
  provided(
    (program, view) => findUnbroken(program) ?? findOtherCount(view),
    sent('update', 'deployments/shop'),
  ),
);

export const seeProgress: RunCheck = advising(
  findUnbroken,
  provided(
    findUnbroken,
    anyOf(
      look('pods/shop-*', undefined, { isAnyEnough: true }),
      look('replicasets/shop-*', undefined, { isAnyEnough: true }),
      look('deployments/shop'),
      output({
        by: /kubectl (get ev(ents?)?|events|rollout status)\b/,
        what: 'what happened to the shop',
        shows: /\bshop\b|Waiting for deployment/,
      }),
    ),
  ),
);

/** The page starts the component again when the reader names it. */
export const repaired = goal(({ scene }) => {
  if (isBroken(scene)) return '';
  return statusesOf(scene).every((status) => status === 'running') ? undefined : waiting();
});
