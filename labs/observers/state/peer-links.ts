import { SECOND, type Connection, type Host } from '../../cluster/kernel/index.ts';
import { reachability } from './reachability.ts';

export const PEER_PORT = 2380;

/** How long a member keeps writing to a stalled stream. See cluster/etcd/peer/peer.ts. */
const STALL_US = 5 * SECOND;

/**
 * Whether the network carries Raft messages both ways between two hosts' etcd members.
 *
 * It's enough that one can dial the other, once it has given up its stalled stream: it then reads
 * from its own stream, and posts its messages. If neither can dial, their open streams may still
 * work, as behind a firewall that accepts established connections.
 */
export function arePeersLinked(a: Host, b: Host): boolean {
  const [there, back] = [canDial(a, b), canDial(b, a)];
  if (there && back) return true;
  const streams = [acceptedBy(a, b), acceptedBy(b, a)];
  if (!there && !back) return streams.every((open) => open.some(({ isBlocked }) => !isBlocked));
  return !streams.flat().some(({ stalledUs }) => stalledUs > 0 && stalledUs < STALL_US);
}

function canDial(from: Host, to: Host): boolean {
  return reachability(from, to, PEER_PORT) !== 'blocked';
}

/** A member writes its messages to a connection that its peer dialed. */
function acceptedBy(server: Host, client: Host): Connection[] {
  return [...server.netns.connections].filter(
    ({ isOver, localPort, peer }) =>
      localPort === PEER_PORT && !isOver && peer?.netns === client.netns && !peer.isOver,
  );
}
