/** Checks the rack maintenance task, in which the reader must shrink etcd to a single member. */
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export function checkShrunk({ scene }: LabView): string | undefined {
  const on = scene.machines.filter(({ name, isOn }) => isOn && /^etcd-[23]$/.test(name));
  if (on.length > 0) return `Still powered on: ${on.map(({ name }) => `\`${name}\``).join(', ')}.`;
  const survivor = scene.machines.find(({ name }) => name === 'etcd-1');
  const member = survivor?.units.find(({ etcd, isFrozen }) => etcd && !isFrozen)?.etcd;
  if (member === undefined) return 'etcd isn’t running on `etcd-1`.';
  // Count the voters, because a leader that has lost its peers keeps its role for a moment.
  if (member.voters.length > 1) {
    return (
      `\`etcd-1\` is one of ${member.voters.length} members, which isn’t a quorum. Power the ` +
      'hosts back on and try another way.'
    );
  }
  return member.role === 'leader' && countServing(scene, 'kube-apiserver') > 0
    ? undefined
    : 'Both hosts are off, but no API server is ready yet.';
}
