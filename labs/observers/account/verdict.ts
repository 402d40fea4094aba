import type { ServiceHealth } from '../health/health-shape.ts';
import type { Scene } from '../scene-shape.ts';
import type { Obstacle } from './obstacle-shape.ts';
import { listSubjects } from './subjects.ts';

const ETCD_OBSTACLES: readonly Obstacle['kind'][] = [
  'etcd-stopped',
  'etcd-frozen',
  'etcd-split',
  'election',
  'no-space',
  'no-quorum',
  'rival-leaders',
  'erratic-quorum',
];
const OF_CHANGED_RULES: readonly Obstacle['kind'][] = [
  'rival-leaders',
  'erratic-quorum',
  'refuses-updates',
];

/** tests/observers/account/ sends real requests, which have to agree with `works` and `fails`. */
export type Verdict = 'works' | 'fails' | 'unsettled';

/**
 * Why a request could go either way. 'some-paths': it depends on the backend that the request gets.
 * 'poor-path': it depends on luck and on the client's timeout, as on a lossy network.
 * 'changed-rule': it depends on what the reader's own rule answers next.
 */
type Transition = 'election' | 'some-paths' | 'poor-path' | 'changed-rule';

/** 'api' is for writes, and is etcd itself in an etcd lab. 'dns' is a pod's lookup of a Service. */
export type Target = 'api' | 'app' | 'dns';

export function verdictFor(scene: Scene, target: Target): Verdict | undefined {
  if (target !== 'dns') return verdictOf(scene.health?.[target]);
  const rules = listSubjects(scene, 'rule').filter(({ service }) => service === 'kube-dns');
  const live = rules.filter(({ isLive }) => isLive);
  if (live.length === 0) return 'fails';
  return live.length === rules.length ? 'works' : 'unsettled';
}

/** Undefined if there's nothing to send a request to. */
export function verdictOf(
  health: ServiceHealth | undefined,
  request: 'read' | 'write' = 'write',
): Verdict | undefined {
  if (health === undefined || health.level === 'running') return undefined;
  if (transitionOf(health)) return 'unsettled';
  if (health.level === 'read-only') return request === 'read' ? 'works' : 'fails';
  return health.level === 'up' ? 'works' : 'fails';
}

function transitionOf({ isElecting, level, obstacle }: ServiceHealth): Transition | undefined {
  if (isElecting) return 'election';
  if (level === 'partial')
    return obstacle && OF_CHANGED_RULES.includes(obstacle.kind) ? 'changed-rule' : 'some-paths';
  return level === 'unknown' ? 'poor-path' : undefined;
}

export function isFailing(health: Pick<ServiceHealth, 'level'> | undefined): boolean {
  return health?.level === 'partial' || health?.level === 'read-only' || health?.level === 'down';
}

/** Whether it's etcd as a whole that stops these requests, and not one member or the way there. */
export function isEtcdObstacle({ obstacle }: ServiceHealth): boolean {
  return obstacle !== undefined && ETCD_OBSTACLES.includes(obstacle.kind);
}
