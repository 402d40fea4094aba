/*
 * What the scheduler looks at, each thing a plugin of its own: it refuses nodes, scores those that
 * are left, and says which news might change its mind. The order is that in which they are asked;
 * the first that refuses a node is the one that is heard of.
 *
 * Left out: images that are there already, and claims for devices.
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
