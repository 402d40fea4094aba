/* The guided steps' checks. */
import type { Scene } from '../../observers/scene-shape.ts';
import { countMembersDown, countPoweredOff } from '../kit/checks/checks.ts';
import { ran } from '../kit/checks/programs.ts';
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
