import type { Process } from './process.ts';
import type { Task } from './wait.ts';

export type Environment = Record<string, string>;

/**
 * A generator function that runs as a process and returns its exit code. As in C, `argv[0]` is the
 * name it was invoked by.
 *
 * Hosts look programs up by path and containers by image, so callers never import them directly.
 */
export type Program = (process: Process, argv: readonly string[], env: Environment) => Task<number>;
