import type { EtcdClient, LeaseGrantResponse } from '../../client/etcd/index.ts';
import { RpcError } from '../../net/grpc/grpc.ts';
import { SECOND, type Task } from '../../kernel/index.ts';

/** Source: etcd3/lease_manager.go `defaultLeaseReuseDurationSeconds` */
const REUSE_SECONDS_MAX = 60;
/** A lease is reused for this percentage of the TTL, up to `REUSE_SECONDS_MAX`. */
const REUSE_PERCENT = 5;
/** Source: etcd3/lease_manager.go `defaultLeaseMaxObjectCount`. */
const OBJECTS_MAX = 1_000;

/**
 * Grants etcd leases for objects with a TTL, such as Events. Objects written within about a minute
 * share a lease, so they expire together and slightly late.
 *
 * Source: apiserver storage/etcd3/lease_manager.go
 */
export class LeaseManager {
  readonly #client: EtcdClient;
  #id = '';
  #endsAtUs = 0;
  #objects = 0;

  constructor(client: EtcdClient) {
    this.#client = client;
  }

  /** Returns the ID of a lease that lasts at least `ttlSeconds`. */
  *lease(ttlSeconds: number, deadlineUs: number): Task<string | RpcError> {
    const { nowUs } = this.#client.process;
    const extra = Math.min(REUSE_SECONDS_MAX, Math.floor((ttlSeconds * REUSE_PERCENT) / 100));
    const wantedUs = nowUs + ttlSeconds * SECOND;
    const isLong = wantedUs < this.#endsAtUs;
    const isShort = wantedUs + extra * SECOND > this.#endsAtUs;
    this.#objects++;
    if (isLong && isShort && this.#objects <= OBJECTS_MAX) return this.#id;
    const request = { ID: '0', TTL: ttlSeconds + extra };
    const options = { deadlineUs };
    const method = 'Lease/LeaseGrant';
    const granted = yield* this.#client.invoke<LeaseGrantResponse>(method, request, true, options);
    if (granted instanceof RpcError) return granted;
    this.#id = granted.ID;
    this.#endsAtUs = nowUs + request.TTL * SECOND;
    this.#objects = 1;
    return granted.ID;
  }
}
