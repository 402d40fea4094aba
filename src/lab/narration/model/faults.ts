/* A problem's sentence. The account words it, and this adds what happened in the reader's step. */
import type { PodState } from '../../../../labs/host/protocol/protocol.ts';
import { findHost } from '../../../../labs/observers/account/components.ts';
import { isEdited } from '../../../../labs/observers/account/edited-rules.ts';
import { formatEvent } from '../../../../labs/observers/account/event-wording.ts';
import {
  ELECTED_NOUNS,
  formatServers,
  listWorking,
} from '../../../../labs/observers/account/problem-wording/components.ts';
import {
  listRemovedMembers,
  listStandaloneKubelets,
  listUnconfiguredKubelets,
} from '../../../../labs/observers/account/problem-wording/hosts.ts';
import { describeProblem } from '../../../../labs/observers/account/problem-wording/index.ts';
import { explainAppOutage } from '../../../../labs/observers/account/problem-wording/outages.ts';
import {
  formatFailingApp,
  formatMembers,
  isApiUp,
  joinSentences,
  nameHosts,
  podName,
} from '../../../../labs/observers/account/problem-wording/phrases.ts';
import { describeStuckPods } from '../../../../labs/observers/account/problem-wording/workloads.ts';
import type {
  ElectedName,
  Problem,
  ProblemOf,
} from '../../../../labs/observers/account/problems/problem-shape.ts';
import { quorumOf } from '../../../../labs/observers/account/quorum.ts';
import type { About } from './about.ts';
import { changesTo, factsOf } from './events.ts';
import { describeOperation, formatOperated, operationsOf } from './operations.ts';
import { findSuccessor, formatBack, formatTakeover, isApiBack } from './phrases.ts';
import { isAside, isDrawn, type Moment, type Sentence } from './sentence.ts';

type Retelling = Partial<Sentence> | undefined;

export function describeFault(moment: Moment, problem: Problem): Sentence {
  const { place } = problem;
  if (problem.kind === 'app' && problem.cause) {
    const words = explainAppOutage(problem, describeFault(moment, problem.cause));
    return { about: problem, place, ...words };
  }
  const words = describeProblem(moment.scene, problem, moment.voice);
  return { about: problem, place, ...words, ...retell(moment, problem) };
}

/** A pod that's only shutting down after a deletion in this step is what the reader asked for. */
export function isIntended(moment: Moment, { kind }: Problem): boolean {
  return kind === 'orphan' && factsOf(moment, 'pod').some(({ change }) => change === 'deleted');
}

/** Whether it's about pods that are older than the step, or that wait for another scheduler. */
export function isLeftover({ sinceUs = 0 }: Moment, about: About): boolean {
  if (about.kind !== 'stuck-pods') return false;
  const { awaitedScheduler, createdUs } = about.pods[0]!;
  return createdUs < sinceUs || awaitedScheduler !== undefined;
}

export function formatSuccession(successor: string): string {
  return `${successor} takes over once the old Lease expires.`;
}

function retell(moment: Moment, problem: Problem): Retelling {
  switch (problem.kind) {
    case 'no-pod-network': {
      const initialized = formatOperated(moment, 'init') && describeOperation(moment);
      return initialized ? { ...initialized, tone: 'waiting' } : undefined;
    }
    case 'empty-hosts':
      return retellPreparation(moment);
    case 'power':
      return retellPower(moment, problem);
    case 'leaderless':
      return retellLeaderless(moment, problem);
    case 'component':
      return problem.status === 'starting' ? undefined : retellComponent(moment, problem);
    case 'stuck-pods':
      return ranOutOfMemory(moment, problem.pods[0]!)
        ? describeStuckPods(moment.scene, problem, true)
        : undefined;
    case 'api-memory':
      return retellMemory(moment, problem);
    default:
      return undefined;
  }
}

/** How far the hosts have come before there's a cluster. */
function retellPreparation(moment: Moment): Retelling {
  const { scene } = moment;
  if (listStandaloneKubelets(scene).length > 0) return undefined;
  const latest = factsOf(moment, 'kubelet-installed', 'backend-list').at(-1);
  if (latest?.kind === 'backend-list') {
    const rest = 'No API server exists yet, so its health checks fail.';
    return { lead: formatEvent(latest), rest };
  }
  const looping = listUnconfiguredKubelets(scene, 'activating');
  if (!latest || looping.length === 0) return undefined;
  return {
    lead: `The kubelet restarts in a loop on ${nameHosts(looping)}`,
    rest: 'It has no configuration until kubeadm writes one.',
  };
}

function retellPower(moment: Moment, { hosts }: ProblemOf<'power'>): Retelling {
  const back = formatBack(moment);
  const since = formatSincePowerLoss(moment, hosts);
  return {
    ...(back && { lead: `${back} without ${nameHosts(hosts)}` }),
    ...(since && { rest: joinSentences(since, formatFailingApp(moment.scene)) }),
  };
}

function formatSincePowerLoss(moment: Moment, off: readonly string[]): string | undefined {
  const { scene } = moment;
  const quorum = `${formatMembers(scene)}.`;
  const [removed, another] = listRemovedMembers(scene, off);
  if (removed) {
    const added = !another && operationsOf(moment, 'add-member').at(-1)?.detail;
    return added ? `${removed}’s member was replaced by ${added}: ${quorum}` : undefined;
  }

  const hasControlPlane = off.some((host) => findHost(scene, host)?.role === 'control-plane');
  const takeover = hasControlPlane && !isApiBack(moment) && formatTakeover(moment);
  if (!takeover) return undefined;
  if (formatOperated(moment, 'read-leases')) return formatVacancy(moment) ?? takeover;
  const { available, members } = quorumOf(scene);
  return available < members ? `${quorum} ${takeover}` : undefined;
}

/** How long the cluster had no active controller manager. */
function formatVacancy(moment: Moment): string | undefined {
  const name = 'kube-controller-manager';
  const { atUs } = factsOf(moment, 'leader').findLast((one) => one.name === name)!;
  // A clean shutdown stops the process before the power goes.
  const losses = [
    factsOf(moment, 'component').filter((one) => one.name === name && one.change === 'stopped'),
    factsOf(moment, 'power').filter(({ isOn }) => !isOn),
  ]
    .map((all) => all.map((one) => one.atUs).filter((lostUs) => lostUs <= atUs))
    .find((found) => found.length > 0);
  if (losses?.length !== 1 || isEdited(moment.scene, 'lease')) return undefined;
  const seconds = Math.round((atUs - losses[0]!) / 1e6);
  const successor = `The controller manager on ${findSuccessor(moment)}`;
  return `${successor} took over after ${seconds} s, once the Lease had expired.`;
}

function retellLeaderless(moment: Moment, problem: ProblemOf<'leaderless'>): Retelling {
  const { isTakingOver, name, replicas, victims } = problem;
  if (!isTakingOver) return name === 'kube-scheduler' ? retellPlacedPod(moment) : undefined;
  const recovery = replicas === 1 && !victims && afterOutage(moment, name);
  if (recovery) return recovery;
  const rest = formatSuccession(replicas > 1 ? `A standby ${ELECTED_NOUNS[name]}` : 'It');
  return isAside(rest, moment.untaught) ? undefined : { rest };
}

/** A component that lost its Lease with the API is only the tail of the recovery. */
function afterOutage(moment: Moment, name: ElectedName): Retelling {
  if (!isApiUp(moment.scene)) return undefined;
  const about = { kind: 'recovery' } as const;
  if (factsOf(moment, 'alarm').at(-1)?.isRaised === false && !isDrawn(moment, name))
    return { about, lead: 'etcd accepts writes again', rest: 'Its NOSPACE alarm was cleared.' };
  const exit = factsOf(moment, 'component').findLast(
    (one) => one.name === name && (one.change === 'exited' || one.change === 'stopped'),
  );
  const server = changesTo(moment, 'kube-apiserver').at(-1);
  if (exit?.change !== 'exited' || !server || server.atUs < exit.atUs) return undefined;
  return {
    about,
    lead: 'The API is back',
    rest: `The ${ELECTED_NOUNS[name]} restarted during the outage, and resumes work shortly.`,
  };
}

/** The reader has just created a pod that needs no scheduler. */
function retellPlacedPod(moment: Moment): Retelling {
  const { components, pods } = moment.scene.cluster!;
  const latest = factsOf(moment, 'pod', 'component', 'manifest', 'leader').findLast((one) =>
    one.kind === 'pod' ? one.change === 'created' : one.name === 'kube-scheduler',
  );
  const placed = pods.find(
    ({ name, owner }) => !owner && latest?.kind === 'pod' && name === latest.name,
  );
  const isStopped = components.every(
    ({ name, status }) => name !== 'kube-scheduler' || status === 'stopped',
  );
  return isStopped && placed?.isRunning
    ? { rest: `Pod ${podName(placed)} runs anyway, because it names its node.` }
    : undefined;
}

function retellComponent(moment: Moment, { name }: ProblemOf<'component'>): Retelling {
  const { scene } = moment;
  const back = name === 'etcd' && formatBack(moment);
  if (back) {
    return { rest: joinSentences(`${back}: ${formatMembers(scene)}.`, formatFailingApp(scene)) };
  }
  const hasPeers = name === 'kube-apiserver' && listWorking(scene, name).length > 1;
  const takeover = hasPeers && isApiUp(scene) && formatTakeover(moment);
  if (!takeover) return undefined;
  return { rest: joinSentences('The API still works.', takeover, formatFailingApp(scene)) };
}

function ranOutOfMemory(moment: Moment, pod: PodState): boolean {
  const last = factsOf(moment, 'pod').findLast(
    ({ name, namespace }) => name === pod.name && namespace === pod.namespace,
  );
  return last?.change === 'out-of-memory' || (last?.change === 'crash-loop' && last.isOutOfMemory);
}

function retellMemory(moment: Moment, { hosts }: ProblemOf<'api-memory'>): Retelling {
  const { scene, sinceUs = 0 } = moment;
  const killed = (scene.cluster!.apiHistory?.servers ?? [])
    .filter(({ outages }) => outages.some((one) => one.isOutOfMemory && one.startUs > sinceUs))
    .map(({ host }) => host);
  if (killed.length === 0) return undefined;
  const moved = killed.length === 1 && !hosts.includes(killed[0]!) ? ', and its clients moved' : '';
  return { rest: `${formatServers(killed, 'was', 'were')} OOM-killed${moved}.` };
}
