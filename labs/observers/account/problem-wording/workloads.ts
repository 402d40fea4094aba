/* Pods, workloads and Services that are stuck, or not ready yet. */
import type { Scene } from '../../scene-shape.ts';
import type { PodState } from '../../state/state-shape.ts';
import { isEdited } from '../edited-rules.ts';
import { qualifiedName, WORKLOAD_PROBLEMS } from '../event-wording.ts';
import type { PodBlock, ProblemOf } from '../problems/problem-shape.ts';
import { formatCount } from '../wording.ts';
import {
  formatPods,
  formatReplicas,
  joinSentences,
  phrasePods,
  toPhrase,
  type Words,
} from './phrases.ts';

const REASONS_LENGTH_MAX = 100;

const PREDICATES: Readonly<Record<PodBlock['kind'], readonly [one: string, many: string]>> = {
  'awaits-scheduler': ['is Pending', 'are Pending'],
  unschedulable: ['is Pending', 'are Pending'],
  pull: ['can’t pull its image', 'can’t pull their image'],
  'crash-loop': ['is in a crash loop', 'are in a crash loop'],
  exited: ['is down', 'are down'],
  'cannot-start': ['can’t start', 'can’t start'],
};

/** @param isOutOfMemory The status alternates with CrashLoopBackOff, but an event stays. */
export function describeStuckPods(
  scene: Scene,
  { block, pods }: ProblemOf<'stuck-pods'>,
  isOutOfMemory = pods[0]!.status.endsWith('OOMKilled'),
): Words {
  const newest = pods[0]!;
  const reason =
    isOutOfMemory && newest.restarts > 0
      ? 'A container keeps running out of memory, and is killed.'
      : formatBlock(scene, block);
  const isFull = block.kind === 'unschedulable' && isShortOfRoom(scene, block.reasons);
  return {
    ...phrasePods(pods, ...PREDICATES[block.kind]),
    rest: joinSentences(reason, formatOldPods(isFull, countOldPods(scene, newest))),
    tone: 'bad',
  };
}

const canQuote = (reasons: readonly string[]): boolean =>
  reasons.length > 0 && reasons.join('; ').length <= REASONS_LENGTH_MAX;

function isShortOfRoom(scene: Scene, reasons: readonly string[]): boolean {
  if (!canQuote(reasons) || isEdited(scene, 'fit')) return false;
  return reasons.some((reason) => reason.includes('Insufficient'));
}

function formatBlock(scene: Scene, block: PodBlock): string {
  switch (block.kind) {
    case 'awaits-scheduler':
      return `The scheduler ${block.scheduler} hasn’t chosen a node.`;
    case 'unschedulable':
      return canQuote(block.reasons)
        ? `No node fits: ${block.reasons.join('; ')}.`
        : 'No node fits.';
    case 'pull':
      return 'The kubelet keeps retrying.';
    case 'crash-loop':
      return isEdited(scene, 'restart')
        ? 'A container keeps exiting, and the changed rule decides when it’s restarted.'
        : 'A container keeps exiting, and the kubelet waits longer to restart it.';
    case 'exited':
      return `A container ${block.isOutOfMemory ? 'ran out of memory' : 'exited'}, and the kubelet will restart it.`;
    case 'cannot-start':
      return `The kubelet reports ${block.status}.`;
  }
}

/** The ready pods that a rollout keeps while it waits for this one. */
function countOldPods({ cluster }: Scene, pod: PodState): number {
  const workload = cluster!.workloads.find(
    ({ name, namespace }) => name === pod.owner?.name && namespace === pod.namespace,
  );
  const [latest, old] = workload?.replicaSets ?? [];
  return old && latest?.name === pod.replicaSet ? old.ready : 0;
}

function formatOldPods(isFull: boolean, count: number): string {
  if (count === 0) {
    return isFull ? 'The scheduler counts what pods request, not what they use.' : '';
  }
  return isFull
    ? `The rollout is stuck, with capacity held by ${formatCount(count, 'old pod')}.`
    : `The old ReplicaSet keeps ${formatCount(count, 'pod')} running.`;
}

export function describePods(
  problem: ProblemOf<'orphan' | 'twin' | 'initializing' | 'unready-pods' | 'rejected-pods'>,
): Words {
  switch (problem.kind) {
    case 'orphan': {
      const { pod } = problem;
      const lead = `Pod ${qualifiedName(pod)} is running on ${pod.node}, but isn’t in the API`;
      return { lead, rest: '', tone: 'bad' };
    }
    case 'twin':
      return {
        lead: `Pod ${qualifiedName(problem.pod)} is running twice`,
        rest: `The old one on ${problem.pod.node} is gone from the API, but nothing has stopped it.`,
        tone: 'bad',
      };
    case 'initializing':
      return {
        lead: `${formatPods([problem.pod], 'shows', 'show')} ${problem.pod.status}`,
        rest: 'An init container hasn’t finished, so the application hasn’t started.',
        tone: 'waiting',
      };
    case 'unready-pods': {
      const lead = `${formatPods(problem.pods, 'isn’t', 'aren’t')} ready`;
      return { lead, rest: '', tone: 'waiting' };
    }
    case 'rejected-pods':
      return {
        lead: `${formatPods(problem.pods, 'was', 'were')} rejected with ${problem.pods[0]!.status}`,
        rest: 'The kubelet checks for room too, whatever the scheduler decides.',
        tone: 'bad',
      };
  }
}

export function describeWorkload(
  scene: Scene,
  problem: ProblemOf<'failed-workload' | 'short-workload' | 'surplus-pods' | 'empty-service'>,
): Words {
  if (problem.kind === 'empty-service') {
    const { service } = problem;
    const lead = `Service ${qualifiedName(service)} has no ready endpoints`;
    return { lead, rest: `Its selector is ${service.selector}.`, tone: 'bad' };
  }
  const { workload } = problem;
  const { desired = 0, kind, ready } = workload;
  const object = `${kind} ${qualifiedName(workload)}`;
  switch (problem.kind) {
    case 'failed-workload': {
      const state = WORKLOAD_PROBLEMS[problem.reason] ?? `reports ${problem.reason}`;
      const rest = `It has ${formatReplicas(scene, workload)}.`;
      return { ...toPhrase(`${object} ${state}`), rest, tone: 'bad' };
    }
    case 'short-workload': {
      const lead = `${object} has ${ready} of ${formatCount(desired, 'pod')} ready`;
      return { lead, rest: '', tone: 'waiting' };
    }
    case 'surplus-pods': {
      const pods = formatCount(problem.pods.length, 'pod');
      const lead = `${object} has ${pods} for ${formatCount(desired, 'replica')}`;
      return { lead, rest: '', tone: 'bad' };
    }
  }
}
