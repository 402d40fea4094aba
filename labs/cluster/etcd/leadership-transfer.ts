import { sleep, type Task } from '../kernel/index.ts';
import { etcdError } from '../client/etcd/index.ts';
import { RpcError } from '../net/grpc/grpc.ts';
import { formatDuration } from '../logging/zap.ts';
import type { Id } from './raft/index.ts';
import type { EtcdServer } from './server.ts';

/**
 * Transfers leadership to another voter and waits until that voter is the leader.
 *
 * @see etcd server/etcdserver/server.go `MoveLeader`
 */
export function* moveLeader(
  server: EtcdServer,
  to: Id,
  deadlineUs: number,
): Task<RpcError | undefined> {
  const { process, log, membership, node, config } = server;
  const target = membership.get(to);
  if (!target || target.isLearner) return etcdError('badLeaderTransferee');
  const startUs = process.nowUs;
  log.info('etcdserver/server.go:1522', 'leadership transfer starting', {
    'local-member-id': membership.localId,
    'current-leader-member-id': node.lead,
    'transferee-member-id': to,
  });
  node.raft.transferLeader(to);
  node.pump();
  while (node.lead !== to) {
    if (process.nowUs >= deadlineUs) {
      const text = 'etcdserver: request timed out, leader transfer took too long';
      return new RpcError('Unknown', text);
    }
    yield* sleep(config.heartbeatUs);
  }
  log.info('etcdserver/server.go:1539', 'leadership transfer finished', {
    'local-member-id': membership.localId,
    'old-leader-member-id': membership.localId,
    'new-leader-member-id': to,
    took: formatDuration(process.nowUs - startUs),
  });
  return undefined;
}

/**
 * Hands off leadership before a graceful shutdown.
 *
 * @see etcdserver/server.go `TransferLeadership`
 */
export function* transferLeadership(server: EtcdServer): Task<void> {
  const { log, membership, process } = server;
  const { localId, voters } = membership;
  const ids = { 'local-member-id': localId, 'current-leader-member-id': server.node.lead || '0' };
  if (!server.isLeader) {
    const message = 'skipped leadership transfer; local server is not leader';
    log.info('etcdserver/server.go:1553', message, ids);
    return;
  }
  if (voters.length === 1) {
    const message = 'skipped leadership transfer for single voting member cluster';
    log.info('etcdserver/server.go:1562', message, ids);
    return;
  }
  const to = chooseSuccessor(server);
  const endUs = process.nowUs + server.requestTimeoutUs;
  const error = to === undefined ? undefined : yield* moveLeader(server, to, endUs);
  if (to !== undefined && error === undefined) return;
  log.warn('etcdserver/server.go:1601', 'leadership transfer failed', {
    'local-member-id': localId,
    error: error?.message ?? 'etcdserver: unhealthy cluster',
  });
}

/**
 * Picks the next leader: the voter that has been connected the longest. When a saved lab is
 * replayed, it picks the member that was chosen in the original run.
 */
function chooseSuccessor({
  membership: { voters },
  transport,
  process,
}: EtcdServer): Id | undefined {
  const longest = transport.longestActive(voters.map(({ ID }) => ID));
  const own = voters.find(({ ID }) => ID === longest);
  if (own === undefined) return undefined;
  const findActive = (wanted: string): Id | undefined =>
    transport.longestActive(voters.filter(({ name }) => name === wanted).map(({ ID }) => ID));
  const isActive = (saved: string): boolean => findActive(saved) !== undefined;
  return findActive(process.kernel.decisions.decide('etcd-successor', own.name ?? '', isActive));
}
