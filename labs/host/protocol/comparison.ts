/**
 * Messages between the page and the drill's worker: which failures to inject into the two
 * clusters, and what a client saw in each. See comparison/comparison.ts.
 */
import type { Scene } from '../../observers/scene-shape.ts';

/** The two etcd topologies. */
export const layouts = ['stacked', 'external'] as const;
export type Layout = (typeof layouts)[number];

/** The playground cluster used for each layout. */
export const topologyNames: Readonly<Record<Layout, string>> = {
  stacked: 'stacked-3-2',
  external: 'external-3-3-2',
};

/** The failures that can be injected, alone or in combination. */
export const losses = [
  'one-member',
  'two-members',
  'one-server',
  'two-servers',
  'one-machine',
  'two-machines',
  'balancer',
] as const;
export type Loss = (typeof losses)[number];

export interface Trial {
  readonly losses: readonly Loss[];
  /** The interval of the load balancer's API server health check. */
  readonly checkSeconds: number;
}

/** One client request. Times are in seconds since the failure, and negative before it. */
export interface TrialRequest {
  readonly kind: 'read' | 'write';
  readonly start: number;
  readonly end: number;
  readonly hasWorked: boolean;
}

/** The client's results in one cluster. */
export interface TrialResult {
  readonly layout: Layout;
  readonly requests: readonly TrialRequest[];
  /** Seconds of downtime for reads and for writes. */
  readonly withoutReads: number;
  readonly withoutWrites: number;
  /** The cluster at the end of the run. */
  readonly scene: Scene;
}

/** How many seconds are measured before and after the failure. */
export const BEFORE_S = 5;
export const AFTER_S = 60;

export type ComparisonReply =
  /** The progress of both trials together, from 0 to 1. */
  | { readonly type: 'progress'; readonly share: number }
  | { readonly type: 'fate'; readonly fate: TrialResult }
  | { readonly type: 'failed'; readonly message: string };
