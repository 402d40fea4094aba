import type { ApiServerView } from '../../cluster/apiserver/apiserver.ts';
import type { Action } from '../../topology/action.ts';
import { command, findProcess, machinesToPowerOn, type RepairContext } from './repair-context.ts';

/**
 * Deletes Secrets that the API server can no longer decrypt. Restoring an API server's manifest
 * turns off encryption at rest, and the server isn't ready while an encrypted Secret remains.
 * Without the key, the only fix is to delete the Secret directly from etcd.
 */
export function* findEncryptionActions(context: RepairContext): Generator<Action> {
  for (const machine of machinesToPowerOn(context)) {
    const view = findProcess(machine, 'kube-apiserver')?.view?.() as ApiServerView | undefined;
    const key = view?.unreadableKey;
    if (key?.startsWith('/registry/secrets/')) {
      yield command(context, machine, `etcdctl del ${key}; sleep 3`);
    }
  }
}
