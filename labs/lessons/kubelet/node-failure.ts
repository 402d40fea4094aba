/* The three steps in which a worker's kubelet stops, its pods are evicted, and it comes back. */
import type { Node } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import { EARLIEST_EVICTION_US, inspectedThenReached, viewAt } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  GET_NODES,
  GET_PODS,
  HTTP_CLIENT,
  kubectlOn,
  matches,
  ran,
  requested,
  visitedWorkers,
} from '../kit/checks/programs.ts';
import {
  adviseSpread,
  hasEnded,
  hasSilent,
  isSilent,
  silenceOf,
  workersWithReplicas,
} from './workers.ts';

/** The controller manager's node-monitor-grace-period of 50 s, plus tolerationSeconds of 300 s. */
export const EVICTION_US = 350 * 1_000_000;
/** The node controller checks every 5 s, so by then the node is certain to be `NotReady`. */
const NOTICED_US = 56 * 1_000_000;

/**
 * A node turns `NotReady` 50 s after its last heartbeat. That heartbeat can be 10 s old when the
 * kubelet stops, so the earliest is 40 s after the stop.
 */
const NOT_READY_US = 40 * 1_000_000;

const READ_NODES = kubectlOn('get|describe', 'no|nodes?');
const NEEDS_STOP = 'This step needs the kubelet on `worker-1` stopped.';
const breaks = /worker-\d\/kubelet/;

export const silent: Checklist = {
  breaks,
  tasks: [
    setUp(({ scene }) => (hasSilent(scene) ? undefined : '')),
    {
      ...ranOnce(
        (one) =>
          ran(one, READ_NODES) && hasSilent(one.scene) && /NotReady|Unknown/.test(one.output),
        adviseNotNoticed,
      ),
      isWaiting: (scene, view) => hasSilent(scene) && silenceOf(view) < NOTICED_US,
    },
    { check: checkStillServing },
  ],
  formerGoal: ({ programs }) =>
    programs.some(hasVisitedSilent) &&
    programs.some((one, at) => matches(one, GET_NODES) && silenceAt(programs, at) >= NOT_READY_US),
};

export const givenUp: Checklist = {
  breaks,
  tasks: [
    setUp(checkEvicted, (scene) => hasSilent(scene) && workersWithReplicas(scene) > 1),
    {
      ...ranOnce(
        (one) => ran(one, GET_PODS) && /Terminating.* 10\.\d+\./.test(one.output),
        adviseIps,
      ),
      isSetup: true,
    },
    { check: checkEvictedAnswer },
  ],
  formerGoal: (view) =>
    view.programs.some(
      (one, at) =>
        (hasVisitedPod(one) || hasVisitedSilent(one)) &&
        silenceAt(view.programs, at) >= EARLIEST_EVICTION_US,
    ),
};

export const returns: Checklist = {
  breaks,
  tasks: [{ check: checkRestarted }, { check: checkCaughtUp }],
};

function silenceAt(programs: readonly ProgramRun[], at: number): number {
  return silenceOf(viewAt(programs, at));
}

function adviseNotNoticed(view: LabView): string | undefined {
  if (!hasSilent(view.scene)) return NEEDS_STOP;
  const wasEarly = view.programs.some((one) => ran(one, READ_NODES) && hasSilent(one.scene));
  if (!wasEarly) return undefined;
  return silenceOf(view) < NOTICED_US
    ? 'The control plane hasn’t noticed yet.'
    : 'List them again.';
}

function checkStillServing({ programs, scene }: LabView): string | undefined {
  const isLate = (one: ProgramRun, at: number): boolean =>
    hasVisitedSilent(one) && silenceAt(programs, at) >= NOT_READY_US;
  if (programs.some(isLate)) return undefined;
  return hasSilent(scene) ? '' : NEEDS_STOP;
}

function checkEvicted(view: LabView): string | undefined {
  const { scene } = view;
  if (workersWithReplicas(scene) < 2) return adviseSpread(scene);
  if (!hasSilent(scene)) return NEEDS_STOP;
  return silenceOf(view) < EVICTION_US + NOTICED_US - NOT_READY_US ? '' : undefined;
}

function adviseIps({ programs }: LabView): string | undefined {
  const isListed = programs.some((one) => ran(one, GET_PODS) && one.output.includes('Terminating'));
  return isListed ? 'That list doesn’t show the pods’ IPs. Add `-o wide`.' : undefined;
}

function checkEvictedAnswer(view: LabView): string | undefined {
  const { programs } = view;
  const late = programs.filter(
    (one, at) =>
      (hasVisitedSilent(one) || hasVisitedPod(one)) &&
      silenceAt(programs, at) >= EARLIEST_EVICTION_US,
  );
  if (late.some((one) => isToSilentNode(view, one))) return undefined;
  if (late.length === 0) return '';
  const problem = hasVisitedSilent(late.at(-1)!) ? 'That was `web-1`' : 'That pod is healthy';
  return `${problem}. Use the IP of a \`Terminating\` \`shop\` pod.`;
}

function checkRestarted({ programs, scene }: LabView): string | undefined {
  if (hasSilent(scene)) return '';
  return programs.some((one) => hasSilent(one.scene))
    ? undefined
    : 'No kubelet has been stopped yet. This continues from the previous two steps.';
}

function checkCaughtUp(view: LabView): string | undefined {
  const { programs, scene } = view;
  const first = programs.findIndex((program) => hasSilent(program.scene));
  const isLook = (program: ProgramRun, at: number): boolean =>
    at > first &&
    !hasSilent(program.scene) &&
    (ran(program, GET_PODS) || visitedWorkers(program).length > 0);
  if (inspectedThenReached(view, isLook, (at) => hasEnded(programs[first]!.scene, at))) {
    return undefined;
  }
  const isEvicted = programs.some((_, at) => silenceAt(programs, at) >= EARLIEST_EVICTION_US);
  return isEvicted || hasEnded(programs[first]!.scene, scene)
    ? ''
    : 'The kubelet is back, but has no evicted pods to stop. Keep it down for six minutes first.';
}

/** Whether the program got a response from a worker whose kubelet is down. */
function hasVisitedSilent(program: ProgramRun): boolean {
  return program.code === 0 && visitedWorkers(program).some(isSilent);
}

/** Whether a `curl` to a non-node address succeeded while a worker with pods had no kubelet. */
function hasVisitedPod(program: ProgramRun): boolean {
  return (
    matches(program, HTTP_CLIENT) &&
    requested(program, /^(GET|HEAD) /) &&
    visitedWorkers(program).length === 0 &&
    program.scene.machines.some((machine) => isSilent(machine) && machine.userPods !== undefined)
  );
}

/** Whether the program connected to the pod network, a /24, of a worker whose kubelet was down. */
function isToSilentNode(view: LabView, { addresses, scene }: ProgramRun): boolean {
  return scene.machines.filter(isSilent).some(({ name }) => {
    const cidr = readObject<Node>(view, `/registry/minions/${name}`)?.spec?.podCIDR;
    return cidr && addresses.some((address) => address.startsWith(cidr.replace(/0\/24$/, '')));
  });
}
