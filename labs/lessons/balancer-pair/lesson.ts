/**
 * The second lab of the load balancer chapter: two load balancers share a virtual IP, and the
 * reader powers off the one that holds it. The check looks at who holds the IP, not at node status,
 * because the failover is over before any node could become NotReady.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { virtualTopology } from '../../topology/spec.ts';
import { checklists, ranOnce, setUp } from '../kit/checklists/index.ts';
import { holds } from '../kit/checklists/tasks.ts';
import type { LabView, Lesson } from '../kit/definition/lesson.ts';
import { GET_NODES, ran, wasRun } from '../kit/checks/programs.ts';
import { words } from './steps.ts';
import { checkOutOfRotation } from './your-turn.ts';

const ADDRESSES = /ip (.* )?(a|addr|address)\b|hostname -I/;

export const lesson: Lesson = {
  words,
  seed: 'balancer-pair-1',
  topology: virtualTopology(3, 2),
  ...checklists(words, {
    holder: {
      tasks: [
        ranOnce(
          (one) => ran(one, ADDRESSES) && /\b10\.0\.0\.10\b/.test(one.output),
          (view) => (wasRun(view, ADDRESSES) ? 'That host doesn’t have it. Try another.' : ''),
        ),
      ],
      formerGoal: (view) => wasRun(view, ADDRESSES),
    },
    'taken-over': {
      breaks: /^lb-/,
      tasks: [
        setUp(checkHolderOff),
        holds((view) =>
          view.programs.some((one) => ran(one, GET_NODES) && hasFailedOver(view, one.scene)),
        ),
      ],
    },
    'your-turn': {
      breaks: /^(lb-|cp-3)/,
      tasks: [holds(({ scene }) => findOff(scene) === undefined), { check: checkOutOfRotation }],
    },
  }),
  starts: {},
};

function findFormerHolder({ programs }: LabView, at: Scene): string {
  const before = programs.findLast((one) => one.atUs <= at.atUs && !findOff(one.scene));
  // `lb-1` has the higher priority, so it holds the virtual IP at the start.
  return (before && findHolder(before.scene)) ?? 'lb-1';
}

function hasFailedOver(view: LabView, at: Scene): boolean {
  return findOff(at) === findFormerHolder(view, at) && findHolder(at) !== undefined;
}

function checkHolderOff(view: LabView): string | undefined {
  const name = findOff(view.scene);
  if (name === findFormerHolder(view, view.scene)) return undefined;
  return name
    ? `\`${name}\` was the standby, so nothing failed over. Power it on, and the other one off.`
    : '';
}

function findOff({ machines }: Scene): string | undefined {
  return machines.find(({ isOn, role }) => role === 'balancer' && !isOn)?.name;
}

function findHolder({ machines }: Scene): string | undefined {
  return machines.find(({ heldAddresses, isOn }) => isOn && heldAddresses?.length)?.name;
}
