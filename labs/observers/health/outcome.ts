import type { Obstacle, OnHost } from '../account/obstacle-shape.ts';
import type { ServiceHealth } from './health-shape.ts';

export const UP: ServiceHealth = { level: 'up' };
export const UNKNOWN: ServiceHealth = { level: 'unknown' };

export function down(obstacle: Obstacle, subject?: string): ServiceHealth {
  return { level: 'down', obstacle, ...(subject && { subject }) };
}

export function clientFault(obstacle: Obstacle): ServiceHealth {
  return { ...down(obstacle), isClientFault: true };
}

/** The outcome of requests that are spread over one or more paths. */
export function combine(paths: readonly ServiceHealth[]): ServiceHealth {
  // A path that only waits for a leader is about to work, whatever is wrong with the others.
  const failure =
    paths.find(({ isElecting }) => isElecting) ??
    paths.find(({ level }) => level === 'down' || level === 'partial') ??
    paths.find(({ level }) => level === 'read-only');
  if (!failure) return paths.includes(UNKNOWN) ? UNKNOWN : UP;
  if (paths.some(({ level }) => level !== failure.level)) {
    const { isElecting: _isElecting, ...partial } = failure;
    return { ...partial, level: 'partial' };
  }
  const { obstacle } = failure;
  if (!isOnHost(obstacle) || !isEverywhere(obstacle, paths)) return failure;
  return { ...failure, obstacle: { ...obstacle, isEverywhere: true } };
}

function isOnHost(obstacle: Obstacle | undefined): obstacle is Extract<Obstacle, OnHost> {
  return obstacle !== undefined && 'host' in obstacle;
}

/** Whether the paths fail in the same way, and in more than one place. */
function isEverywhere(first: Obstacle, paths: readonly ServiceHealth[]): boolean {
  const describe = (obstacle: Obstacle | undefined, omitted: readonly string[]): string =>
    JSON.stringify(obstacle, (key, value: unknown) => (omitted.includes(key) ? undefined : value));
  const isSameWithout = (...omitted: string[]): boolean =>
    paths.every(({ obstacle }) => describe(obstacle, omitted) === describe(first, omitted));
  return isSameWithout('host', 'from', 'isEverywhere') && !isSameWithout();
}
