import { SECOND } from '../../kernel/index.ts';
import type { Message } from '../raft/index.ts';

/** Go's TCP keep-alive gives up after 30 s of idleness and nine probes, 15 s apart. */
const KEEP_ALIVE_US = (30 + 9 * 15) * SECOND;
/** @see rafthttp/peer.go `ConnWriteTimeout` */
export const WRITE_TIMEOUT_US = 5 * SECOND;
/** What Linux gives a new connection on Ethernet (`tcp_sndbuf_expand`). */
const SEND_BUFFER_BYTES = 87_040;
/** A message without entries, in its HTTP chunk and TLS record. */
const MESSAGE_BYTES = 70;

/**
 * Works out when etcd notices a peer that vanished without closing its connections.
 *
 * A stream's reader is meant to time out after 5 s, but that deadline is set in the transport's
 * `Dial`, which Go ignores in favor of `DialContext`. So a reader fails only when TCP keep-alive
 * does. A writer fails sooner if it fills the socket's send buffer, which takes a leader less time
 * the more writes it replicates. A follower sends too little to fill it.
 *
 * A frozen peer is treated alike, although its kernel would answer the keep-alive probes.
 *
 * @see etcd v3.6.8 client/pkg/transport: timeout_transport.go, transport.go, timeout_listener.go
 */
export class Silence {
  /** The bytes written to each of the two streams since the peer was last heard. */
  #appendBytes = 0;
  #otherBytes = 0;
  #heardUs = 0;
  #blockedUs = Infinity;

  heard(nowUs: number): void {
    this.#appendBytes = this.#otherBytes = 0;
    this.#heardUs = nowUs;
    this.#blockedUs = Infinity;
  }

  wrote(message: Message, nowUs: number): void {
    if (message.type === 'MsgApp') {
      this.#appendBytes += MESSAGE_BYTES;
      for (const { data } of message.entries) this.#appendBytes += data.length;
    } else this.#otherBytes += MESSAGE_BYTES;
    if (Math.max(this.#appendBytes, this.#otherBytes) < SEND_BUFFER_BYTES) return;
    this.#blockedUs = Math.min(this.#blockedUs, nowUs);
  }

  /** The operation that has timed out by now, if any. */
  timedOut(nowUs: number): 'read' | 'write' | undefined {
    if (nowUs - this.#blockedUs >= WRITE_TIMEOUT_US) return 'write';
    return nowUs - this.#heardUs >= KEEP_ALIVE_US ? 'read' : undefined;
  }
}
