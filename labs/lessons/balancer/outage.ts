/*
 * Checks for the steps with the load balancer off. `curl` shows whether the application still runs,
 * whatever the API says.
 */
import { findLostSite, isLostSite } from '../kit/checks/checks.ts';
import { isNodeReady } from '../kit/checks/node-status.ts';
import { matches } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  advising,
  anyOf,
  apiFails,
  explainFailure,
  facts,
  look,
  miss,
  once,
  request,
  secondsDown,
  toHost,
  waiting,
} from '../kit/tasks/index.ts';
import type { RunCheck } from '../kit/tasks/index.ts';

/** The node-monitor-grace-period of 50 s, plus tolerationSeconds of 300 s. */
const EVICTION_SECONDS = 350;
const TOO_SOON = 'That was too soon. Try again once `lb` has been off for six minutes.';
const PODS_GONE =
  'The pods are gone. With `lb` on, run `kubectl apply -f web.yaml`. Then power it off again.';
/** The tests' other formats would go through the load balancer. */
const DIRECT_ONLY = { formats: [] };
const website = toHost('worker-1', 80);

export const isLate = ({ scene }: LabView): boolean => secondsDown(scene, 'lb') >= EVICTION_SECONDS;

const isDirect = ({ addresses, scene }: ProgramRun): boolean =>
  scene.machines.some(
    ({ address, role }) => role === 'control-plane' && addresses.includes(address),
  );

const fails = apiFails();

export const kubectlFails: RunCheck = {
  ...fails,
  judgeRun: (program, view) =>
    matches(program, /kubectl /) && isDirect(program)
      ? miss('That bypassed the load balancer. Try it without `--server` first.')
      : fails.judgeRun(program, view),
};

const needsBypass: RunCheck = {
  judgeRun: (program) =>
    explainFailure(program) && !isDirect(program)
      ? miss('That didn’t reach an API server. Add `--server=https://cp-1:6443`.')
      : undefined,
};

export const silentWorkers: RunCheck = anyOf(
  once(
    (view) => !isNodeReady(view, 'worker-1') && !isNodeReady(view, 'worker-2'),
    'The workers were still `Ready`. Give it a minute.',
    look('nodes', { ...facts.nodeStatus, ...DIRECT_ONLY }),
  ),
  needsBypass,
);

export const evictedPods: RunCheck = anyOf(
  once(isLate, TOO_SOON, look('pods', { ...facts.podStatus, ...DIRECT_ONLY })),
  needsBypass,
);

export const siteResponds: RunCheck = once(
  isLate,
  TOO_SOON,
  advising(
    ({ scene }) => findLostSite(scene) && PODS_GONE,
    request({ to: website, otherwise: PODS_GONE }),
  ),
);

export const siteLost: RunCheck = advising(
  ({ scene }) =>
    scene.machines.some((host) => host.name === 'worker-1' && isLostSite(host))
      ? undefined
      : waiting(),
  request({
    to: website,
    outcome: 'fails',
    otherwise: 'The website still responds. Wait a minute, and try again.',
  }),
);
