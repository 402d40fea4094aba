import { decodeJson, type Endpoints } from '../../api/index.ts';
import { prefixRangeEnd, type EtcdClient } from '../../client/etcd/index.ts';
import { RpcError } from '../../net/grpc/grpc.ts';
import type { Task } from '../../kernel/index.ts';
import { LeaseManager } from '../storage/lease-manager.ts';

const PREFIX = '/registry/masterleases/';
/** Source: pkg/controlplane/apiserver `DefaultEndpointReconcilerTTL` */
const TTL_SECONDS = 15;

/**
 * Tracks the live API servers. Each one renews a leased key in etcd, which expires soon after the
 * server stops.
 *
 * Source: pkg/controlplane/reconcilers/lease.go `storageLeases`
 */
export class ServerLeases {
  readonly #client: EtcdClient;
  readonly #leases: LeaseManager;
  readonly #address: string;
  #generation = 0;

  constructor(client: EtcdClient, address: string) {
    this.#client = client;
    this.#leases = new LeaseManager(client);
    this.#address = address;
  }

  *renew(deadlineUs: number): Task<RpcError | undefined> {
    const lease = yield* this.#leases.lease(TTL_SECONDS, deadlineUs);
    if (lease instanceof RpcError) return lease;
    const subsets = [{ addresses: [{ ip: this.#address }] }];
    const metadata = { generation: ++this.#generation };
    const value = JSON.stringify({ kind: 'Endpoints', apiVersion: 'v1', subsets, metadata });
    const put = yield* this.#client.put({ key: this.#key, value, lease }, { deadlineUs });
    return put instanceof RpcError ? put : undefined;
  }

  /** Returns the live servers' IP addresses, in key order. */
  *list(deadlineUs: number): Task<readonly string[] | RpcError> {
    const range = { key: PREFIX, range_end: prefixRangeEnd(PREFIX) };
    const reply = yield* this.#client.range(range, { deadlineUs });
    if (reply instanceof RpcError) return reply;
    return reply.kvs.flatMap(({ value }) => {
      const [first] = (decodeJson(value) as Endpoints | undefined)?.subsets ?? [];
      return first?.addresses?.map(({ ip }) => ip) ?? [];
    });
  }

  /** Returns true if this server's key existed. */
  *remove(deadlineUs: number): Task<boolean | RpcError> {
    const reply = yield* this.#client.deleteRange({ key: this.#key }, { deadlineUs });
    return reply instanceof RpcError ? reply : Number(reply.deleted) > 0;
  }

  get #key(): string {
    return PREFIX + this.#address;
  }
}
