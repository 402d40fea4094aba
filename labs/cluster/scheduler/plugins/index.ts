/*
 * The scheduler's plugins. Each can filter nodes, score them, and list the events that could change
 * its result. Filters run in this order, and a node's first rejection is the one reported.
 *
 * Not simulated: ImageLocality, and ResourceClaims for devices.
 *
 * Source: pkg/scheduler/apis/config/v1/default_plugins.go
 */
import type { Plugin } from '../plugin.ts';
import { nodeAffinity } from './node-affinity.ts';
import { nodePorts } from './node-ports.ts';
import { podAffinity } from './pod-affinity.ts';
import { balancedAllocation, nodeResourcesFit } from './resources.ts';
import { nodeUnschedulable, taintToleration } from './taints.ts';
import { topologySpread } from './topology-spread.ts';
import { volumeBinding, volumeRestrictions } from './volumes.ts';

export const plugins: readonly Plugin[] = [
  nodeUnschedulable,
  taintToleration,
  nodeAffinity,
  nodePorts,
  nodeResourcesFit,
  volumeRestrictions,
  volumeBinding,
  topologySpread,
  podAffinity,
  balancedAllocation,
];
