import type { Task } from '../../cluster/kernel/index.ts';
import type { Call } from './call.ts';

/**
 * Prints the runtime's conditions, which the kubelet uses to decide whether its node is ready. The
 * real command also prints containerd's configuration.
 *
 * Source: containerd 1.7 pkg/cri/server/status.go
 */
export function* showInfo({ process, runtime }: Call): Task<number> {
  const { fault } = runtime.store.network;
  const conditions = [
    { message: '', reason: '', status: true, type: 'RuntimeReady' },
    {
      message: fault === undefined ? '' : `Network plugin returns error: ${fault}`,
      reason: fault === undefined ? '' : 'NetworkPluginNotReady',
      status: fault === undefined,
      type: 'NetworkReady',
    },
  ];
  yield* process.print(`${JSON.stringify({ status: { conditions } }, undefined, 2)}\n`);
  yield* process.warn('crictl: the config and cniconfig sections are not part of this lab\n');
  return 0;
}
