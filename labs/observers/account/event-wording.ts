/* An event in English: its sentence, and its label on the strips. */
import { formatCondition } from './components.ts';
import type { BackendCause, EventFact, FactOf, Named, NamedWorkload } from './event-shape.ts';
import { TO_READER, type Voice } from './voice.ts';
import { formatCount, formatHosts } from './wording.ts';

type Sentences = {
  readonly [Kind in EventFact['kind']]: (fact: FactOf<Kind>, voice: Voice) => string;
};

/** A wait of this length or more is shown in minutes. */
export const EXACT_SECONDS_MAX = 90;
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

const COMPONENT_CHANGES = {
  starting: 'is starting',
  running: 'is running',
  'cut-off': 'is running, but can’t use the API',
  frozen: 'is frozen: the process exists but doesn’t respond',
  resumed: 'resumed',
  exited: 'exited and is waiting to be restarted',
  'cannot-start': 'can’t start',
  'shutting-down': 'began shutting down',
  stopped: 'stopped',
};
const QUORUM_CHANGES = {
  started: 'has started',
  waiting: 'is waiting for a quorum',
  lost: 'lost quorum',
  regained: 'has quorum',
};
const RULE_CHANGES = {
  changed: 'was changed',
  restored: 'was restored to the original',
  refused: 'has an edit that can’t be used, so the original decides',
  'switched-back': 'failed, and was switched back to the original',
};
const NODE_CHANGES = {
  registered: 'registered with the API server',
  ready: 'is Ready',
  'not-ready': 'is NotReady',
  deleted: 'was deleted from the API',
};

/** By the reason of a workload's failure condition. */
export const WORKLOAD_PROBLEMS: Readonly<Record<string, string>> = {
  ProgressDeadlineExceeded: 'has a stuck rollout',
  FailedCreate: 'can’t create pods',
  FailedDelete: 'can’t delete pods',
};

const SENTENCES: Sentences = {
  calendar: ({ date: { day, month, year }, days }) =>
    `The calendar jumped ${formatCount(days, 'day')}, to ${day} ${MONTHS[month - 1]} ${year}`,
  program: ({ name, status }, { Your }) => `${Your} ${name} is ${status}`,
  'rule-edit': ({ change, name }) => `The rule in ${name}.ts ${RULE_CHANGES[change]}`,
  power: ({ hosts, isOn }) => `${formatAll(hosts)} powered ${isOn ? 'on' : 'off'}`,
  reset: ({ host }) => `${host} was reset and is empty again`,
  'kubelet-installed': ({ host }) => `The kubelet was installed on ${host}`,
  disk: ({ fault, host }) => {
    if (!fault) return `The disk on ${host} is healthy again`;
    const state = fault.isFull ? 'full' : `slow: each fsync takes ${fault.syncMs} ms`;
    return `The disk on ${host} is ${state}`;
  },
  port: ({ host, isBlocked, port }) =>
    isBlocked
      ? `A firewall rule on ${host} now blocks port ${port}`
      : `Port ${port} on ${host} is no longer blocked`,
  'pod-network': ({ host, isReady }) =>
    `The pod network on ${host} is ${isReady ? 'ready again' : 'not ready'}`,
  link: ({ blockedFrom: from, faults, hosts: [a, b] }) => {
    if (from) return `Packets from ${from} to ${from === a ? b : a} are being dropped`;
    const state = faults.includes('cut') ? 'partitioned' : faults.join(' and ') || 'restored';
    return `The network between ${a} and ${b} is ${state}`;
  },
  component: ({ change, host, name, problem }) =>
    `${name} on ${host} ${COMPONENT_CHANGES[change]}${problem ? `: ${problem}` : ''}`,
  manifest: ({ host, isPresent, name }) =>
    `The ${name} manifest on ${host} was ${isPresent ? 'restored' : 'removed'}`,

  quorum: ({ available, change, members }) =>
    `etcd ${QUORUM_CHANGES[change]}: ${available} of ${members} members available` +
    (change === 'lost' ? ', so writes fail' : ''),
  membership: ({ members }) => `etcd now has ${formatCount(members, 'voting member')}`,
  member: ({ host, isVoter }) =>
    isVoter
      ? `${host} was promoted to a voting etcd member`
      : `${host} joined etcd as a learner, without a vote`,
  'no-etcd-leader': () => 'etcd has no leader, so it can’t commit writes',
  alarm: ({ isRaised }) =>
    isRaised
      ? 'etcd raised a NOSPACE alarm and rejects new data'
      : 'etcd’s NOSPACE alarm was cleared',
  leader: ({ host, name, term }) =>
    name === 'etcd'
      ? `${host} was elected etcd leader for term ${term}`
      : `${name} on ${host} acquired the Lease and is now the leader`,
  certificates: ({ expired }) =>
    expired[0]
      ? `The API server certificate has expired on ${formatHosts(expired)}`
      : 'Every running API server has a valid certificate again',
  'virtual-ip': ({ holders, isMoved }) => {
    if (!holders[0]) return 'No load balancer holds the virtual IP';
    if (holders[1]) return `${holders.join(' and ')} both hold the virtual IP`;
    return isMoved
      ? `${holders[0]} took the virtual IP`
      : `Only ${holders[0]} holds the virtual IP now`;
  },
  'backend-list': ({ backends }) => `The load balancer lists ${formatHosts(backends)}`,
  backend: ({ backends, backendsUp, balancer, cause, host, isUp }) => {
    const who = balancer ? `Load balancer ${balancer}` : 'The load balancer';
    const state = isUp ? 'up' : `down${cause ? `: ${formatBackendCause(cause)}` : ''}`;
    const rest = backendsUp === 0 && backends > 1 ? '. No backends are left' : '';
    return `${who} marked ${host} ${state}${rest}`;
  },

  node: ({ change, host, isSilent }) =>
    `Node ${host} ${NODE_CHANGES[change]}` +
    (isSilent ? ': its kubelet stopped sending heartbeats' : ''),
  cordon: ({ host, isCordoned }) => `Node ${host} was ${isCordoned ? 'cordoned' : 'uncordoned'}`,
  condition: ({ condition, host }) => `Node ${host} reports ${condition}`,
  taint: ({ host, isAdded, taint }) =>
    isAdded ? `Node ${host} was tainted ${taint}` : `Taint ${taint} was removed from ${host}`,
  'evicted-stopped': ({ host }) => `The kubelet on ${host} stopped the evicted pods`,
  'orphan-stopped': ({ host, pod }) => `The kubelet on ${host} stopped ${pod}`,
  'unreported-restart': (pod) =>
    `The kubelet on ${pod.host} restarted ${qualifiedName(pod)}’s container anyway`,

  pod: (pods) => `${formatPodGroup(pods)} ${formatPodChange(pods)}`,
  'mirror-pod-deleted': ({ name }) =>
    `Mirror pod ${name} was deleted, but its container kept running`,
  workload: (fact) => `${formatWorkload(fact)} ${formatSpecChange(fact)}`,
  'workload-problem': (fact) =>
    `${formatWorkload(fact)} ${WORKLOAD_PROBLEMS[fact.problem] ?? 'failed'}: ${fact.problem}`,
  'job-completed': (fact) =>
    `${formatWorkload(fact)} completed: ${formatCount(fact.succeeded, 'pod')} succeeded`,
  ready: (fact) =>
    `${formatWorkload(fact)} has ${fact.ready} of ${formatCount(fact.desired, 'pod')} ready`,
  service: (fact) => `Service ${qualifiedName(fact)} ${formatServiceChange(fact)}`,
  rules: ({ drift, host, ...service }) => {
    const rules = `The rules for Service ${qualifiedName(service)} on ${host} are`;
    if (!drift) return `${rules} up to date again`;
    const proxy =
      drift.proxy === 'no API' ? 'can’t reach the API server' : formatCondition(drift.proxy);
    return `${rules} ${drift.rules}: kube-proxy ${proxy}`;
  },
};

/** A sentence without its period. */
export function formatEvent(fact: EventFact, voice = TO_READER): string {
  const format = SENTENCES[fact.kind] as (fact: EventFact, voice: Voice) => string;
  return format(fact, voice);
}

/** Only a turning point has one. What the reader did has none, since the record marks that. */
export function formatLabel(fact: EventFact): string | undefined {
  switch (fact.kind) {
    case 'quorum':
      if (fact.members === 1) return undefined;
      if (fact.change === 'lost') return 'quorum lost';
      return fact.change === 'regained' ? 'quorum back' : undefined;
    case 'leader': {
      const isManager = fact.name === 'kube-controller-manager';
      const short = isManager ? 'controller' : fact.name.replace('kube-', '');
      // A lone replica that leads again after a restart is no turning point.
      return fact.hasPeers ? `new ${short} leader` : undefined;
    }
    case 'rule-edit':
      return fact.change === 'switched-back' ? 'rule switched back' : undefined;
    case 'virtual-ip':
      return fact.isMoved ? 'virtual IP moved' : undefined;
    case 'backend':
      // With only one backend, requests have nowhere else to go, so nothing turns on it.
      return !fact.isUp && fact.backends > 1 ? `${fact.host} marked down` : undefined;
    case 'node':
      if (fact.change === 'ready') return `${fact.host} Ready`;
      return fact.change === 'not-ready' ? `${fact.host} NotReady` : undefined;
    case 'pod':
      if (fact.evictedPods === undefined) return undefined;
      return fact.evictedPods === 1 ? 'pod evicted' : 'pods evicted';
    case 'mirror-pod-deleted':
      return 'mirror pod deleted';
    case 'ready':
      // Under the app's strip, CoreDNS's replacements would be taken for the app's.
      return fact.isReplaced && fact.namespace !== 'kube-system'
        ? 'replacements running'
        : undefined;
    default:
      return undefined;
  }
}

/** `shop` in the default namespace, `kube-system/coredns` in any other. */
export function qualifiedName({ name, namespace }: Named): string {
  return namespace === 'default' || namespace === '' ? name : `${namespace}/${name}`;
}

/** `Pod web`, or `3 pods in team`. */
export function formatPodGroup(pods: Named & { readonly count: number }): string {
  if (pods.count === 1) return `Pod ${qualifiedName(pods)}`;
  return `${pods.count} pods${pods.namespace === 'default' ? '' : ` in ${pods.namespace}`}`;
}

/** Leaves none out: `a, b, c and d`. */
export function formatAll(items: readonly string[]): string {
  return items[1] ? `${items.slice(0, -1).join(', ')} and ${items.at(-1)}` : items.join();
}

function formatWorkload(workload: NamedWorkload): string {
  return `${workload.type} ${qualifiedName(workload)}`;
}

function formatBackendCause(cause: BackendCause): string {
  switch (cause) {
    case 'off':
      return 'the host is powered off';
    case 'absent':
      return 'it has no API server';
    case 'partitioned':
      return 'the network is partitioned';
    case 'no quorum':
      return 'etcd has no quorum';
    case 'no etcd':
      return 'its API server can’t reach a working etcd member';
    default:
      return `its API server ${formatCondition(cause)}`;
  }
}

function formatPodChange(fact: FactOf<'pod'>): string {
  const [was, is, its, it] =
    fact.count === 1 ? ['was', 'is', 'its', 'it'] : ['were', 'are', 'their', 'them'];
  const fate = 'isBare' in fact && fact.isBare ? `, with no controller to replace ${it}` : '';
  switch (fact.change) {
    case 'created':
      return `${was} created${fact.node ? ` and assigned to ${fact.node}` : ', with no node yet'}`;
    case 'assigned':
      return `${was} assigned to ${fact.node}`;
    case 'restarted':
      return `had a container restarted on ${fact.node}`;
    case 'ready':
      return `became ready on ${fact.node}`;
    case 'unready':
      return `${was} marked not ready`;
    case 'completed':
      return 'completed';
    case 'recovered':
      return 'stopped crashing';
    case 'deleted':
      return `${was} deleted`;
    case 'evicted':
      return `${was} evicted from ${fact.node}${fate}`;
    case 'eviction-due': {
      const { node, seconds } = fact;
      const wait =
        seconds < EXACT_SECONDS_MAX
          ? formatCount(seconds, 'second')
          : `about ${seconds / 60} minutes`;
      return `on ${node} will be evicted in ${wait}${fate}`;
    }
    case 'unschedulable':
      return `can’t be scheduled: ${fact.reasons.join('; ')}`;
    case 'crash-loop': {
      const container = fact.isInit ? 'an init container' : 'a container';
      const symptom = fact.isOutOfMemory ? 'running out of memory' : 'exiting';
      return `${is} in a crash loop: ${container} keeps ${symptom}`;
    }
    case 'pull-failed':
      return `can’t pull ${its} image: ${fact.status}`;
    case 'out-of-memory':
    case 'failed':
      return `went into ${fact.status}`;
  }
}

function formatSpecChange(fact: FactOf<'workload'>): string {
  switch (fact.change) {
    case 'created':
      return 'was created';
    case 'gone':
      return 'is gone from the API';
    case 'scaled':
      return `was scaled from ${fact.from} to ${formatCount(fact.to, 'replica')}`;
    case 'rolling-out':
      return `is rolling out ReplicaSet ${fact.replicaSet}`;
    case 'rolling-back':
      return `is rolling back to ReplicaSet ${fact.replicaSet}`;
  }
}

function formatServiceChange(fact: FactOf<'service'>): string {
  switch (fact.change) {
    case 'created':
      return `was created${fact.clusterIP ? ` with ClusterIP ${fact.clusterIP}` : ''}`;
    case 'gone':
      return 'is gone from the API';
    case 'endpoints':
      return `has ${fact.ready === 0 ? 'no ready endpoints' : formatCount(fact.ready, 'ready endpoint')}`;
  }
}
