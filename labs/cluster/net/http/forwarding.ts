import type { Connection, Message, Task } from '../../kernel/index.ts';
import type { HttpStream } from './http.ts';

/**
 * A frame of `kubectl port-forward`, which multiplexes all its connections over one stream. A
 * connection's first frame only names the port.
 *
 * Source: the kubelet's `portforward.k8s.io` protocol, which uses two streams per connection
 */
export interface PortForwardFrame {
  readonly connection: number;
  readonly port: number;
  readonly message?: Message;
  readonly isEnd?: boolean;
  /** Set if the connection couldn't be opened. */
  readonly error?: string;
}

/** Relays a connection's messages onto the stream until either one closes. */
export function* forward(
  connection: Connection,
  stream: HttpStream,
  head: Pick<PortForwardFrame, 'connection' | 'port'>,
): Task<void> {
  for (;;) {
    const message = yield* connection.receive();
    const isEnd = typeof message === 'string';
    const piece: PortForwardFrame = isEnd ? { ...head, isEnd } : { ...head, message };
    const kind = isEnd ? 'http/DATA' : message.kind;
    if (!stream.send(kind, { data: piece }) || isEnd) return;
  }
}
