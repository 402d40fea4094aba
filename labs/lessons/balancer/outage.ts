/*
 * The steps with the load balancer off. `curl` shows whether the application still runs, whatever
 * the API says.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { holds, KUBECTL_READ, optional } from '../kit/checklists/tasks.ts';
import {
  EARLIEST_EVICTION_US,
  findLostSite,
  isLostSite,
  listScenes,
} from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { GET_NODES, GET_PODS, matches, ran, visitedWorkers } from '../kit/checks/programs.ts';

/** The node-monitor-grace-period of 50 s, plus tolerationSeconds of 300 s. */
export const EVICTION_US = 350_000_000;
/** The earliest a worker becomes `NotReady`, since its last heartbeat may already be 10 s old. */
const SILENT_US = 40_000_000;
const breaks = /^lb/;

const isListed = (one: ProgramRun): boolean => ran(one, GET_NODES) && !hasBalancer(one.scene);
const isLate = ({ scene }: ProgramRun): boolean => offForUs(scene) >= EARLIEST_EVICTION_US;
const wasOff = (view: LabView): boolean => listScenes(view).some((at) => !hasBalancer(at));

export const dark: Checklist = {
  breaks,
  tasks: [
    optional(holds(({ scene }) => !hasBalancer(scene))),
    optional(ranOnce((one) => matches(one, KUBECTL_READ) && !hasBalancer(one.scene))),
    {
      ...ranOnce(
        (one) =>
          isListed(one) && offForUs(one.scene) >= SILENT_US && !/worker-\d +Ready/.test(one.output),
        ({ programs }) =>
          programs.some(isListed) ? 'The workers were still `Ready`. Give it a minute.' : '',
      ),
      isWaiting: (scene) => offForUs(scene) < SILENT_US * 1.5,
    },
  ],
  formerGoal: ({ programs }) =>
    programs.some((one) => isListed(one) && offForUs(one.scene) >= SILENT_US),
};

export const givenUp: Checklist = {
  breaks,
  tasks: [
    {
      ...optional(ranOnce((one) => ran(one, GET_PODS) && isLate(one), adviseOnWait)),
      isWaiting: (scene) => !hasBalancer(scene) && offForUs(scene) < EVICTION_US,
    },
    ranOnce((one) => one.code === 0 && isVisit(one) && isLate(one), adviseOnWait),
  ],
};

export const returned: Checklist = {
  breaks,
  tasks: [
    {
      check: (view) =>
        wasOff(view) ? (hasBalancer(view.scene) ? undefined : '') : 'Power off `lb` first.',
    },
    { check: checkSiteLost, isWaiting: (scene) => findLostSite(scene) === undefined },
  ],
};

function adviseOnWait({ scene }: LabView): string {
  if (findLostSite(scene))
    return (
      'The pods are gone. With `lb` on, run `kubectl apply -f web.yaml`. Then power ' +
      'it off again.'
    );
  return hasBalancer(scene) ? 'This step needs `lb` off.' : '';
}

function checkSiteLost({ programs }: LabView): string | undefined {
  const off = programs.findIndex((one) => !hasBalancer(one.scene));
  const visits = programs
    .slice(off)
    .filter((one) => off !== -1 && isVisit(one) && hasBalancer(one.scene));
  if (visits.some((one) => visitedWorkers(one).some(isLostSite))) return undefined;
  return visits.length > 0 ? 'The website still responds. Wait a minute, and try again.' : '';
}

function hasBalancer({ machines }: Scene): boolean {
  return machines.some(({ role, isOn }) => role === 'balancer' && isOn);
}

function isVisit(program: ProgramRun): boolean {
  return visitedWorkers(program).length > 0;
}

/** How many microseconds the load balancer has been off, or 0 if it's on. */
export function offForUs({ atUs, machines }: Scene): number {
  const { lostPowerUs = atUs } = machines.find(({ role }) => role === 'balancer') ?? {};
  return atUs - lostPowerUs;
}
