/* What to say when nothing has happened, and after news that has no details of its own. */
import { componentsOf } from '../../../../labs/observers/account/components.ts';
import { qualifiedName } from '../../../../labs/observers/account/event-wording.ts';
import { quorumOf } from '../../../../labs/observers/account/quorum.ts';
import { plural } from '../../../ui/plural.ts';
import { formatVersions } from './api-servers.ts';
import { describeAppOutage } from './outages.ts';
import {
  formatAppReplicas,
  formatMembers,
  formatPods,
  hasReplicas,
  isApiUp,
  isLive,
} from './phrases.ts';
import { isDrawn, news, type Moment, type Sentence } from './sentence.ts';

export function formatOverview(moment: Moment): string {
  const { scene, untaught } = moment;
  const isTaught = !untaught?.some(({ anchor }) => anchor === 'member');
  const isAboutEtcd =
    !scene.cluster || (quorumOf(scene).members > 1 && isTaught && isDrawn(moment, 'etcd'));
  const versions = formatVersions(scene);
  if (versions) return versions;
  return isAboutEtcd ? `${formatMembers(scene)}.` : formatAppReplicas(scene);
}

/** In a lab that's only etcd, or that has a pair of load balancers. */
function formatLeader({ isOpening, scene }: Moment): string | undefined {
  const holder = scene.machines.find(({ heldAddresses }) => heldAddresses?.length);
  if (holder) return `${holder.name} holds the virtual IP.`;
  const leader = componentsOf(scene).find(({ role }) => !scene.cluster && role === 'leader');
  return leader && !isOpening
    ? `${formatMembers(scene)}. Its leader is ${leader.host}.`
    : undefined;
}

/** Pods that aren't ready may only be starting, but until they are, the cluster isn't "healthy". */
export function describeHealthy(moment: Moment): Sentence {
  const { scene } = moment;
  const { pods = [], workloads = [] } = scene.cluster ?? {};
  const short = workloads.find((one) => hasReplicas(one) && one.ready < one.desired!);
  const unready = pods.filter((pod) => isLive(pod) && !pod.isReady && !pod.owner);
  const waiting = { rest: '', tone: 'waiting' } as const;
  if (short) {
    const desired = plural(short.desired!, 'pod');
    const lead = `${short.kind} ${qualifiedName(short)} has ${short.ready} of ${desired} ready`;
    const about = { kind: 'workload', namespace: short.namespace, name: short.name } as const;
    return { ...waiting, about, lead };
  }
  if (unready[0])
    return {
      ...waiting,
      about: { kind: 'pods', problem: 'unready' },
      lead: `${formatPods(unready, 'isn’t', 'aren’t')} ready`,
    };
  // The API may list a pod as ready that isn't running, even if no Service routes to it.
  const outage = describeAppOutage(scene, []);
  if (outage) return outage;
  const { health } = scene;
  const isKnown = !health || (isApiUp(scene) && health.app?.level !== 'unknown');
  return {
    ...news(
      { kind: 'healthy' },
      isKnown ? 'The cluster is healthy' : 'Every component is running',
      formatLeader(moment) ?? formatOverview(moment),
    ),
    isIdle: true,
  };
}
