/*
 * Tells a second fault from the causes and effects of the first.
 *
 * Only a fault that nothing else in the cluster brings about can be separate, such as a host without
 * power or a stopped process. And it isn't if the first problem may stem from it. When in doubt,
 * this says nothing.
 */
import type { Scene } from '../../scene-shape.ts';
import type { ComponentName } from '../../state/state-shape.ts';
import { findHost, type Condition } from '../components.ts';
import type { Place, PodBlock, Problem, ProblemOf } from './problem-shape.ts';

/** A component that crashes or isn't ready may only have lost a server that it needs. */
const OWN_CONDITIONS: readonly Condition[] = ['stopped', 'frozen', 'no image', 'config error'];
const OWN_BLOCKS: readonly PodBlock['kind'][] = ['pull', 'crash-loop', 'cannot-start'];
const API_PATH: readonly ComponentName[] = ['keepalived', 'haproxy', 'kube-apiserver', 'etcd'];

/**
 * The problems that have nothing to do with `first`, in their order. One that's on several hosts
 * keeps only those that are unrelated.
 */
export function findSeparate(
  scene: Scene,
  first: Problem,
  problems: readonly Problem[],
): Problem[] {
  const isUnrelated = (place: Place): boolean => !involves(scene, first, place);
  const own = first.kind === 'app' ? first.cause : first;

  return problems.flatMap((problem): Problem | [] => {
    if (problem === own) return [];
    switch (problem.kind) {
      case 'power': {
        const hosts = problem.hosts.filter((host) => isUnrelated({ host }));
        return hosts.length > 0 ? { ...problem, hosts } : [];
      }
      case 'component': {
        const { condition, name } = problem;
        const hosts = problem.hosts.filter((host) => isUnrelated({ host, name }));
        return hosts.length > 0 && OWN_CONDITIONS.includes(condition) ? { ...problem, hosts } : [];
      }
      case 'network': {
        // A partition has an end on nearly every host, so only the one that's cut off counts.
        const [{ from, to }] = problem.links as [(typeof problem.links)[number]];
        const isIsolated = problem.links.length > 2;
        const ends = isIsolated ? [problem.host] : [from, to];
        return ends.every((host) => isUnrelated({ host })) ? problem : [];
      }
      case 'full-disk':
      case 'slow-disk':
      case 'closed-port':
        return isUnrelated(problem) ? problem : [];
      case 'stuck-pods':
        return arePodsSeparate(first, problem, isUnrelated) ? problem : [];
      default:
        return [];
    }
  });
}

function arePodsSeparate(
  first: Problem,
  { block, pods, victims = [] }: ProblemOf<'stuck-pods'>,
  isUnrelated: (place: Place) => boolean,
): boolean {
  const named = first.kind === 'app' ? [first.app.name] : (first.victims ?? []);
  if (!OWN_BLOCKS.includes(block.kind) || victims.some((name) => named.includes(name)))
    return false;
  // An add-on crashes when it loses the API, and any pod may when its node is in trouble.
  return pods.every(
    ({ namespace, node: host = '' }) =>
      namespace !== 'kube-system' && (first.kind === 'stuck-pods' || isUnrelated({ host })),
  );
}

/** Whether a problem is, or may stem from, a fault of this host or component. */
function involves(scene: Scene, problem: Problem, place: Place): boolean {
  const { host, name } = place;
  const role = findHost(scene, host)?.role;
  const isOnApiPath = name ? API_PATH.includes(name) : role !== 'worker';
  switch (problem.kind) {
    case 'api': {
      const { obstacle } = problem.api;
      if (obstacle?.kind === 'webhook') return role === 'worker';
      if (obstacle?.kind === 'bad-kubeconfig') return false;
      const isAtBalancer =
        obstacle && 'host' in obstacle && findHost(scene, obstacle.host)?.role === 'balancer';
      return isAtBalancer ? role === 'balancer' : isOnApiPath;
    }
    case 'quorum':
    case 'rival-leaders':
    case 'api-memory':
    case 'throttling':
    case 'no-space':
      return isOnApiPath;
    case 'app':
      if (problem.cause) return involves(scene, problem.cause, place);
      return role === 'worker' || role === 'workstation';
    case 'leaderless': {
      const { backlog, condition, replicas } = problem;
      if (name === problem.name) return true;
      if (backlog?.kind === 'unnoticed' && backlog.hosts.includes(host)) return true;
      const isOwnFault = replicas === 1 && OWN_CONDITIONS.some((own) => own === condition);
      return !isOwnFault && isOnApiPath;
    }
    case 'node':
      return involvesNode(problem, place, isOnApiPath);
    case 'component': {
      if (problem.hosts.includes(host) && name === problem.name) return true;
      if (OWN_CONDITIONS.includes(problem.condition)) return false;
      return problem.hosts.includes(host) || isOnApiPath;
    }
    case 'stuck-pods':
      if (problem.block.kind === 'unschedulable') return role === 'worker';
      return problem.pods.some(({ node }) => node === host);
    case 'network':
    case 'closed-port':
    case 'full-disk':
    case 'slow-disk':
      return false;
    case 'power':
    case 'removed-member':
    case 'split-virtual-ip':
      return problem.hosts.includes(host);
    case 'stray-member':
      return problem.host === host;
    case 'orphan':
    case 'twin':
    case 'initializing':
      return problem.pod.node === host;
    case 'api-service':
    case 'failed-workload':
    case 'rejected-pods':
    case 'surplus-pods':
    case 'empty-service':
    case 'short-workload':
    case 'unready-pods':
    case 'other-app':
      return role === 'worker';
    // Nothing is in its final state while a cluster is being built.
    case 'joining':
    case 'no-pod-network':
    case 'empty-hosts':
    case 'no-control-plane':
      return true;
  }
}

function involvesNode(problem: ProblemOf<'node'>, place: Place, isOnApiPath: boolean): boolean {
  if (place.host === problem.host || problem.stage === 'evictions-paused') return true;
  if (problem.stage === 'unheard') return problem.hosts.includes(place.host);
  if (problem.stage === 'pressure') return false;
  // A healthy kubelet's heartbeats may have been lost anywhere on their way.
  return isOnApiPath && (problem.cause === undefined || problem.cause.kind === 'partition');
}
