/* The steps on resource requests: five replicas that don't fit, and the rollout that fixes it. */
import type { Deployment } from '../../cluster/api/index.ts';
import { livePods, readObject } from '../kit/checks/api-objects.ts';
import { setUp, type Checklist } from '../kit/checklists/index.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { GET_PODS, ran } from '../kit/checks/programs.ts';
import { ensure, type Start } from '../kit/starts/starts.ts';
import { findWritten } from './programs.ts';

const BIG = '/registry/deployments/default/big';
const REPLICAS = 5;
/** Matches a request for one CPU or more, such as `"cpu":"1"` or `"cpu":"1000m"`. */
const WHOLE_CPU = /\bcpu\W+([1-9]\d*(?![\dm])|[1-9]\d{3,}m)/;
const PART_OF_CPU = /\bcpu\W+(0?\.\d|\d{1,3}m)/;
const READ_DEPLOYMENT = /kubectl (get|describe) (deploy|rs|replicaset)/;
const REPLACE_PODS = /kubectl (delete|rollout restart) /;
/** Long enough for a rollout of five pods to get as far as it can. */
const ROLLOUT_US = 15_000_000;
const NEEDS_FIVE =
  'This step needs five replicas. Run `kubectl scale deployment big --replicas=5`.';

export const full: Checklist = {
  tasks: [{ check: checkCreated }, { check: checkFilled }, { check: checkCounted }],
  formerGoal: (view) =>
    (checkCreated(view) ?? checkFilled(view)) === undefined && findCounts(view).length > 0,
};

export const fit: Checklist = {
  tasks: [{ check: checkLowered }, setUp(checkListed), { check: checkAllRunning }],
};

export const fitStarts: readonly Start[] = [
  ensure(
    (view) => requestOf(view) === 1 && desiredReplicas(view, 'big') === REPLICAS,
    'kubectl delete deployment big --ignore-not-found; sleep 5; ' +
      'kubectl create deployment big --image=nginx --replicas=5; ' +
      'kubectl set resources deployment big --requests=cpu=1; sleep 20',
  ),
];

/** The CPUs that each new pod of `big` requests. A limit alone also sets the request. */
function requestOf(view: LabView): number {
  const resources = readObject<Deployment>(view, BIG)?.spec.template.spec.containers[0]?.resources;
  const cpu = String(resources?.requests?.['cpu'] ?? resources?.limits?.['cpu'] ?? 0);
  return Number.parseFloat(cpu) / (cpu.endsWith('m') ? 1_000 : 1);
}

const findFilled = ({ programs }: LabView): number =>
  programs.findIndex((program) => findWritten(program, WHOLE_CPU));

function checkCreated(view: LabView): string | undefined {
  // Solving a later step deletes `big`, so it's enough that it has existed.
  if (!view.history?.(BIG).length) {
    return findFilled(view) === -1 ? '' : 'There is no Deployment `big`. Create it first.';
  }
  return (desiredReplicas(view, 'big') ?? REPLICAS) < REPLICAS ? NEEDS_FIVE : undefined;
}

function checkFilled(view: LabView): string | undefined {
  if (findFilled(view) !== -1) return undefined;
  return requestOf(view) > 0 ? 'Each replica must request a whole CPU.' : '';
}

function findCounts(view: LabView): ProgramRun[] {
  const since = view.programs.slice(findFilled(view));
  return since.filter((one) => ran(one, GET_PODS) || ran(one, READ_DEPLOYMENT));
}

function checkCounted(view: LabView): string | undefined {
  const counts = findCounts(view);
  const filledUs = view.programs[findFilled(view)]!.atUs;
  const isSettled = ({ atUs, output }: ProgramRun): boolean =>
    atUs - filledUs >= ROLLOUT_US ||
    (output.match(/^big-/gm)?.length === REPLICAS &&
      output.match(/^big-.*Running/gm)?.length === 4);
  if (counts.some(isSettled)) return undefined;
  return counts.length > 0 ? 'The pods were still being replaced. Look again in a moment.' : '';
}

function checkLowered(view: LabView): string | undefined {
  if (desiredReplicas(view, 'big') === undefined || findFilled(view) === -1) {
    return 'This continues from the previous step, which creates `big` and sets its request.';
  }
  const cpus = requestOf(view);
  if (cpus === 0) return 'Without a request, nothing is reserved for these pods. Request `500m`.';
  if (cpus > 2) return `That’s ${cpus} CPUs. Half a CPU is \`500m\`, with the \`m\`.`;
  if (cpus >= 1) return '';
  // Two workers hold five pods only if one of them holds three.
  return cpus * 3 > 2 ? 'A worker has room for only two of those. Request `500m`.' : undefined;
}

function checkListed({ programs }: LabView): string | undefined {
  const lowered = programs.findIndex((program) => findWritten(program, PART_OF_CPU));
  return programs.slice(lowered).some((program) => ran(program, GET_PODS)) ? undefined : '';
}

function checkAllRunning(view: LabView): string | undefined {
  const { spec, status, metadata } = readObject<Deployment>(view, BIG)!;
  if ((spec.replicas ?? 1) < REPLICAS) return NEEDS_FIVE;
  if (livePods(view, 'big-').some((pod) => pod.spec.nodeName === 'cp-1')) {
    return 'A replica is on the control-plane node. Keep them on the workers.';
  }
  const counts = [status?.replicas, status?.updatedReplicas, status?.readyReplicas];
  const isCurrent = status?.observedGeneration === metadata.generation;
  if (isCurrent && counts.every((count) => count === spec.replicas)) return undefined;
  const last = view.programs.findLast((one) => ran(one, REPLACE_PODS) && /big/.test(one.command));
  const hasTried = last !== undefined && view.scene.atUs - last.atUs > ROLLOUT_US;
  return hasTried ? 'That freed no CPU. The running pods still have all of it.' : '';
}
