/* What `node` needs from a JavaScript engine. The host supplies one: see labs/host/quickjs/. */
import { MIB } from '../../cluster/kernel/index.ts';

/** In bytes, for one program including the engine itself. */
export const MEMORY_MAX = 64 * MIB;

/** An engine that holds one program. Only JSON text passes in and out. */
export interface Sandbox {
  readonly memoryBytes: number;
  /** The fuel used by the last `run`, even if it threw. */
  readonly fuelUsed: number;
  /**
   * Passes an event to the prelude, then runs promise jobs until none are left.
   *
   * @throws `LimitReached`, or whatever the host threw. The sandbox is unusable afterwards.
   */
  run(event: string, fuelMax: number): void;
}

export interface SandboxHost {
  /** A function expression. It's called with `call`, and returns the function that takes events. */
  readonly prelude: string;
  nowMs(): number;
  call(request: string): string;
  /** The name under which an import is loaded and cached. */
  resolve(specifier: string, parent: string): string;
  load(name: string): string | ImportFailure;
}

/** Thrown inside the program, by the `import` that failed. */
export interface ImportFailure {
  readonly name: 'Error' | 'SyntaxError';
  readonly message: string;
  readonly stack: string;
}

export type MakeSandbox = (host: SandboxHost) => Sandbox;

export type Limit = 'fuel' | 'memory' | 'stack' | 'output' | 'timers' | 'requests' | 'spinning';

/** Ends the program. It can't catch this. */
export class LimitReached extends Error {
  readonly limit: Limit;
  /** The program's own stack trace, if it's known. */
  readonly frames: string;

  constructor(limit: Limit, frames = '') {
    super(`The program reached its ${limit} limit.`);
    this.limit = limit;
    this.frames = frames;
  }
}
