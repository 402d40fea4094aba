/* The steps that forward a port to a Service, and find that it's tied to one pod. */
import type { Checklist } from '../kit/checklists/index.ts';
import { deployed, exists, holds, run, see } from '../kit/checklists/tasks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { CHANGE_REPLICAS, findStarts, matches, ran } from '../kit/checks/programs.ts';
import { KUBELET_PORT } from './your-turn.ts';

const FORWARD = /kubectl port-forward /;
const LOCAL_VISIT = /(curl|wget) .*\b(localhost|127\.0\.0\.1):\d+/;
/** With fewer, they could all reach one pod by chance. */
const VISITS_MIN = 4;

export function isForwarding({ running }: LabView): boolean {
  return running?.().some((one) => matches(one, FORWARD)) ?? false;
}

const countAnswered = ({ programs }: LabView): number =>
  programs.filter((one) => ran(one, LOCAL_VISIT)).length;

function adviseForward(view: LabView): string | undefined {
  const closed = view.scene.machines.find(({ closedPorts }) => closedPorts?.includes(KUBELET_PORT));
  if (closed) return `Port ${KUBELET_PORT} of \`${closed.name}\` is still blocked. Open it first.`;
  const last = view.programs.findLast((one) => matches(one, LOCAL_VISIT));
  if (isForwarding(view))
    return last?.code ? 'That request failed. Use the port that you forwarded.' : undefined;
  return (
    'No port is being forwarded. Run `kubectl port-forward service/shop 8080:80 > ' +
    '/dev/null &`.'
  );
}

export const forward: Checklist = {
  tasks: [
    deployed('shop', 3),
    exists('/registry/services/specs/default/shop'),
    holds((view) => findStarts(view, FORWARD).length > 0),
    holds((view) => countAnswered(view) > 0, adviseForward),
  ],
};

export const onePod: Checklist = {
  tasks: [
    holds((view) => countAnswered(view) >= VISITS_MIN, adviseForward),
    holds(({ programs }) =>
      programs
        .slice(programs.findLastIndex((one) => ran(one, LOCAL_VISIT)))
        .some((one) => ran(one, /kubectl logs .*shop/)),
    ),
  ],
};

export const lost: Checklist = {
  requires: adviseForward,
  tasks: [
    run(CHANGE_REPLICAS),
    see(
      LOCAL_VISIT,
      ({ code }) => code !== 0,
      'That pod is still there. Delete all the `shop` pods, and try again.',
    ),
  ],
};
