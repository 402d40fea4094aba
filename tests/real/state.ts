/* Everything that `npm run test:real` writes is below one directory. */
import { resolve } from 'node:path';

export const STATE = resolve(process.env['QUORATE_REAL_DIR'] ?? 'node_modules/.cache/quorate/real');
export const BUILD = `${STATE}/build`;
/** The read-only root filesystem under every host's disk. */
export const ROOT = `${BUILD}/root`;
/** The disks of clusters that kubeadm has built. */
export const SNAPSHOTS = `${STATE}/snapshots`;
export const LOGS = `${STATE}/logs`;
/** Empty on the machine: the running hosts' disks are mounted here only inside the sandbox. */
export const RUN = `${STATE}/run`;
