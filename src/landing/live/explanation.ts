/*
 * Explains the state of the front page's cluster. The text is derived from the current scene, so
 * it's accurate whatever the reader has broken.
 */
import type { ClusterState, Scene, MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { DEPLOYMENT, etcdLeaderOf, podsOf, replicasOf, type History } from './experiments.ts';
import { formatList } from '../../ui/format-list.ts';
import { plural } from '../../ui/plural.ts';

export interface Explanation {
  /** What has happened, in a few words. */
  readonly title: string;
  readonly text: string;
  readonly tone: 'good' | 'waiting' | 'bad';
  /** Set while the cluster waits for a timer. Normal speed resumes at `untilUs` at the latest. */
  readonly fastForward?: { readonly speed: number; readonly untilUs: number };
}

type ClusterScene = Scene & { readonly cluster: ClusterState };

const SECOND_US = 1_000_000;
/** Chosen so that each wait takes about five seconds: long enough to read its explanation. */
const SPEEDS = { deletion: 0.2, failover: 4, heartbeat: 10, eviction: 60 };
/** Longer than it takes to mark a node NotReady and evict its pods. */
const WAIT_MAX_US = 480 * SECOND_US;
/** kube-controller-manager's `--unhealthy-zone-threshold`. */
const UNHEALTHY_ZONE_THRESHOLD = 0.55;
/** How long to play a pod deletion in slow motion. The replacement normally starts much sooner. */
const SLOW_MOTION_US = 2 * SECOND_US;
const DELETE_TIMEOUT_US = 20 * SECOND_US;

/**
 * Explains the reader's latest action, unless an earlier one is more serious or still in progress.
 */
export function explain(seen: Scene, { deletion, restore }: History): Explanation {
  if (!seen.cluster) throw new Error('The front page needs a Kubernetes cluster.');
  const scene = { ...seen, cluster: seen.cluster };
  const lost = scene.machines
    .filter(({ isOn, role }) => !isOn && (role === 'worker' || role === 'control-plane'))
    .sort((a, b) => lostUs(b) - lostUs(a));
  const recovery = restore && lost.length === 0 && explainRecovery(scene, restore);
  if (recovery && !deletion) return recovery;
  const isDeletionLatest = deletion && lost.every((host) => lostUs(host) <= deletion.atUs);
  if (!scene.cluster.etcd.hasQuorum) {
    const outage = explainLostQuorum(scene, lost[0]);
    const isRefused =
      isDeletionLatest && replicasOf(scene).some(({ name }) => name === deletion.pod);
    return isRefused
      ? { ...outage, title: 'The pod can’t be deleted without an etcd quorum' }
      : outage;
  }
  const latestFirst = [
    ...(isDeletionLatest ? [inSlowMotion(explainDeletion(scene, deletion), deletion.atUs)] : []),
    ...lost.map((host) =>
      (host.role === 'worker' ? explainWorker : explainControlPlane)(scene, host),
    ),
  ];
  return (
    latestFirst.find(
      ({ tone, fastForward }) => tone === 'waiting' && scene.atUs < (fastForward?.untilUs ?? 0),
    ) ??
    (recovery || undefined) ??
    explainOtherFault(scene, lost) ??
    latestFirst.find(({ tone }) => tone === 'bad') ??
    latestFirst[0] ??
    explainHealthy(scene, restore)
  );
}

/** Slows the clock after a pod deletion. At normal speed, the replacement is too quick to see. */
function inSlowMotion(explanation: Explanation, sinceUs: number): Explanation {
  const fastForward = { speed: SPEEDS.deletion, untilUs: sinceUs + SLOW_MOTION_US };
  return explanation.tone === 'waiting' ? { ...explanation, fastForward } : explanation;
}

function explainHealthy(scene: ClusterScene, restore: History['restore']): Explanation {
  const nodes = new Set(replicasOf(scene).map(({ node }) => node));
  if (!restore) {
    const text =
      `The ${DEPLOYMENT} Deployment has ${readiness(scene)}. ` +
      'Try an experiment, or select anything in the diagram.';
    return { title: 'The cluster is healthy', text, tone: 'good' };
  }
  const [node] = nodes;
  const text =
    nodes.size === 1 && node !== undefined
      ? `Every replica stays on ${node}: Kubernetes doesn’t move running pods to rebalance them.`
      : `Every node is Ready, and ${DEPLOYMENT} has ${readiness(scene)}.`;
  return {
    title: `${formatList(restore.hosts)} ${restore.hosts.length > 1 ? 'are' : 'is'} back`,
    text,
    tone: 'good',
  };
}

function explainRecovery(
  scene: ClusterScene,
  { hosts, atUs }: NonNullable<History['restore']>,
): Explanation | undefined {
  const { nodes, components, etcd } = scene.cluster;
  const isStarting = components.some(
    ({ host, status, problem }) => hosts.includes(host) && (status !== 'running' || problem),
  );
  const isSettled =
    etcd.hasQuorum &&
    !isStarting &&
    nodes.every(({ isReady }) => isReady) &&
    podsOf(scene).every(
      ({ status, isReady, isRunning }) => status === 'Running' && isReady && isRunning,
    );
  if (isSettled || scene.atUs > atUs + WAIT_MAX_US) return undefined;
  return {
    title: `Powering on ${formatList(hosts)}`,
    text: 'After booting, each kubelet starts its pods and reports to the API server again.',
    ...waiting(SPEEDS.heartbeat, atUs),
  };
}

function explainLostQuorum(scene: ClusterScene, lost: MachineSnapshot | undefined): Explanation {
  const { available, members } = scene.cluster.etcd;
  const running = replicasOf(scene).filter(({ isRunning }) => isRunning).length;
  const pods =
    running > 0
      ? `, but ${plural(running, 'pod')} on the workers still ${running > 1 ? 'run' : 'runs'}`
      : '';
  return {
    title: 'etcd has lost quorum',
    text:
      `${available} of ${members} members isn’t a majority. ` +
      `Nothing can be created, deleted or rescheduled${pods}.`,
    tone: 'bad',
    // Skips the time until the remaining API server fails its health checks.
    ...(lost && {
      fastForward: { speed: SPEEDS.failover, untilUs: lostUs(lost) + 20 * SECOND_US },
    }),
  };
}

function explainDeletion(
  scene: ClusterScene,
  { pod, others, atUs }: NonNullable<History['deletion']>,
): Explanation {
  const replicas = replicasOf(scene);
  const name = shortName(pod);
  if (replicas.some((one) => one.name === pod)) {
    if (scene.atUs > atUs + DELETE_TIMEOUT_US)
      return {
        title: `${name} wasn’t deleted`,
        text: 'The request didn’t reach a working API server.',
        tone: 'bad',
      };
    return {
      title: `Deleting ${name}`,
      text: 'kubectl sends the request to the API server.',
      tone: 'waiting',
    };
  }
  const title = `${name} was deleted`;
  const added = replicas.findLast((one) => !others.includes(one.name));
  if (!added) {
    const text = 'The ReplicaSet is one pod short until its controller creates a replacement.';
    return { title, text, tone: 'waiting' };
  }
  const replacement = shortName(added.name);
  const created = `The ReplicaSet was one pod short, so its controller created ${replacement}`;
  if (added.node === undefined)
    return {
      title,
      text: `${created}. It’s Pending until a node can take it.`,
      tone: added.rejections ? 'bad' : 'waiting',
    };
  if (!added.isReady)
    return {
      title,
      text: `${created}. The scheduler assigned it to ${added.node}.`,
      tone: 'waiting',
    };
  return {
    title: `${name} was replaced`,
    text: `${created}. It’s now running on ${added.node}.`,
    tone: 'good',
  };
}

function explainWorker(scene: ClusterScene, lost: MachineSnapshot): Explanation {
  const { name } = lost;
  const replicas = replicasOf(scene);
  const stranded = replicas.filter(({ node }) => node === name);
  if (isNodeReady(scene, name)) {
    const pods = stranded.length > 0 ? ` with ${plural(stranded.length, 'pod')} Running` : '';
    return {
      title: `${name} lost power`,
      text:
        `The API still shows it Ready${pods}. ` +
        'The node controller allows 50 seconds without a heartbeat.',
      ...waiting(SPEEDS.heartbeat, lostUs(lost)),
    };
  }
  const isOff = (host?: string): boolean =>
    scene.machines.some((one) => one.name === host && !one.isOn);
  const onLostNodes = replicas.filter(({ node }) => isOff(node));
  const { nodes } = scene.cluster;
  const notReady = nodes.filter(({ isReady }) => !isReady).length;
  const isEvictionOff = notReady / nodes.length >= UNHEALTHY_ZONE_THRESHOLD;
  if (
    isEvictionOff &&
    onLostNodes.length > 0 &&
    onLostNodes.every((pod) => pod.evictionUs === undefined)
  ) {
    return {
      title: `${notReady} of ${nodes.length} nodes are NotReady`,
      text:
        'With this many down, ' +
        'the node controller suspects a network problem and stops evicting pods.',
      tone: 'bad',
    };
  }
  if (onLostNodes.length > 0) {
    return {
      title: `${name} is NotReady`,
      text:
        'Pods tolerate an unreachable node for five minutes, in case it comes back. ' +
        'Then they’re evicted.',
      ...waiting(SPEEDS.eviction, lostUs(lost)),
    };
  }
  return explainEviction(scene, name);
}

function explainEviction(scene: ClusterScene, name: string): Explanation {
  const replicas = replicasOf(scene);
  if (scene.machines.every(({ role, isOn }) => role !== 'worker' || !isOn)) {
    const text = 'The replacement pods stay Pending: the scheduler has no node to put them on.';
    return { title: 'No worker is left', text, tone: 'bad' };
  }
  const hosts = formatList([...new Set(replicas.flatMap(({ node }) => node ?? []))]);
  const isDone = replicas.length > 0 && replicas.every(({ isReady }) => isReady);
  if (!podsOf(scene).some(({ node }) => node === name))
    return {
      title: `${name} is NotReady`,
      text: `It has no pods of ${DEPLOYMENT}, which has ${readiness(scene)}.`,
      tone: 'good',
    };
  return {
    title: `The pods on ${name} were ${isDone ? 'replaced' : 'evicted'}`,
    text: isDone
      ? `${DEPLOYMENT} has ${readiness(scene)} on ${hosts}. ` +
        `The old pods stay Terminating until ${name} returns.`
      : 'The ReplicaSet controller creates replacements, and the scheduler finds them a node.',
    tone: isDone ? 'good' : 'waiting',
  };
}

function explainControlPlane(scene: ClusterScene, lost: MachineSnapshot): Explanation {
  const { components, etcd } = scene.cluster;
  const leader = etcdLeaderOf(scene);
  const members = `${etcd.available} of ${etcd.members}`;
  const hasLeaders = ['kube-scheduler', 'kube-controller-manager'].every((wanted) =>
    components.some(({ name, role }) => name === wanted && role === 'leader'),
  );
  if (leader === undefined || !hasLeaders || isNodeReady(scene, lost.name)) {
    const election = leader === undefined ? 'is electing a leader' : `its leader is on ${leader}`;
    return {
      title: `${lost.name} lost power`,
      text:
        `etcd has quorum with ${members} members, and ${election}. ` +
        'The load balancer drops the API server that fails its health checks.',
      ...waiting(SPEEDS.heartbeat, lostUs(lost)),
    };
  }
  return {
    title: `The cluster survived losing ${lost.name}`,
    text:
      `With ${members} etcd members the API still works, ` +
      `and ${DEPLOYMENT} has ${readiness(scene)}. What if you lose another?`,
    tone: 'good',
  };
}

/** Explains a fault that the reader injected through the inspector. */
function explainOtherFault(
  scene: ClusterScene,
  lost: readonly MachineSnapshot[],
): Explanation | undefined {
  // While a node is down, the problems of other components are only its side effects.
  const broken = scene.cluster.components.find(({ host, status, problem }) =>
    lost.length === 0
      ? status !== 'running' || problem
      : ['stopped', 'frozen', 'off'].includes(status) && !lost.some(({ name }) => name === host),
  );
  const [link] = scene.links;
  const text =
    `${DEPLOYMENT} has ${readiness(scene)}. ` +
    'Select anything red for details, or reset the cluster.';
  if (broken) {
    const { name, host, status, problem } = broken;
    const state = status === 'off' ? 'powered off' : status === 'running' ? problem : status;
    return { title: `${name} on ${host}: ${state}`, text, tone: 'bad' };
  }
  return link && { title: `Network fault between ${link.from} and ${link.to}`, text, tone: 'bad' };
}

function waiting(speed: number, sinceUs: number): Pick<Explanation, 'tone' | 'fastForward'> {
  return { tone: 'waiting', fastForward: { speed, untilUs: sinceUs + WAIT_MAX_US } };
}

function readiness(scene: ClusterScene): string {
  const desired = scene.cluster.workloads.find(({ name }) => name === DEPLOYMENT)?.desired;
  if (desired === undefined) return 'been deleted';
  const ready = replicasOf(scene).filter(({ isReady, isRunning }) => isReady && isRunning);
  return `${ready.length} of ${plural(desired, 'replica')} running`;
}

function isNodeReady({ cluster }: ClusterScene, host: string): boolean {
  return cluster.nodes.some(({ name, isReady }) => name === host && isReady);
}

function lostUs({ lostPowerUs = 0 }: MachineSnapshot): number {
  return lostPowerUs;
}

/** Drops the ReplicaSet's hash, as the diagram does. */
function shortName(pod: string): string {
  return pod.replace(/-[^-]+(?=-[^-]+$)/, '');
}
