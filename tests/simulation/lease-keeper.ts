import {
  after,
  SECOND,
  select,
  sleep,
  type Program,
  type Task,
} from '../../labs/cluster/kernel/index.ts';
import {
  EtcdClient,
  type LeaseGrantResponse,
  type LeaseKeepAliveResponse,
} from '../../labs/cluster/client/etcd/index.ts';
import { RpcError } from '../../labs/cluster/net/grpc/grpc.ts';

/** The time of a lease request or response, and the term of the member that answered. */
interface LeaseResponse {
  readonly atUs: number;
  readonly term: number;
}

export interface KeptLease {
  readonly id: string;
  readonly ttlUs: number;
  /** Successful renewals, timed by when the request was sent. */
  readonly renewals: LeaseResponse[];
  /** The response that reported the lease as expired, timed by its arrival. */
  gone: LeaseResponse | undefined;
}

const TTL_SECONDS = 4;
const PAUSE_US = SECOND / 2;
const TIMEOUT_US = SECOND;

/** Keeps a lease alive, gets a new one whenever it expires, and records every response. */
export function leaseKeeperProgram(
  endpoints: readonly string[],
  untilUs: number,
  record: KeptLease[],
): Program {
  return function* (process) {
    let lease: KeptLease | undefined;
    while (process.nowUs < untilUs) {
      yield* sleep(PAUSE_US);
      const client = new EtcdClient(process, { endpoints });
      if (lease === undefined) {
        lease = yield* grant(client);
        if (lease) record.push(lease);
      } else {
        yield* renew(client, lease);
        if (lease.gone !== undefined) lease = undefined;
      }
      client.close();
    }
    return 0;
  };
}

function* grant(client: EtcdClient): Task<KeptLease | undefined> {
  const askedAtUs = client.process.nowUs;
  const request = { ID: '0', TTL: TTL_SECONDS };
  const options = { deadlineUs: askedAtUs + TIMEOUT_US };
  const method = 'Lease/LeaseGrant';
  const granted = yield* client.invoke<LeaseGrantResponse>(method, request, false, options);
  if (granted instanceof RpcError) return undefined;
  const { ID: id, TTL, header } = granted;
  const renewals = [{ atUs: askedAtUs, term: header.raft_term }];
  return { id, ttlUs: TTL * SECOND, renewals, gone: undefined };
}

function* renew({ channel, process }: EtcdClient, lease: KeptLease): Task<void> {
  const askedAtUs = process.nowUs;
  const options = { deadlineUs: askedAtUs + TIMEOUT_US };
  const request = { ID: lease.id };
  const stream = yield* channel.stream('etcdserverpb.Lease/LeaseKeepAlive', request, options);
  if (stream instanceof RpcError) return;
  const first = yield* select({ answer: stream.readable, timeout: after(TIMEOUT_US) });
  const answer = first.which === 'answer' ? yield* stream.receive() : undefined;
  stream.cancel();
  if (answer === undefined || answer instanceof RpcError) return;
  const { TTL, header } = answer.message as LeaseKeepAliveResponse;
  if (TTL > 0) lease.renewals.push({ atUs: askedAtUs, term: header.raft_term });
  else lease.gone = { atUs: process.nowUs, term: header.raft_term };
}
