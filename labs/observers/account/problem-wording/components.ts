/* Components that aren't doing their job, and what the cluster lacks without them. */
import type { Scene } from '../../scene-shape.ts';
import type { ComponentName, ComponentState } from '../../state/state-shape.ts';
import { componentsOf, formatCondition, type Condition } from '../components.ts';
import { qualifiedName } from '../event-wording.ts';
import type { ElectedName, Leaderless, ProblemOf } from '../problems/problem-shape.ts';
import {
  componentName,
  formatFailingApp,
  formatMembers,
  formatPods,
  formatStillWorks,
  formatVersions,
  formatWhatWorks,
  hostsAre,
  isApiUp,
  joinSentences,
  nameHosts,
  toPhrase,
  type Phrase,
  type Words,
} from './phrases.ts';

export const ELECTED_NOUNS: Readonly<Record<ElectedName, string>> = {
  'kube-controller-manager': 'controller manager',
  'kube-scheduler': 'scheduler',
};

/** These read well before a list of hosts: `etcd is stopped on cp-1 and cp-2`. */
const BRIEF: readonly Condition[] = ['stopped', 'frozen', 'starting', 'shutting down'];

export function describeLeaders(problem: ProblemOf<'leaderless' | 'rival-leaders'>): Words {
  if (problem.kind === 'leaderless') {
    const tone = problem.isTakingOver ? 'waiting' : 'bad';
    return { ...phraseLeaderless(problem), rest: formatBacklog(problem), tone };
  }
  const { hosts, name } = problem;
  if (name === 'etcd') {
    const lead = `etcd has ${hosts.length} leaders: ${nameHosts(hosts)}`;
    return { lead, rest: 'Each accepts writes that the others don’t have.', tone: 'bad' };
  }
  const lead = `${hosts.length} ${ELECTED_NOUNS[name]}s are active at once`;
  return { lead, rest: 'Each acts as if it were the only one.', tone: 'bad' };
}

function phraseLeaderless({ condition, name, replicas }: Leaderless): Phrase {
  const noun = ELECTED_NOUNS[name];
  if (replicas > 1) return toPhrase(`${noun} is active`, 'No');
  if (condition === 'standby') return toPhrase(`${noun} isn’t active yet`, 'The');
  const phrase = toPhrase(`${noun} ${formatCondition(condition)}`, 'The');
  // Why it can't start follows a colon of its own.
  return condition === 'no image' || condition === 'config error' ? { lead: phrase.lead } : phrase;
}

function formatBacklog({ backlog, name }: Leaderless): string {
  switch (backlog?.kind) {
    case 'unscheduled':
      return `${formatPods(backlog.pods, 'stays', 'stay')} Pending, because nothing assigns pods to nodes.`;
    case 'uncreated': {
      const pods = backlog.missing > 1 ? `${backlog.missing} pods` : 'pod';
      return `Nothing creates the ${pods} that ${qualifiedName(backlog.workload)} is missing.`;
    }
    case 'unnoticed':
      return `${hostsAre(backlog.hosts)} powered off, but still listed as Ready.`;
    case undefined:
      return name === 'kube-scheduler'
        ? 'Running pods carry on, but new ones won’t get a node.'
        : 'Running pods carry on, but a lost one won’t be replaced.';
  }
}

export function describeComponent(scene: Scene, problem: ProblemOf<'component'>): Words {
  const rest = problem.status === 'starting' ? formatVersions(scene) : formatEffect(scene, problem);
  return { ...phraseComponent(problem), rest, tone: problem.impact === 'harmful' ? 'bad' : 'good' };
}

function phraseComponent(problem: ProblemOf<'component'>): Phrase {
  const { condition, name } = problem;
  const hosts = nameHosts(problem.hosts);
  if (name === 'kube-apiserver' && condition === 'cert expired') {
    return toPhrase(`API server certificate has expired on ${hosts}`, 'The');
  }
  const state = formatCondition(condition);
  const isBrief = problem.hosts.length > 1 && BRIEF.includes(condition);
  const predicate = isBrief ? `${state} on ${hosts}` : `on ${hosts} ${state}`;
  return {
    lead: `${componentName(problem)} ${predicate}`,
    clause: `${componentName(problem, 'the')} ${predicate}`,
  };
}

export function listWorking(scene: Scene, wanted: ComponentName): ComponentState[] {
  return componentsOf(scene).filter(
    ({ name, problem, status }) => name === wanted && status === 'running' && !problem,
  );
}

function formatEffect(scene: Scene, { hosts, name }: ProblemOf<'component'>): string {
  if (name === 'kube-proxy') return formatStaleRules(scene, hosts[0]!);
  if (name === 'containerd') return 'Running containers carry on, but no new one can start.';
  if (name === 'etcd') {
    const works = isApiUp(scene) ? `${formatStillWorks(scene)}: ` : '';
    return joinSentences(`${works}${formatMembers(scene)}.`, formatFailingApp(scene));
  }

  const peers = listWorking(scene, name);
  if (name === 'kube-apiserver' && isApiUp(scene) && peers.length > 0) {
    const works = `The API still works: requests go to ${nameHosts(peers.map(({ host }) => host))}.`;
    return joinSentences(works, formatFailingApp(scene));
  }
  const leader = peers.find(({ role }) => role === 'leader')?.host;
  if (!leader) return formatWhatWorks(scene);
  return name.startsWith('kube-')
    ? `The one on ${leader} holds the Lease, and does the work.`
    : `${leader} holds the virtual IP.`;
}

function formatStaleRules({ cluster }: Scene, host: string): string {
  const service = cluster!.services.find(({ expectedRules }) => expectedRules[host]);
  if (!service) return 'Its rules still forward requests, but nothing updates them.';
  const state = service.rules[host] ? 'stale' : 'missing';
  return `The node’s rules for Service ${qualifiedName(service)} are ${state}.`;
}

export function describeApiServers(
  problem: ProblemOf<'api-memory' | 'throttling' | 'api-service'>,
): Words {
  switch (problem.kind) {
    case 'api-memory':
      return {
        lead: `${formatServers(problem.hosts, 'is', 'are')} nearly out of memory`,
        rest: 'Expensive requests slow down all the others.',
        tone: 'bad',
      };
    case 'throttling': {
      const { level } = problem;
      const which = level ? `Only requests in priority level ${level}` : 'Excess requests';
      return {
        lead: `${which} are rejected with 429`,
        rest: 'The API servers have memory to spare.',
        tone: 'waiting',
      };
    }
    case 'api-service':
      return {
        lead: 'An aggregated API is unavailable',
        rest: 'A deleted namespace stays Terminating until it’s back.',
        tone: 'bad',
      };
  }
}

export function formatServers(hosts: readonly string[], one: string, many: string): string {
  return hosts.length > 1
    ? `The API servers on ${nameHosts(hosts)} ${many}`
    : `The API server on ${nameHosts(hosts)} ${one}`;
}
