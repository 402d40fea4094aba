/* In a healthy cluster, what the reader has just looked up chooses which part to describe. */
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import {
  componentsOf,
  findComponent,
  findHost,
} from '../../../../labs/observers/account/components.ts';
import {
  formatMembers,
  nameHosts,
} from '../../../../labs/observers/account/problem-wording/phrases.ts';
import { formatList } from '../../../ui/format-list.ts';
import { plural } from '../../../ui/plural.ts';
import { factsOf } from './events.ts';
import { describeOperation, type Wordings, type Words } from './operations.ts';
import type { Moment, Sentence } from './sentence.ts';

const AUTHORITY_USES: Readonly<Record<string, string>> = {
  ca: 'the Kubernetes API',
  'etcd/ca': 'etcd',
  'front-proxy-ca': 'the front proxy',
};

const WORDINGS: Wordings = {
  'read-topology': describeTopology,
  'read-certificates': (_, { detail = '', host }) => {
    const uses = detail.split(',').map((name) => `one for ${AUTHORITY_USES[name]}`);
    return uses[1]
      ? [`${host} has ${uses.length} separate CAs`, `There’s ${formatList(uses)}.`]
      : undefined;
  },
  'read-containers': ({ focus, scene }, { host }) => [
    // A focus draws containerd only on the workers.
    `containerd runs the containers on ${focus && findHost(scene, host)?.role !== 'worker' ? 'every node' : host}`,
    'crictl asked it directly, through the CRI, as the kubelet does.',
  ],
  'read-leases': ({ scene }) => {
    const leader = formatRunning(scene, 'kube-controller-manager', 'leader');
    const standbys = formatRunning(scene, 'kube-controller-manager', 'standby');
    if (!leader || !standbys) return undefined;
    return [
      `The controller manager on ${leader} holds the Lease`,
      `It’s on standby on ${standbys}. Every API server is active.`,
    ];
  },
};

export function describeInspection(moment: Moment): Sentence | undefined {
  const sentence = describeOperation(moment, WORDINGS);
  return sentence && { ...sentence, isIdle: true };
}

/** Says what a change did to the controller manager's Lease, once the reader has checked. */
export function withLease(moment: Moment, change: Sentence): Sentence {
  const [{ scene }, { about }] = [moment, change];
  if (!describeOperation(moment, { 'read-leases': WORDINGS['read-leases']! })) return change;
  const name = 'kube-controller-manager';
  const leader = formatRunning(scene, name, 'leader');
  if (factsOf(moment, 'leader').some((one) => one.name === name))
    return { ...change, rest: `The controller manager on ${leader} now holds the Lease.` };
  const isServer = about.kind === 'component-back' && about.name === 'kube-apiserver';
  const isStandby =
    isServer && findComponent(scene, { host: about.host, name })?.role === 'standby';
  const rest = isStandby
    ? `That node’s controller manager is a standby: ${leader} keeps the Lease.`
    : `The controller manager’s Lease stays with ${leader}.`;
  return { ...change, rest };
}

function formatRunning(scene: Scene, name: string, role?: string): string {
  const found = componentsOf(scene).filter(
    (one) => one.name === name && one.status === 'running' && (!role || one.role === role),
  );
  return found[0] ? nameHosts(found.map(({ host }) => host)) : '';
}

function describeTopology({ scene, untaught }: Moment): Words {
  const { members } = scene.cluster!.etcd;
  const hosts = formatRunning(scene, 'etcd');
  if (members < 2) return undefined;
  if (scene.machines.some(({ role }) => role === 'etcd'))
    return [
      `etcd’s ${plural(members, 'member')} run on hosts of their own`,
      `${hosts} aren’t Kubernetes nodes.`,
    ];
  // Essentials lists the members to teach quorum, before it names the topologies.
  const lead = untaught?.[0] ? formatMembers(scene) : 'etcd is stacked';
  return hosts === formatRunning(scene, 'kube-apiserver')
    ? [lead, `${hosts} each run both an API server and an etcd member.`]
    : undefined;
}
