/* What a stale entry in etcd's member list does: it keeps a new member out, and costs a vote. */
import type { EtcdView } from '../../../cluster/etcd/index.ts';
import { etcdctlOn } from '../../../topology/empty-host.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { findCommand } from '../blame/actions.ts';
import { blameDeletion, keyOf } from '../blame/objects.ts';
import { causeOf, latestOf, type Evidence, type Finding } from '../finding.ts';
import { readComponentLog } from '../logs.ts';
import type { World } from '../world.ts';
import { hostAt, resolve } from './addresses.ts';
import { blameReset } from './joins.ts';
import { findNode } from './nodes.ts';

export const TOO_MANY_LEARNERS = /too many learner/;
/** How etcd exits when it starts without data, under the ID of a member that had some. */
const LOST_ITS_LOG = /tocommit|already been bootstrapped/;

interface Listed {
  readonly id: string;
  readonly address: string;
  readonly host: ObservedHost | undefined;
  readonly hasStarted: boolean;
  readonly isLearner: boolean;
  readonly evidence: Evidence;
}

/** As a member that has a leader lists them. */
export function listMembers(world: World): Listed[] {
  const witness = world
    .hostsOf('etcd')
    .find((host) => world.view<EtcdView>(host, 'etcd')?.leaderId);
  if (!witness) return [];
  const etcdctl = etcdctlOn(world.cluster.topology, witness.machine);
  return world
    .view<EtcdView>(witness, 'etcd')!
    .members()
    .map(({ ID, isLearner, name, peerURLs: [url = ''] }) => {
      const { address } = resolve(witness, url.replace(/^\w+:\/\//, ''));
      return {
        id: ID,
        address,
        host: hostAt(world, witness, address),
        hasStarted: name !== '',
        isLearner,
        evidence: [`ssh ${witness.name} ${etcdctl} member list`, address],
      };
    });
}

/** For a host that was reset, but whose member from before the reset is still listed. */
export function whyMemberLeftOver(world: World, host: ObservedHost): Finding | undefined {
  const member = listMembers(world).find((listed) => listed.host === host && listed.hasStarted);
  if (!member) return undefined;
  const reset = findCommand(world, 'kubeadm', / reset\b/, host);
  const isRefused =
    reset !== undefined &&
    (world.changes.goodStartsUs.get(`${host.name}/etcd`) ?? -1) < reset.atUs &&
    readComponentLog(world, host, 'etcd').some(
      ({ atUs, text }) => atUs > reset.atUs && LOST_ITS_LOG.test(text),
    );
  if (!isRefused && (host.process('etcd') || host.hasRun('etcd'))) return undefined;
  const text = `etcd still lists the old member of ${host.name}, whose data is gone.`;
  return {
    text,
    mechanism: text,
    remarks: ['A new member can’t take its place until it has been removed.'],
    place: `${host.name}/etcd`,
    topic: 'quorum',
    evidence: member.evidence,
    causes: [causeOf(reset, `reset ${host.name} without removing its etcd member`)],
    next: `It stays listed until you run \`etcdctl member remove ${member.id}\`. Then reset ${host.name}, and join it again.`,
    otherwise: 'Remove it with `etcdctl member remove`.',
  };
}

/** For a host that was taken out of the cluster, by a reset or by deleting its Node. */
export function whyMemberRetired(world: World, host: ObservedHost): Finding | undefined {
  const { name } = host;
  const status = world.component(host, 'etcd')?.status;
  const reset = status === 'absent' ? blameReset(world, host) : undefined;
  const deletion = !findNode(world, name) && blameDeletion(world, keyOf('Node', undefined, name));
  if (!reset && !(deletion && status === 'off')) return undefined;
  const member = listMembers(world).find((listed) => listed.host === host);
  if (!member?.hasStarted || member.isLearner) return undefined;

  let remark: string | undefined;
  if (host.role === 'etcd') remark = '`kubeadm reset` doesn’t remove a member of an external etcd.';
  else if (!reset) remark = 'Deleting a Node doesn’t remove its etcd member.';
  else if (deletion && deletion.origin!.number < reset.origin!.number)
    remark =
      '`kubeadm reset` needs the Node to remove the member, and that had been deleted first.';
  return {
    text: `${name} has left the cluster, but its etcd member was never removed.`,
    effect: 'it still counts toward the size of a quorum',
    remarks: [remark],
    place: `${name}/etcd`,
    topic: 'quorum',
    evidence: member.evidence,
    causes: [reset],
    next: `etcd lists ${name} until you run \`etcdctl member remove ${member.id}\`. Do that before you add a replacement.`,
    otherwise: 'Remove it with `etcdctl member remove`.',
  };
}

/** For a request to add a learner that etcd turned down, because it has as many as it allows. */
export function whyLearnersWait(world: World): Finding[] {
  return listMembers(world)
    .filter(({ isLearner }) => isLearner)
    .map(({ address, evidence, hasStarted, host, id }) => {
      const state = hasStarted ? 'hasn’t been promoted' : 'has never started';
      const text = `etcd already has a learner at ${address}, which ${state}, and it allows no more.`;
      const names = [address, host?.name ?? address].join('|').replaceAll('.', '\\.');
      const added = findCommand(world, 'etcdctl', new RegExp(`member add.*//(${names})\\b`));
      const joined = host && findCommand(world, 'kubeadm', / join\b/, host);
      const remedy = hasStarted ? 'promote' : 'remove';
      return {
        text,
        mechanism: text,
        place: host && `${host.name}/etcd`,
        topic: 'quorum',
        evidence,
        causes: [
          latestOf([
            causeOf(added, `added a learner at ${address}`),
            causeOf(joined, `began a \`kubeadm join\` on ${host?.name} that didn’t finish`),
          ]),
        ],
        next: `It blocks new learners until you run \`etcdctl member ${remedy} ${id}\`.`,
        otherwise: 'Look for it in `etcdctl member list`.',
      };
    });
}
