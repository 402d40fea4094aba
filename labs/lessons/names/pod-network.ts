/* The steps that partition the workers, and take away one node's CNI configuration. */
import type { Scene } from '../../observers/scene-shape.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, holds, see, stateTask, when } from '../kit/checklists/tasks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { GET_NODES, matches, ran } from '../kit/checks/programs.ts';
import { isSentFromPod, needsTools } from './dns.ts';

/** How long a node can miss heartbeats before it's marked `NotReady`. */
const GRACE_US = 50_000_000;
const READ_NODE = /kubectl (describe|get) no/;

const isCut = ({ links }: Scene): boolean =>
  links.some(
    ({ from, state, to }) =>
      state === 'cut' && [from, to].every((host) => host.startsWith('worker-')),
  );
const isUnplugged = ({ machines }: Scene): boolean =>
  machines.some(({ hasLostPodNetwork }) => hasLostPodNetwork);
const isToPod = (program: ProgramRun): boolean =>
  isSentFromPod(program) && program.command.includes('10.244.');

/** How long the workers have been apart, since the first program that found them so. */
function apartForUs({ programs }: LabView, { atUs }: Scene): number {
  return atUs - (programs.find(({ scene }) => isCut(scene))?.startedUs ?? atUs);
}

export const partition: Checklist = {
  requires: needsTools,
  tasks: [
    stateTask(when(isCut)),
    see(
      isSentFromPod,
      (one) => isToPod(one) && one.code !== 0 && isCut(one.scene),
      'Use the IP of the `shop` pod that isn’t on the same node as `tools`.',
    ),
    {
      check: checkNodesListed,
      isWaiting: (scene, view) => apartForUs(view, scene) < GRACE_US,
    },
    holds(({ scene }) => !isCut(scene)),
  ],
};

function checkNodesListed(view: LabView): string | undefined {
  const lists = view.programs.filter((one) => ran(one, GET_NODES) && isCut(one.scene));
  if (lists.some(({ scene }) => apartForUs(view, scene) >= GRACE_US)) return undefined;
  if (!isCut(view.scene)) return 'The workers are connected again. Partition them first.';
  return lists.length > 0 ? 'That was too soon to tell. Look again after a minute.' : '';
}

function adviseOnRequest({ programs }: LabView): string {
  return /container not found|"tools" not found/.test(programs.findLast(isSentFromPod)!.output)
    ? '`tools` is gone: pods are evicted after five minutes on a `NotReady` node. Give the file ' +
        'its name back, create `tools` again, and send the request to any `shop` pod.'
    : 'Use the pod’s own IP, which starts with `10.244`.';
}

export const plugin: Checklist = {
  requires: needsTools,
  tasks: [
    stateTask(when(isUnplugged)),
    // This comes first because the node's pods are evicted after five minutes.
    added(see(isSentFromPod, (one) => isToPod(one) && one.code === 0, adviseOnRequest)),
    // In any order, since a saved lab may have done it before the request.
    added(
      ranOnce(
        (one) => matches(one, READ_NODE) && one.output.includes('cni plugin not initialized'),
        ({ programs }) =>
          programs.some((one) => matches(one, READ_NODE) && isUnplugged(one.scene))
            ? 'Describe the node. The kubelet takes up to 15 seconds to report it.'
            : undefined,
      ),
    ),
    stateTask(when((scene) => !isUnplugged(scene))),
  ],
};
