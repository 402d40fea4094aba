import { charge } from '../../cluster/kernel/index.ts';

/**
 * Thrown by `break`, `continue`, `return`, `exit`, ^C and errors that abort a command line. It's
 * caught by the loop, function or shell that it targets.
 */
export class Unwind {
  readonly kind: 'break' | 'continue' | 'return' | 'exit' | 'abort' | 'interrupt';
  /** The exit status or, for 'break' and 'continue', the number of loops to leave. */
  readonly value: number;

  constructor(kind: Unwind['kind'], value: number) {
    this.kind = kind;
    this.value = value;
  }
}

export function unwind(kind: Unwind['kind'], value: number): never {
  // Throwing through a stack of generators costs more than most commands.
  charge(20);
  // oxlint-disable-next-line typescript/only-throw-error -- control flow, which needs no stack
  throw new Unwind(kind, value);
}
