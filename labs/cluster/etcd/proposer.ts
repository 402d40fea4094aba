import { stringifyShared } from '../api/index.ts';
import { etcdError } from '../client/etcd/index.ts';
import { after, select, type Task } from '../kernel/index.ts';
import { RpcError } from '../net/grpc/grpc.ts';
import type { InternalRequest, Proposal } from './apply/requests.ts';
import type { AuthInfo } from './auth/index.ts';
import { Deferred } from './deferred.ts';
import { changedMemberId, type ConfChange } from './membership/conf-change.ts';
import type { HeaderlessBody } from './mvcc/index.ts';
import type { ProposedEntry } from './raft/index.ts';
import type { EtcdServer } from './server.ts';
import { timeoutError } from './timeout-error.ts';

/** @see etcdserver/server.go `maxGapBetweenApplyAndCommitIndex` */
const APPLY_GAP_MAX = 5_000;

/**
 * Proposes a member's writes to Raft, and holds each caller until its entry has been applied.
 *
 * @see etcd server/etcdserver/v3_server.go
 */
export class Proposer {
  readonly #server: EtcdServer;
  readonly #waiters = new Map<string, Deferred<HeaderlessBody | RpcError>>();

  constructor(server: EtcdServer) {
    this.#server = server;
  }

  /** Wakes the caller, if this member made the proposal and the caller is still waiting. */
  handleResult(id: string, result: HeaderlessBody | RpcError): void {
    this.#waiters.get(id)?.resolve(result);
  }

  /**
   * Proposes a request through Raft and waits until this member has applied it.
   *
   * If there is no leader, the proposal waits for one. As in etcd, timing out at that stage returns
   * `context deadline exceeded` rather than an etcd timeout error.
   */
  *propose(request: InternalRequest, who?: AuthInfo): Task<HeaderlessBody | RpcError> {
    const server = this.#server;
    if (server.node.committed > server.appliedIndex + APPLY_GAP_MAX) {
      return etcdError('tooManyRequests');
    }
    const id = server.newId();
    const proposal: Proposal = who ? { id, request, who } : { id, request };
    const data = stringifyShared(proposal);
    if (data.length > server.config.maxRequestBytes) return etcdError('requestTooLarge');
    return yield* this.#proposeAndWait(id, { kind: 'EntryNormal', data });
  }

  /**
   * Proposes a membership change and waits until this member has applied it.
   *
   * @returns The new member list, or a validation or timeout error.
   * @see etcdserver/server.go `configure`
   */
  *configure(change: ConfChange): Task<HeaderlessBody | RpcError> {
    const server = this.#server;
    const id = server.newId();
    const data = JSON.stringify({ id, change });
    const result = yield* this.#proposeAndWait(id, { kind: 'EntryConfChange', data });
    server.log.info('etcdserver/server.go:2051', 'applied a configuration change through raft', {
      'local-member-id': server.membership.localId,
      'raft-conf-change': change.type,
      'raft-conf-change-node-id': changedMemberId(change),
    });
    return result;
  }

  *#proposeAndWait(id: string, { kind, data }: ProposedEntry): Task<HeaderlessBody | RpcError> {
    const server = this.#server;
    const startUs = server.process.nowUs;
    const endUs = startUs + server.requestTimeoutUs;
    server.process.kernel.journal?.noteProposal(server.process, data);
    if (!(yield* server.waitLeader(endUs))) {
      return new RpcError('DeadlineExceeded', 'context deadline exceeded');
    }
    const answer = new Deferred<HeaderlessBody | RpcError>();
    this.#waiters.set(id, answer);
    const outcome = server.node.raft.propose(data, kind);
    server.node.pump();
    if (outcome.outcome === 'dropped') {
      this.#waiters.delete(id);
      return new RpcError('Unknown', 'raft proposal dropped');
    }
    server.counters.proposalsPending++;
    const timeout = after(endUs - server.process.nowUs);
    const first = yield* select({ done: answer.given, timeout });
    this.#waiters.delete(id);
    server.counters.proposalsPending--;
    if (first.which === 'done') return first.value;
    server.counters.proposalsFailed++;
    return timeoutError(server, startUs);
  }
}
