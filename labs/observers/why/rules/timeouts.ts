/* The timeouts that answers state, as the components were configured. */
import { parseDuration } from '../../../cluster/flags/index.ts';
import { SECOND } from '../../../cluster/kernel/index.ts';
import { manifestPath } from '../../../topology/static-pods.ts';
import { readFileAt } from '../blame/files.ts';
import { formatCount } from '../finding.ts';
import type { World } from '../world.ts';
import { findLeader } from './leases.ts';

const MANAGER = 'kube-controller-manager';
const DEFAULT_SECONDS = { 'node-monitor-grace-period': 50, 'node-monitor-period': 5 };

/**
 * One of the node controller's flags. For a time before its process started, or if there's none,
 * the manifest has to say.
 */
export function readNodeMonitorSeconds(
  world: World,
  flag: keyof typeof DEFAULT_SECONDS,
  atUs = world.kernel.nowUs,
): number {
  const host = findLeader(world, MANAGER) ?? world.hostsOf(MANAGER)[0];
  if (!host) return DEFAULT_SECONDS[flag];

  const process = host.process(MANAGER);
  const commandLine =
    process && process.startedAtUs <= atUs
      ? process.argv.join(' ')
      : readFileAt(world, host, manifestPath(MANAGER), atUs).replace(/#.*/g, '');
  const values = [...commandLine.matchAll(new RegExp(`--${flag}[= ]([\\w.]+)`, 'g'))];
  const us = parseDuration(values.at(-1)?.[1] ?? '');
  return us === undefined ? DEFAULT_SECONDS[flag] : us / SECOND;
}

/** In the largest unit that fits exactly, and at least twice. */
export function formatTimeout(seconds: number): string {
  if (seconds > 3_600 && seconds % 3_600 === 0) return formatCount(seconds / 3_600, 'hour');
  if (seconds > 60 && seconds % 60 === 0) return formatCount(seconds / 60, 'minute');
  return formatCount(seconds, 'second');
}
