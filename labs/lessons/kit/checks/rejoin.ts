/* Diagnoses why a host hasn't joined an existing etcd cluster yet, for the rejoin tasks. */
import type { MachineSnapshot } from '../../../observers/scene-shape.ts';
import { manifestPath } from '../../../topology/static-pods.ts';
import type { LabView } from '../definition/lesson.ts';

const peerUrlOf = ({ address }: MachineSnapshot): string => `https://${address}:2380`;

/**
 * Returns a message about the first step of the join procedure that is missing or wrong, or
 * undefined once the host is a healthy voting member.
 */
export function findJoinObstacle(view: LabView, name: string): string | undefined {
  const { machines } = view.scene;
  const host = machines.find((machine) => machine.name === name)!;
  const members = view.members?.() ?? [];
  const stray = members.find(({ peerURLs }) => !machines.map(peerUrlOf).includes(peerURLs[0]!));
  if (stray) {
    return `etcd’s member list has a member at \`${stray.peerURLs[0]}\`, but no host has that URL.`;
  }
  const listed = members.find(({ peerURLs }) => peerURLs.includes(peerUrlOf(host)));
  if (!listed) return `\`${name}\` isn’t in etcd’s member list.`;
  const running = host.pods.find(({ etcd }) => etcd?.memberId === listed.ID)?.etcd;
  if (running?.leaderId !== undefined) {
    return listed.isLearner ? `\`${name}\` is still a learner, so it can’t vote.` : undefined;
  }
  return running
    ? `etcd has started on \`${name}\`. If it doesn’t find the leader soon, read its log.`
    : findStartObstacle(view, host, listed.name !== '');
}

function findStartObstacle(
  view: LabView,
  { name, units }: MachineSnapshot,
  hasStarted: boolean,
): string {
  const manifest = view.file?.(name, manifestPath('etcd'));
  const directory = /\bpath: (\/var\/lib\/\S+)/.exec(manifest ?? '')?.[1] ?? '/var/lib/etcd';
  const hasData = view.file?.(name, `${directory}/member/snap/db`) !== undefined;
  if (hasStarted && !hasData) {
    return `The member on \`${name}\` has lost its data, so it has to be removed and added again.`;
  }
  if (!hasStarted) {
    const isNew = manifest !== undefined && !/-initial-cluster-state="?existing/.test(manifest);
    const flag = 'its `--initial-cluster-state` tells etcd to start a new cluster';
    const left = `left data in \`${directory}\`, with another member ID`;
    const data = `An earlier start on \`${name}\` ${left}`;
    if (hasData && isNew) return `${data}, and ${flag}. Fix both while etcd is stopped.`;
    if (hasData) return `${data}. Stop etcd and delete it, even if you did that before.`;
    if (isNew) return `\`${name}\` is in the member list, but ${flag}.`;
  }
  if (manifest === undefined)
    return `\`${name}\` has no manifest for etcd in \`/etc/kubernetes/manifests\`.`;
  return units.some((unit) => unit.name === 'kubelet' && unit.state === 'active')
    ? `etcd isn’t running on \`${name}\` yet. If it keeps exiting, \`crictl logs\` there ` +
        'shows why. If no new container appears, restart the kubelet.'
    : `\`${name}\` has a manifest, but nothing is running it.`;
}
