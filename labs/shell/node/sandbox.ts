/* The interface between `node` and a JavaScript engine. labs/host/quickjs/ implements it. */
import { MIB } from '../../cluster/kernel/index.ts';

/** In bytes, for one program including the engine itself. */
export const MEMORY_MAX = 64 * MIB;

/** A JavaScript engine instance that runs one program. Only JSON text passes in and out. */
export interface Sandbox {
  readonly memoryBytes: number;
  /** How much fuel (the engine's measure of execution) the last `run` used, even if it threw. */
  readonly fuelUsed: number;
  /**
   * Passes an event to the prelude, then runs promise jobs until none are left.
   *
   * @throws `LimitReached`, or whatever the host threw. The sandbox is unusable afterwards.
   */
  run(event: string, fuelMax: number): void;
}

export interface SandboxHost {
  /**
   * The source of a function that sets up the sandbox. The engine passes it `call`, and it returns
   * the handler for events.
   */
  readonly prelude: string;
  nowMs(): number;
  call(request: string): string;
  /** Resolves an import specifier to the name used to load and cache the module. */
  resolve(specifier: string, parent: string): string;
  load(name: string): string | ImportFailure;
}

/** An error for a failed `import` to throw inside the program. */
export interface ImportFailure {
  readonly name: 'Error' | 'SyntaxError';
  readonly message: string;
  readonly stack: string;
}

export type MakeSandbox = (host: SandboxHost) => Sandbox;

export type SandboxLimit =
  'fuel' | 'memory' | 'stack' | 'output' | 'timers' | 'requests' | 'spinning';

/** Thrown when a program exceeds a limit. The program itself can't catch it, so it always exits. */
export class LimitReached extends Error {
  readonly limit: SandboxLimit;
  /** The program's own stack trace, if it's known. */
  readonly frames: string;

  constructor(limit: SandboxLimit, frames = '') {
    super(`The program reached its ${limit} limit.`);
    this.limit = limit;
    this.frames = frames;
  }
}
