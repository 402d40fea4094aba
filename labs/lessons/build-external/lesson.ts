/**
 * Building a cluster with external etcd. The reader sets up three etcd members with kubeadm's
 * phases, initializes Kubernetes on top of them, and then replaces a member without kubeadm's help.
 * Packages and the load balancer, which the previous chapter covers, are ready at the start.
 */
import { externalTopology, withEmptyHosts, withFiles, withSetup } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { files, setup } from './files.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'build-external-1',
  topology: withSetup(withFiles(withEmptyHosts(externalTopology(3, 2, 1)), files), ...setup),
};
