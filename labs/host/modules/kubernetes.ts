import { shellModules } from './shell.ts';
import type { ModuleTable } from './index.ts';

/** On-demand modules of Kubernetes labs. A separate table keeps them out of the etcd worker. */
export const kubernetesModules: ModuleTable = {
  ...shellModules,
};
