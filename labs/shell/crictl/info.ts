import type { Task } from '../../cluster/kernel/index.ts';
import { RUNTIME_TYPE, type Call } from './call.ts';

/**
 * Prints the runtime's conditions, which the kubelet uses to decide whether its node is ready. Of
 * containerd's configuration, it prints only the runtime.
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
  const runtimes = { runc: { runtimeType: RUNTIME_TYPE } };
  const config = process.kernel.settings.hasCrictlChanges
    ? { containerd: { defaultRuntimeName: 'runc', runtimes } }
    : undefined;
  yield* process.print(`${JSON.stringify({ config, status: { conditions } }, undefined, 2)}\n`);
  yield* process.warn(
    'crictl: the other fields, such as cniconfig and most of config, are not part of this lab\n',
  );
  return 0;
}
