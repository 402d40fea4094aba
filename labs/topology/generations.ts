/**
 * Which generation (labs/cluster/kernel/generations.ts) a topology has, and what follows from it.
 *
 * Records and links store the number, and a new run gets the latest unless its lab sets
 * `clusterGeneration`. See docs/compatibility.md.
 */
import { defaultSettings, generations, type Generation } from '../cluster/kernel/index.ts';
import type { TopologySpec } from './spec.ts';

/** For whatever was saved before it could name a generation. */
export const FIRST_GENERATION = 1;
/** For new labs. */
export const LATEST_GENERATION = generations.length;

export function generationOf({ generation = LATEST_GENERATION }: TopologySpec): Generation {
  return generations[generation - 1]!;
}

/** The Kubernetes release that the cluster starts on, such as `v1.36.3`. */
export function versionOf(topology: TopologySpec): string {
  const { kubernetes } = generationOf(topology);
  const { version = kubernetes.at(-1)! } = topology;
  return version === 'previous' ? kubernetes.at(-2)! : version;
}

/** True if CoreDNS runs and the hosts have an upstream DNS server. */
export function hasCoreDns(topology: TopologySpec): boolean {
  if (topology.hasNames) return true;
  return topology.profile !== 'etcd' && generationOf(topology).addons.includes('coredns');
}

export function runsRealInstalls(topology: TopologySpec): boolean {
  return topology.isForManifests === true && generationOf(topology).runsRealInstalls;
}

/** What's wrong with a lesson's or an incident's `writtenFor`, if anything. */
export function checkWrittenFor(version: string | undefined): string | undefined {
  const { kubernetes } = defaultSettings;
  if (version === undefined || kubernetes.includes(version)) return undefined;
  return `\`writtenFor\` must be ${kubernetes.join(' or ')}`;
}

export function isGeneration(value: unknown): value is number {
  return typeof value === 'number' && generations[value - 1] !== undefined;
}
