import { SECOND, sleep, type Program, type Task } from '../../labs/cluster/kernel/index.ts';
import { EtcdClient, Watch } from '../../labs/cluster/client/etcd/index.ts';
import { perform } from './client.ts';
import type { Change, Operation } from './history.ts';

/** The history that `historyReaderProgram` has read back so far. */
export interface RecoveredHistory {
  /** Oldest first. Initially holds the compacted changes, which can no longer be read back. */
  changes: Change[];
  readonly compactRevision: number;
  /** The endpoint that is currently being tried. */
  waitsFor?: string;
  isComplete: boolean;
}

const TIMEOUT_US = 3 * SECOND;
const PAUSE_US = SECOND / 5;

/**
 * Runs after the faults have ended. Writes through each member, retrying until it succeeds, then
 * reads every uncompacted change from the last member with a watch.
 */
export function historyReaderProgram(
  endpoints: readonly string[],
  record: Operation[],
  found: RecoveredHistory,
): Program {
  return function* (process) {
    let revision = 0;
    for (const [index, endpoint] of endpoints.entries()) {
      found.waitsFor = endpoint;
      for (let attempt = 1; ; attempt++) {
        const client = new EtcdClient(process, { endpoints: [endpoint] });
        const put = finalPut(`historian.${index}.${attempt}`, process.nowUs);
        record.push(put);
        const isDone = yield* perform(client, put, TIMEOUT_US);
        client.close();
        revision = put.revision;
        if (isDone) break;
        yield* sleep(PAUSE_US);
      }
    }
    const client = new EtcdClient(process, { endpoints: endpoints.slice(-1) });
    found.changes.push(...(yield* readAll(client, found.compactRevision + 1, revision)));
    found.isComplete = true;
    return 0;
  };
}

function finalPut(value: string, startUs: number): Operation {
  return {
    client: 'historian',
    kind: 'put',
    isSerializable: false,
    key: 'end',
    startUs,
    value,
    endUs: undefined,
    revision: 0,
    modRevision: 0,
  };
}

function* readAll(client: EtcdClient, first: number, untilRevision: number): Task<Change[]> {
  const changes: Change[] = [];
  const watch = new Watch(client, { key: '\0', range_end: '\0', start_revision: first }, false);
  while ((changes.at(-1)?.revision ?? 0) < untilRevision) {
    const response = yield* watch.receive();
    if ('error' in response) return changes;
    for (const { kv, type } of response.events) {
      if (type === 'PUT') changes.push({ revision: kv.mod_revision, key: kv.key, value: kv.value });
    }
  }
  watch.cancel();
  return changes;
}
