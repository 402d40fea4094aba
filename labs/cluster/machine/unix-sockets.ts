import type { Process } from '../kernel/index.ts';

/**
 * ENOENT means that the socket doesn't exist, ECONNREFUSED that its server has exited, and
 * ETIMEDOUT that its server is frozen by a stop signal.
 */
export type SocketError = 'ENOENT' | 'ECONNREFUSED' | 'ETIMEDOUT';

interface Endpoint {
  readonly process: Process;
  readonly service: object;
}

/**
 * A machine's Unix domain sockets, most importantly containerd's. A service is a plain object whose
 * methods clients call directly, so calls take no time and don't appear in the trace.
 *
 * Like a real socket file, a path outlives a killed process. A reboot clears all paths.
 */
export class UnixSockets {
  readonly #endpoints = new Map<string, Endpoint>();

  /** Serves `service` at a path until the process ends. */
  listen(process: Process, path: string, service: object): void {
    this.#endpoints.set(path, { process, service });
  }

  /** Removes the socket, as a server does on a clean shutdown. */
  unlink(path: string): void {
    this.#endpoints.delete(path);
  }

  /** Returns the service at a path. The caller must know its type, which isn't checked. */
  connect<T extends object>(path: string): T | SocketError {
    const endpoint = this.#endpoints.get(path);
    if (endpoint === undefined) return 'ENOENT';
    if (endpoint.process.state === 'exited') return 'ECONNREFUSED';
    return endpoint.process.state === 'stopped' ? 'ETIMEDOUT' : (endpoint.service as T);
  }

  /** Called when the machine powers off. */
  clear(): void {
    this.#endpoints.clear();
  }
}
