import { findLoadedModule, loadedModules, type HostTask } from '../../cluster/kernel/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { Expectations } from './expectations.ts';

export function* loadExpectations(cluster: Cluster): HostTask<Expectations> {
  if (!loadedModules.has('expectations')) yield 'expectations';
  const module = findLoadedModule('expectations')!;
  return new module.Expectations(cluster);
}
