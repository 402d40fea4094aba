import { etcdError, type LeaseGrantRequest } from '../../client/etcd/index.ts';
import { RpcError } from '../../net/grpc/grpc.ts';
import type { AlarmStore } from './alarm.ts';
import { checkRequest, type AuthInfo, type AuthRequest, type AuthStore } from '../auth/index.ts';
import type { EtcdLog } from '../log.ts';
import type { Membership } from '../membership/membership.ts';
import {
  applyDeleteRange,
  applyPut,
  applyTxn,
  type HeaderlessBody,
  type Store,
} from '../mvcc/index.ts';
import { costOf, dbSizeFields, type Quota } from './quota.ts';
import type { Authenticate, InternalRequest } from './requests.ts';

/** The state that committed requests are applied to. */
export interface AppliedState {
  readonly store: Store;
  readonly alarms: AlarmStore;
  readonly auth: AuthStore;
  readonly membership: Membership;
  readonly quota: Quota;
  readonly log: EtcdLog;
}

/**
 * Applies one committed request, after checking permissions and the NOSPACE alarm.
 *
 * A request that exceeds this member's quota returns an error but is still applied. Other members
 * may have had room for it, and all members must end up with the same data.
 *
 * @see etcd server/etcdserver/apply.go `applierV3backend.Apply`, `applierV3Capped`,
 * `quotaApplierV3`; apply_auth.go
 */
export function applyRequest(
  applied: AppliedState,
  request: InternalRequest,
  who: AuthInfo | undefined,
  index: number,
): HeaderlessBody | RpcError {
  const denied = checkRequest(applied.auth, applied.store, who, request);
  if (denied) return etcdError(denied);
  if (applied.alarms.has('NOSPACE') && costOf(request) > 0) return etcdError('noSpace');
  const hadRoom = applied.quota.hasRoom(request);
  const result = dispatchRequest(applied, request, index);
  return hadRoom || result instanceof RpcError ? result : etcdError('noSpace');
}

function dispatchRequest(
  applied: AppliedState,
  request: InternalRequest,
  index: number,
): HeaderlessBody | RpcError {
  const { store, membership, alarms, auth, log } = applied;
  if ('put' in request) return orError(applyPut(store, request.put));
  if ('delete_range' in request) return applyDeleteRange(store, request.delete_range);
  if ('txn' in request) return orError(applyTxn(store, request.txn));
  if ('compaction' in request) {
    const { revision } = request.compaction;
    const error = store.compact(revision);
    if (error) return etcdError(error);
    // Real etcd also logs a hash of the remaining data.
    log.info('mvcc/index.go:214', 'compact tree index', { revision });
    log.info('mvcc/kvstore_compaction.go:72', 'finished scheduled compaction', {
      'compact-revision': revision,
      took: '0s',
      ...dbSizeFields(store),
    });
    return {};
  }
  if ('lease_grant' in request) return applyLeaseGrant(store, request.lease_grant);
  if ('lease_revoke' in request) {
    const error = store.revoke(request.lease_revoke.ID);
    return error ? etcdError(error) : {};
  }
  if ('alarm' in request) return { alarms: alarms.apply(request.alarm, log) };
  if ('publish' in request) {
    const { ID, name, clientURLs } = request.publish;
    membership.publish(ID, name, clientURLs);
    return {};
  }
  if ('cluster_version' in request) {
    setClusterVersion(membership, log, request.cluster_version);
    return {};
  }
  if ('authenticate' in request) return authenticate(auth, request.authenticate, index);
  return orError(auth.apply(request satisfies AuthRequest));
}

function applyLeaseGrant(store: Store, { ID, TTL }: LeaseGrantRequest): HeaderlessBody | RpcError {
  const lease = store.leases.grant(ID, TTL);
  return typeof lease === 'string' ? etcdError(lease) : { ID, TTL: lease.ttlSeconds };
}

/**
 * Stores the token of a login. Every member applies this entry, so the token works on all of them.
 * The password was already verified by the member that proposed the entry.
 */
function authenticate(
  auth: AuthStore,
  { name, simpleToken }: Authenticate,
  index: number,
): HeaderlessBody | RpcError {
  if (!auth.isEnabled) return etcdError('authNotEnabled');
  const user = auth.user(name);
  if (user === undefined || user.noPassword) return etcdError('authFailed');
  const token = `${simpleToken}.${index}`;
  auth.tokens.assign(token, name);
  return { token };
}

function orError(result: HeaderlessBody | string): HeaderlessBody | RpcError {
  return typeof result === 'string' ? etcdError(result as 'compacted') : result;
}

function setClusterVersion(membership: Membership, log: EtcdLog, version: string): void {
  const isFirst = membership.version === undefined;
  membership.version = version;
  if (!isFirst) return;
  log.info('membership/cluster.go:605', 'set initial cluster version', {
    'cluster-id': membership.clusterId,
    'local-member-id': membership.localId,
    'cluster-version': version,
  });
  logCapabilities(log, version);
}

export function logCapabilities(log: EtcdLog, version: string): void {
  const fields = { 'cluster-version': version };
  log.info('api/capability.go:75', 'enabled capabilities for version', fields);
}
