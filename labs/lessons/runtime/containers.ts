/* The steps that list containers, and stop one and then the runtime itself. */
import { parseTimestamp, type Node } from '../../cluster/api/index.ts';
import { findPod, readObject, wallSecondsOf } from '../kit/checks/api-objects.ts';
import { findLostSite } from '../kit/checks/checks.ts';
import { matches } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  anyOf,
  facts,
  goal,
  look,
  miss,
  once,
  otherTarget,
  output,
  reached,
} from '../kit/tasks/index.ts';

const CONTAINER_ID = /\b[\da-f]{13}/;
const STOP = /crictl .*\b(stop|rm)p?\b/;

/** A command that doesn't exist starts no program, so this reads the screen. */
export const triedDocker = goal(({ commands, latestLine, running }) => {
  if (!latestLine?.shown().includes('docker: command not found')) return '';
  const { line = '', machine = '' } = commands.at(-1) ?? {};
  const sessions = (running?.() ?? []).map(({ command }) => command);
  return [line, machine, ...sessions].some((text) => text.includes('worker-1'))
    ? undefined
    : 'Try it on `worker-1`, with `ssh`.';
});

const crictlPs = {
  by: /crictl /,
  about: [/\bps\b/, 'The subcommand that lists containers is `ps`.'],
} as const;

export const listContainers = output({
  ...crictlPs,
  on: 'worker-1',
  what: 'the node’s containers',
  shows: CONTAINER_ID,
});

const apiServer = { ...crictlPs, on: 'cp-1', what: 'the API server’s container' };

export const findApiServer = anyOf(
  output({ ...apiServer, shows: /kube-apiserver/ }),
  output({ ...apiServer, by: /crictl .*apiserver/, shows: CONTAINER_ID }),
);

const statusOfWeb = (view: LabView) => findPod(view, 'web-1')?.status?.containerStatuses?.[0];

/** The kubelet restarts it within seconds, so this also accepts the pod's record of the exit. */
export const nginxStopped = reached((view, { before, programs }) => {
  const exitedAt = parseTimestamp(statusOfWeb(view)?.lastState?.terminated?.finishedAt);
  if (exitedAt !== undefined && exitedAt >= Math.floor(wallSecondsOf(before))) return undefined;
  const last = programs.findLast((one) => matches(one, STOP));
  if (last === undefined) return '';
  if (last.code !== 0) return miss('That failed. Use the ID in the first column of `crictl ps`.');
  if (last.machine !== 'worker-1')
    return otherTarget(`That was on \`${last.machine}\`. Stop the one on \`worker-1\`.`);
  return findLostSite(last.scene)?.name === 'worker-1'
    ? undefined
    : 'That wasn’t the running nginx container.';
});

export const seeRestart = once(
  (view) => (statusOfWeb(view)?.restartCount ?? 0) > 0,
  'No pod has restarted yet. Look again in a few seconds.',
  look('pods/web-1', facts.restarts),
);

function isNotReady(view: LabView): boolean {
  const { conditions = [] } = readObject<Node>(view, '/registry/minions/worker-1')?.status ?? {};
  return conditions.some(({ status, type }) => type === 'Ready' && status !== 'True');
}

export const seeNotReady = once(
  isNotReady,
  'It’s still `Ready`. Look again in a moment.',
  look('nodes/worker-1', { ...facts.nodeStatus, shows: /NotReady|Ready +False/ }),
);
