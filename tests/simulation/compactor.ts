import { SECOND, sleep, type Program, type Task } from '../../labs/cluster/kernel/index.ts';
import { EtcdClient, etcdError } from '../../labs/cluster/client/etcd/index.ts';
import { RpcError } from '../../labs/cluster/net/grpc/grpc.ts';
import type { Change } from './history.ts';

/** The result of reading a key at a past revision. */
export interface Lookup {
  readonly key: string;
  readonly revision: number;
  /** Undefined if the key didn't exist yet or the revision is compacted. */
  readonly value: string | undefined;
  readonly isCompacted: boolean;
  /** The highest compaction revision requested by the time the response arrived. */
  readonly compactRevision: number;
}

export interface Archive {
  /** The changes that the watch has delivered. Only these are ever compacted. */
  readonly watchEvents: readonly Change[];
  readonly lookups: Lookup[];
  /** The highest compaction revision requested, whether or not the request succeeded. */
  compactRevision: number;
}

const PAUSE_US = SECOND;
const TIMEOUT_US = SECOND;
/** One request in this many is a compaction. The rest are reads at past revisions. */
const COMPACTIONS = 4;
/** The most revisions that a compaction leaves in place. */
const KEPT_MAX = 20;
/** How many revisions before the last compaction a read may ask for. */
const BEHIND = 3;

/** Periodically compacts the store and reads keys at past revisions. */
export function compactorProgram(
  endpoints: readonly string[],
  keys: readonly string[],
  untilUs: number,
  archive: Archive,
): Program {
  return function* (process) {
    const { random } = process;
    while (process.nowUs < untilUs) {
      yield* sleep(random.int(0, PAUSE_US));
      const newest = archive.watchEvents.at(-1)?.revision ?? 0;
      const client = new EtcdClient(process, { endpoints: [random.pick(endpoints)] });
      if (random.chance(1 / COMPACTIONS)) {
        yield* compact(client, archive, newest - random.int(0, KEPT_MAX));
      } else if (newest > 0) {
        const oldest = Math.max(1, archive.compactRevision - BEHIND);
        yield* look(client, archive, random.pick(keys), random.int(oldest, newest + 1));
      }
      client.close();
    }
    return 0;
  };
}

function* compact(client: EtcdClient, archive: Archive, revision: number): Task<void> {
  if (revision <= archive.compactRevision) return;
  archive.compactRevision = revision;
  yield* client.compact({ revision }, { deadlineUs: client.process.nowUs + TIMEOUT_US });
}

function* look(client: EtcdClient, archive: Archive, key: string, revision: number): Task<void> {
  const options = { deadlineUs: client.process.nowUs + TIMEOUT_US };
  const reply = yield* client.range({ key, revision }, options);
  const isCompacted = reply instanceof RpcError && reply.message === etcdError('compacted').message;
  if (reply instanceof RpcError && !isCompacted) return;
  const { compactRevision, lookups } = archive;
  const value = reply instanceof RpcError ? undefined : reply.kvs[0]?.value;
  lookups.push({ key, revision, value, isCompacted, compactRevision });
}
