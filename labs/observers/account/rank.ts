/* The only order of priority among problems: by impact, then by kind, and then within a kind. */
import type { Scene } from '../scene-shape.ts';
import type { ComponentState } from '../state/state-shape.ts';
import { findHost } from './components.ts';
import type { Impact, Problem } from './problems/problem-shape.ts';

/** A failover follows what the cluster survived, because that fault is what started it. */
const IMPACTS = [
  'outage',
  'harmful',
  'survived',
  'failover',
  'minor',
] as const satisfies readonly Impact[];

/** What reaches furthest comes first. A kind that's missing here is a type error in `keysOf`. */
const KINDS = [
  'api',
  'quorum',

  'joining',
  'no-pod-network',
  'empty-hosts',
  'no-control-plane',

  'rival-leaders',
  'rejected-pods',
  'surplus-pods',

  'leaderless',
  'twin',
  'orphan',
  'node',

  'split-virtual-ip',
  'network',
  'no-space',
  'full-disk',
  'slow-disk',
  'closed-port',
  'stray-member',
  'power',

  'removed-member',
  'component',

  'stuck-pods',
  'failed-workload',
  'initializing',

  'api-memory',
  'throttling',
  'api-service',

  'empty-service',
  'short-workload',
  'unready-pods',
  // If requests are routed to an app, its impact puts it right after the API.
  'app',
  'other-app',
] as const;

/** From likely causes to likely effects. */
const STATUSES: readonly ComponentState['status'][] = [
  'stopped',
  'frozen',
  'crashing',
  'absent',
  'running',
  'starting',
];

/** Worst first. Problems that tie keep the scene's order. */
export function rank(scene: Scene, problems: readonly Problem[]): Problem[] {
  return problems
    .map((problem) => ({ problem, keys: keysOf(scene, problem) }))
    .sort((a, b) => a.keys.map((key, at) => key - b.keys[at]!).find(Boolean) ?? 0)
    .map(({ problem }) => problem);
}

function keysOf(scene: Scene, problem: Problem): number[] {
  return [
    IMPACTS.indexOf(problem.impact),
    KINDS.indexOf(problem.kind),
    rankWithinKind(scene, problem),
  ];
}

function rankWithinKind(scene: Scene, problem: Problem): number {
  switch (problem.kind) {
    case 'leaderless':
      return Number(problem.isTakingOver);
    case 'node':
      // The latest loss of power comes first.
      return -(findHost(scene, problem.host)?.lostPowerUs ?? 0);
    case 'component':
      return problem.condition === 'no API' ? STATUSES.length : STATUSES.indexOf(problem.status);
    case 'stuck-pods':
      return -problem.pods[0]!.createdUs;
    default:
      return 0;
  }
}
