import type { Task } from '../../../cluster/kernel/index.ts';
import type { Failure } from './failure.ts';
import type { Flag } from './flags.ts';
import type { Session } from '../client/session.ts';

/** A kubectl command, modelled on cobra's `Command`. */
export interface Command {
  /** The full command path, such as `config view`. */
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly flags: readonly Flag[];
  /** Returns the exit code, or a failure to print. */
  readonly run: (session: Session) => Task<number | Failure>;
}
