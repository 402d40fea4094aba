/* Rewords a fault or a change when the scene also shows what led to it. */
import { quorumOf } from '../../../../labs/observers/account/quorum.ts';
import { componentsOf, findComponent, findHost } from '../../../diagram/scene/scene-queries.ts';
import { formatOperated, operationsOf } from './operations.ts';
import { formatApp } from './outages.ts';
import { formatHosts, formatQuorum, formatTakeover } from './phrases.ts';
import type { Moment, Sentence } from './sentence.ts';

type Wording = Partial<Pick<Sentence, 'lead' | 'rest'>> | undefined;

const RULES: readonly ((moment: Moment, sentence: Sentence) => Wording)[] = [
  afterRestore,
  afterManifestChange,
  behindOutage,
  afterRenewal,
  besideServer,
  besideMember,
  afterMemberStart,
  afterReconnecting,
  afterThrottling,
];

export function withMechanism(moment: Moment, sentence: Sentence): Sentence {
  for (const rule of RULES) {
    const wording = rule(moment, sentence);
    const text = Object.values(wording ?? {}).join(' ');
    if (wording && !moment.untaught?.some(({ pattern }) => pattern.test(text)))
      return { ...sentence, ...wording };
  }
  return sentence;
}

function afterRestore(moment: Moment, { lead }: Sentence): Wording {
  const { scene } = moment;
  const restore = scene.cluster?.operations?.findLast(({ kind }) => kind.endsWith('restore'));
  if (!restore) return undefined;
  const hosts = formatOperated(moment, restore.kind);
  const { available, hasQuorum } = quorumOf(scene);
  if (hosts && available === 0 && lead.startsWith('The API is down'))
    return { lead: `The API is down while etcd is restored from a snapshot on ${hosts}` };
  if (hosts === restore.host && hasQuorum && available > 1 && lead.includes('separate cluster'))
    return {
      lead: `Only ${hosts} was restored, so its etcd is a separate cluster`,
      rest: `The other ${available} members carry on without it.`,
    };
  const isForgotten = scene.cluster!.pods.some(
    ({ createdUs, isOrphan }) => isOrphan && createdUs < restore.startUs,
  );
  return isForgotten && restore.kind === 'restore' && lead.endsWith('isn’t in the API')
    ? { rest: 'A restore rolled etcd back, and the kubelet hasn’t noticed.' }
    : undefined;
}

function afterManifestChange(moment: Moment, { lead }: Sentence): Wording {
  const { scene } = moment;
  const name = 'kube-apiserver';
  const { detail, host = '' } = operationsOf(moment, 'manifest').at(-1) ?? {};
  if (detail !== name || !quorumOf(scene).hasQuorum) return undefined;
  if (findComponent(scene, { host, name })?.status !== 'crashing') return undefined;
  if (!lead.startsWith(`The API is down: the API server on ${host}`)) return undefined;
  return {
    lead: 'The API is down: the API server’s manifest changed',
    rest: 'The kubelet stopped the old pod, and the new one crashes.',
  };
}

function behindOutage(moment: Moment, { lead }: Sentence): Wording {
  const { events = [], scene } = moment;
  const { available, hasQuorum, members } = quorumOf(scene);
  const servers = componentsOf(scene).filter(({ name }) => name === 'kube-apiserver');
  if (lead.includes('client certificate has expired') && formatOperated(moment, 'renew'))
    return { rest: 'kubeadm renewed only the files on the nodes.' };
  if (lead.includes('raised its NOSPACE') && events.some(({ subject }) => subject === 'alarm'))
    return { rest: 'Its data, including old revisions, reached the quota.' };
  if (lead.startsWith('Some writes fail') && hasQuorum && available < members && scene.links[0])
    return { rest: `Only the side with ${available} of ${members} members can commit.` };
  const quorum = events.findLast(({ subject }) => subject === 'quorum');
  if (lead.startsWith('Writes fail') && quorum?.text.includes('is waiting'))
    return { rest: 'A new cluster has no leader until a majority has started.' };
  const off = findHost(scene, /^The API is down: (\S+) is powered off$/.exec(lead)?.[1]);
  const isHealthy =
    hasQuorum && servers.every(({ problem, status }) => status === 'running' && !problem);
  if (off?.role !== 'balancer' || !isHealthy) return undefined;
  return scene.cluster!.pods.some(({ isEvicted, isRunning }) => isEvicted && isRunning)
    ? { rest: 'The evicted pods still run, because their kubelets can’t reach the API.' }
    : { rest: `The API servers are healthy, but cut off. ${formatApp(scene)}`.trimEnd() };
}

/** The controller manager reads its kubeconfig only at startup. */
function afterRenewal({ scene }: Moment, { lead, victims }: Sentence): Wording {
  if (lead !== 'No controller manager is active' || !victims) return undefined;
  const managers = componentsOf(scene).filter(({ name }) => name === 'kube-controller-manager');
  return managers.every(({ problem }) => problem === 'cert expired')
    ? { rest: `Each still uses its expired certificate, so ${victims[0]} is missing a pod.` }
    : undefined;
}

/** What one failed API server of several means for the other components on its node. */
function besideServer(moment: Moment, { lead, subject = '', tone }: Sentence): Wording {
  const { events = [], scene } = moment;
  const [host = '', name] = subject.split('/');
  if (tone === 'bad' || scene.health?.api?.level !== 'up') return undefined;
  const backend = events.findLast((one) => one.subject === `backend/${host}`);
  if (lead.includes('NotReady: its API server') && backend?.text.includes(`${host} down`))
    return { rest: 'The load balancer avoids it, but the node’s kubelet calls it directly.' };
  if (name !== 'kube-apiserver' || !lead.startsWith(`The API server on ${host} `)) return undefined;
  const takeover = formatTakeover(moment).replace('The controller manager on ', '');
  if (
    takeover &&
    events.some(({ text }) => text.startsWith(`kube-controller-manager on ${host} exited`))
  )
    return { rest: `Its controller manager couldn’t renew the Lease and exited, and ${takeover}` };
  const { available, members } = quorumOf(scene);
  const isStopped = findComponent(scene, { host, name })?.status === 'stopped';
  const isChecked = operationsOf(moment, 'read-topology').length > 0;
  return isStopped &&
    isChecked &&
    available === members &&
    findComponent(scene, { host, name: 'etcd' })?.role
    ? { rest: `The API still works, and so does the etcd member on ${host}.` }
    : undefined;
}

/** What losing or regaining an etcd member means for the components that depend on it. */
function besideMember({ events = [], scene }: Moment, { lead, subject }: Sentence): Wording {
  const servers = componentsOf(scene).filter(({ name }) => name === 'kube-apiserver');
  if (!servers[1] || servers.some(({ problem, status }) => problem ?? status !== 'running'))
    return undefined;
  const { available, members } = quorumOf(scene);
  if (
    available < members &&
    findHost(scene, subject)?.role === 'etcd' &&
    lead.includes('still works')
  )
    return { rest: `${formatQuorum(scene)}. Every API server uses the ones left.` };
  const host = /^etcd on (\S+) is running again$/.exec(lead)?.[1];
  const isUnaided = events.every((one) => one.subject !== `kube-apiserver on ${host}`);
  return host && isUnaided && events.some(({ text }) => text.endsWith(`marked ${host} up.`))
    ? { rest: `Its API server recovered by itself. ${formatQuorum(scene)}.` }
    : undefined;
}

/** A member that has just come back is newer than one that's still stopped. */
function afterMemberStart({ events = [], scene }: Moment, { lead, tone }: Sentence): Wording {
  if (tone !== 'good' || !/^etcd on \S+ is stopped$/.test(lead)) return undefined;
  const latest = events.findLast(({ subject }) => subject.startsWith('etcd on '));
  const host = /^etcd on (\S+) is running\.$/.exec(latest?.text ?? '')?.[1];
  return host && findComponent(scene, { host, name: 'etcd' })?.status === 'running'
    ? { lead: `etcd on ${host} is running again` }
    : undefined;
}

function afterReconnecting({ events = [], scene }: Moment, { lead }: Sentence): Wording {
  const back = findHost(scene, /^(\S+) is back$/.exec(lead)?.[1]);
  if (back?.role !== 'balancer') return undefined;
  const nodes = events
    .slice(events.findLastIndex(({ subject }) => subject === `power/${back.name}`))
    .flatMap(({ subject }) => /^stopped\/(.+)/.exec(subject)?.[1] ?? []);
  return nodes[0]
    ? { rest: `On ${formatHosts(nodes)}, the kubelet reconnected and stopped the evicted pods.` }
    : undefined;
}

function afterThrottling({ scene, sinceUs = Infinity }: Moment, { lead, tone }: Sentence): Wording {
  const { apiHistory, apiServers = [] } = scene.cluster ?? {};
  const wasThrottling = apiHistory?.servers.some(
    ({ samples }) => samples.findLast(({ endUs }) => endUs <= sinceUs)?.rejected,
  );
  const isIdle = apiServers.every(({ load }) => load?.cpu === 0);
  return wasThrottling && isIdle && tone === 'good' && /replaced|rolled|rollout/.test(lead)
    ? { rest: 'The load is gone: the API servers are idle, with nothing left to throttle.' }
    : undefined;
}
