/* The guided steps' checks. */
import type { Scene } from '../../observers/scene-shape.ts';
import { countMembersDown, countPoweredOff, inspectedThenReached } from '../kit/checks/checks.ts';
import { GET_NODES, ran } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { output, provided, waitUntil, type RunCheck, type StateCheck } from '../kit/tasks/index.ts';

const isWhole = (at: Scene): boolean => countMembersDown(at) + countPoweredOff(at) === 0;

export function countHostsOff({ machines }: Scene): number {
  return machines.filter(({ isOn, role }) => role === 'etcd' && !isOn).length;
}

export const members: RunCheck = provided(
  // etcdctl's errors name the endpoints too.
  (program) => (ran(program, /etcdctl /) ? undefined : 'That failed. Read the error.'),
  output({
    by: /etcdctl /,
    what: 'all the members',
    shows: (text, view) =>
      new Set(text.match(/(?<=etcd-|10\.0\.0\.4)\d/g)).size >= (view.members?.().length ?? 3),
    tip: 'Use `etcdctl member list`.',
  }),
);

export const etcdServers: RunCheck = output({
  by: /(e?grep|cat|less|more|head|tail|sed|awk|yq|vim?|view|nano|ps|pgrep|crictl|kubectl) /,
  what: '`--etcd-servers`',
  shows: /etcd-servers=\S*:2379/,
  tip: 'It’s in `kube-apiserver.yaml`, on a control-plane node.',
});

export const noLeader: RunCheck = output({
  by: /etcdctl /,
  what: 'the cause',
  shows: /no leader/,
  tip: 'Only `endpoint status` answers without a quorum. Run it on the host that’s on.',
});

export const allHealthy: StateCheck = waitUntil(
  ({ scene }) => isWhole(scene),
  ({ scene }) => (countHostsOff(scene) > 0 ? '' : undefined),
);

/* The goals that these steps had before they were checklists. */

export function listedWithoutMember({ programs }: LabView): boolean {
  return programs.some(
    (one) =>
      ran(one, GET_NODES) && countPoweredOff(one.scene) === 0 && countMembersDown(one.scene) === 1,
  );
}

export function listedAndRecovered(view: LabView): boolean {
  const lost = view.programs.findIndex(({ scene }) => countMembersDown(scene) >= 2);
  const isLook = (one: ProgramRun, at: number): boolean => at >= lost && ran(one, GET_NODES);
  return lost !== -1 && inspectedThenReached(view, isLook, isWhole);
}
