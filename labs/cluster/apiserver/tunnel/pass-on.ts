import { isStreamEnd, type HttpStream } from '../../net/http/http.ts';
import type { Process, Task } from '../../kernel/index.ts';

/** Copies frames from one stream to the other until either side closes. */
export function* passOn(from: HttpStream, to: HttpStream): Task<void> {
  for (;;) {
    const frame = yield* from.receive();
    if (isStreamEnd(frame)) return to.cancel();
    const { data, isEnd = false } = frame;
    if (!to.send('http/DATA', { data, isEnd })) return from.cancel();
    if (isEnd) return;
  }
}

/** Copies in both directions until the server's stream ends. */
export function* passBothWays(
  process: Process,
  client: HttpStream,
  server: HttpStream,
): Task<void> {
  const up = process.go(passOn(client, server));
  try {
    yield* passOn(server, client);
  } finally {
    up.cancel();
    server.cancel();
  }
}
