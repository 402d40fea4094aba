import { SECOND, sleep, type Task } from '../../kernel/index.ts';
import { RpcError } from '../../net/grpc/grpc.ts';
import { dialPeer } from '../peer/peer-dial.ts';
import type { EtcdServer } from '../server.ts';

/** @see etcdserver/server.go `monitorVersionInterval` */
const INTERVAL_US = 4 * SECOND;

/**
 * On the leader, polls the other members' versions and logs a warning for each unreachable one. All
 * members run the same version here, so only inactive peers are polled.
 *
 * @see etcd server/etcdserver/server.go `monitorVersions`; cluster_util.go `getVersion`
 */
export function* monitorVersions(server: EtcdServer): Task<void> {
  const { membership, transport, log, requestTimeoutUs } = server;
  for (;;) {
    yield* sleep(INTERVAL_US);
    for (const { ID, peerURLs } of server.isLeader ? membership.members : []) {
      if (ID === membership.localId || transport.isActive(ID)) continue;
      const address = `${peerURLs[0]}/version`;
      const link = yield* dialPeer(server, peerURLs[0] ?? '', requestTimeoutUs);
      if (typeof link !== 'string') {
        link.close();
        continue;
      }
      const fields = { 'remote-member-id': ID, error: `Get "${address}": ${link}` };
      const message = 'failed to reach the peer URL';
      log.warn('etcdserver/cluster_util.go:296', message, { address, ...fields });
      log.warn('etcdserver/cluster_util.go:160', 'failed to get version', fields);
    }
  }
}

/** On the leader, sets the cluster version if it is unset. See server.go `monitorVersions`. */
export function* maybeSetVersion(server: EtcdServer, version: string): Task<void> {
  if (server.membership.version !== undefined || !server.isLeader) return;
  const { log } = server;
  const fields = { 'cluster-version': version };
  log.info('etcdserver/server.go:2733', 'setting up initial cluster version using v2 API', fields);
  const answer = yield* server.propose({ cluster_version: version });
  if (answer instanceof RpcError) return;
  log.info('etcdserver/server.go:2757', 'cluster version is updated', fields);
}
