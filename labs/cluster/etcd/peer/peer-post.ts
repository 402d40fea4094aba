import { after, SECOND, select, type Task } from '../../kernel/index.ts';
import { isStreamEnd } from '../../net/http/http.ts';
import { dialPeer } from './peer-dial.ts';
import { traceNameOf, type PeerContext } from './peer.ts';
import type { Id, Message } from '../raft/index.ts';

/** The error a member gets from its peers after it has been removed. */
export const MEMBER_REMOVED = 'the member has been permanently removed from the cluster';

/** The error a member gets from a peer in a different cluster. */
export const CLUSTER_MISMATCH = 'cluster ID mismatch';

/** How long Go's TCP keep-alive takes to detect that a silent peer is gone. */
const KEEP_ALIVE_US = 30 * SECOND;

/**
 * Sends one Raft message in its own HTTP request.
 *
 * @returns An error message if the peer didn't accept it.
 * @see etcd rafthttp/util.go `createPostRequest`, `checkPostResponse`
 */
export function* postToPeer(
  context: PeerContext,
  url: string,
  path: '/raft' | '/raft/snapshot',
  message: Message,
): Task<string | undefined> {
  const { dialTimeoutUs } = context;
  const link = yield* dialPeer(context, url, dialTimeoutUs);
  if (typeof link === 'string') return link;
  const headers = peerHeaders(context, message.to);
  const request = { method: 'POST', path, headers };
  const stream = link.open(traceNameOf(message), { request, data: message, isEnd: true });
  const first = yield* select({ answer: stream.readable, silence: after(KEEP_ALIVE_US) });
  const answer = first.which === 'answer' ? yield* stream.receive() : undefined;
  link.close();
  if (answer === undefined) return 'read: connection timed out';
  if (isStreamEnd(answer)) return answer.end;
  const status = answer.response?.status;
  if (status === 204) return undefined;
  return status === 403 ? MEMBER_REMOVED : String(answer.data);
}

/** @see rafthttp/util.go `setPeerURLsHeader` */
export function peerHeaders(context: PeerContext, to: Id): Record<string, string> {
  return {
    'X-Server-From': context.localId,
    'X-PeerURLs': context.config.initialAdvertisePeerUrls.join(','),
    'X-Etcd-Cluster-Id': context.clusterId,
    'X-Raft-To': to,
  };
}
