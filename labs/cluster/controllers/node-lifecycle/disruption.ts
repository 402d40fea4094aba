import type { Node, NodeCondition } from '../../api/index.ts';
import { NORMAL_RATE, REDUCED_RATE, type TaintRate } from './tainting-queue.ts';

/** Source: node_lifecycle_controller.go `ZoneState` */
export type ZoneState = 'Initial' | 'Normal' | 'PartialDisruption' | 'FullDisruption';

/** Source: `--unhealthy-zone-threshold` 0.55, `--large-cluster-size-threshold` 50 */
const UNHEALTHY_PERCENT = 55;
const LARGE_ZONE_NODES = 50;
/** A zone is partially disrupted only if more than this many of its nodes aren't Ready. */
const FEW_NODES = 2;

const EXCLUDED = 'node.kubernetes.io/exclude-disruption';

/**
 * Empty for a node without topology labels. Source: component-helpers node/topology `GetZoneKey`
 */
export function zoneOf({ metadata: { labels = {} } }: Node): string {
  const region = labels['topology.kubernetes.io/region'] ?? '';
  const zone = labels['topology.kubernetes.io/zone'] ?? '';
  return region === '' && zone === '' ? '' : `${region}:\u0000:${zone}`;
}

export function isExcludedFromDisruption({ metadata }: Node): boolean {
  return metadata.labels?.[EXCLUDED] !== undefined;
}

/** Source: `ComputeZoneState` */
export function zoneState(conditions: readonly (NodeCondition | undefined)[]): ZoneState {
  const notReady = conditions.filter((ready) => ready?.status !== 'True').length;
  if (notReady > 0 && notReady === conditions.length) return 'FullDisruption';
  const isMost = notReady * 100 >= UNHEALTHY_PERCENT * conditions.length;
  return notReady > FEW_NODES && isMost ? 'PartialDisruption' : 'Normal';
}

/** Source: `setLimiterInZone` */
export function rateFor(state: ZoneState, size: number): TaintRate {
  if (state !== 'PartialDisruption') return NORMAL_RATE;
  return size > LARGE_ZONE_NODES ? REDUCED_RATE : 'never';
}

/** How to react to a change in the zones' states. */
export type DisruptionStep =
  | { readonly kind: 'none' }
  /** No node is Ready: enter full disruption mode and stop evicting. */
  | { readonly kind: 'enter' }
  /** Some nodes are Ready again: leave full disruption mode. */
  | { readonly kind: 'exit' }
  /** These zones changed state, so their eviction rates need updating. */
  | { readonly kind: 'adjust'; readonly zones: readonly string[] };

/** Source: `handleDisruption` */
export function nextStep(
  before: ReadonlyMap<string, ZoneState>,
  now: ReadonlyMap<string, ZoneState>,
): DisruptionStep {
  const isFull = (states: Iterable<ZoneState>): boolean =>
    [...states].every((state) => state === 'FullDisruption');
  const wasAllFull = isFull([...before].filter(([zone]) => now.has(zone)).map(([, was]) => was));
  const isAllFull = isFull(now.values());
  if (isAllFull) return { kind: wasAllFull ? 'none' : 'enter' };
  if (wasAllFull) return { kind: 'exit' };
  const zones = [...now].filter(([zone, state]) => before.get(zone) !== state);
  return zones.length === 0
    ? { kind: 'none' }
    : { kind: 'adjust', zones: zones.map(([zone]) => zone) };
}
