import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * A port is used seconds after it was found. In that time, the system could give one from its
 * ephemeral range, which starts at 32768 on Linux, to any other socket.
 */
const PORTS = { first: 12_000, end: 32_768 };

/**
 * A port of this machine at which nobody listens, so that two clones can be tested side by side.
 * @returns {Promise<number>}
 */
export function freePort() {
  const port = randomInt(PORTS.first, PORTS.end);
  return new Promise((resolve, reject) => {
    const server = createServer().on('error', (/** @type {NodeJS.ErrnoException} */ error) => {
      if (error.code === 'EADDRINUSE') resolve(freePort());
      else reject(error);
    });
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(port)));
  });
}
