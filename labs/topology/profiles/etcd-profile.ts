import { etcdPrograms } from '../../cluster/etcd/index.ts';
import { etcdctlFiles, etcdMachineFiles } from './etcd-machine.ts';
import type { Profile } from './profiles.ts';

/** For etcd-only labs: members run under systemd, and the workstation's etcdctl points at them. */
export const profile: Profile = {
  daemons: { etcd: etcdPrograms },
  filesOf: (machine, topology) => {
    if (machine.role === 'etcd') return etcdMachineFiles(machine, topology);
    return machine.role === 'workstation' ? etcdctlFiles(topology) : {};
  },
};
