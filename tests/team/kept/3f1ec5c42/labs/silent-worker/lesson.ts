// The cluster that the lab starts with.
import { stackedTopology, type Lesson } from '#course/lab';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  // The same seed gives every reader the same cluster, down to the pod names.
  seed: 'silent-worker',
  // One control plane node and two workers.
  topology: stackedTopology(1, 2),
  // Keeps the cluster's versions and behavior when you upgrade. Without it, you get generation 1.
  clusterGeneration: 9,
};
