import { SECOND, type Program } from '../../labs/cluster/kernel/index.ts';
import type { Machine } from '../../labs/cluster/machine/index.ts';
import { EtcdClient } from '../../labs/cluster/client/etcd/index.ts';

/** In bytes. Large enough that Raft sends the entry in a message of its own. */
const BIG = 600_000;

/** Whether the big value has been written to the machine's files, synced or not. */
export function hasBigValue(machine: Machine): boolean {
  return machine.disk.used > BIG;
}

/** Writes the big value through one member and ignores the result. */
export function writeBigValue(endpoint: string): Program {
  return function* (process) {
    const client = new EtcdClient(process, { endpoints: [endpoint] });
    const deadlineUs = process.nowUs + SECOND;
    yield* client.put({ key: 'x', value: 'X'.repeat(BIG) }, { deadlineUs });
    client.close();
    return 0;
  };
}
