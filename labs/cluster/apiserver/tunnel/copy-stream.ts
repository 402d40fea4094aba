import { isStreamEnd, type HttpStream } from '../../net/http/http.ts';
import type { Process, Task } from '../../kernel/index.ts';

/** Copies frames from one stream to the other until either side closes. */
export function* copyStream(from: HttpStream, to: HttpStream): Task<void> {
  for (;;) {
    const frame = yield* from.receive();
    if (isStreamEnd(frame)) return to.cancel();
    const { data, isEnd = false } = frame;
    if (!to.send('http/DATA', { data, isEnd })) return from.cancel();
    if (isEnd) return;
  }
}

/** Copies in both directions until the server's stream ends. */
export function* copyBidirectional(
  process: Process,
  client: HttpStream,
  server: HttpStream,
): Task<void> {
  const up = process.go(copyStream(client, server));
  try {
    yield* copyStream(server, client);
  } finally {
    up.cancel();
    server.cancel();
  }
}
