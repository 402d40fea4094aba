/* An upgrade's working directories and backups. kubeadm never removes the backups. */
import { formatRfc3339 } from '../../../../cluster/kernel/index.ts';
import { KubeadmError, type Context } from '../../cli/command.ts';
import { KUBERNETES_DIR } from '../../config/defaults.ts';
import { describeFileError } from '../../files.ts';

const PARENT = `${KUBERNETES_DIR}/tmp`;

export function temporaryFolder({ process }: Context, name: string): string {
  return `${PARENT}/${name}${parseInt(process.random.hex(8), 16)}`;
}

/** Returns a timestamped path such as `…/kubeadm-backup-etcd-2026-11-02-08-00-12`. */
export function backupFolder({ process }: Context, name: string): string {
  return `${PARENT}/${name}-${formatRfc3339(process.wallUs).slice(0, 19).replace(/[T:]/g, '-')}`;
}

export function makeFolder({ machine }: Context, path: string): KubeadmError | undefined {
  const error = machine.files.makeDirectory(path, true);
  return error && new KubeadmError(describeFileError('mkdir', path, error));
}
