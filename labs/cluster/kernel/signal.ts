/** The supported signals, with their Linux numbers (signal(7), x86-64). */
export const signalNumbers = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGQUIT: 3,
  SIGKILL: 9,
  SIGUSR1: 10,
  SIGUSR2: 12,
  SIGPIPE: 13,
  SIGTERM: 15,
  SIGCONT: 18,
  SIGSTOP: 19,
  SIGTSTP: 20,
  SIGWINCH: 28,
} as const;

export type Signal = keyof typeof signalNumbers;

/**
 * Parses a signal as `kill` does: `9`, `KILL` or `SIGKILL`, case-insensitively. Returns undefined
 * for an unknown signal.
 */
export function parseSignal(text: string): Signal | undefined {
  const upper = text.toUpperCase();
  for (const [name, number] of Object.entries(signalNumbers)) {
    if (upper === name || `SIG${upper}` === name || text === String(number)) return name as Signal;
  }
  return undefined;
}

/** How a process ended. `signal` is set if a signal killed it. */
export interface Exit {
  readonly code: number;
  readonly signal?: Signal;
}

/** The value of `$?` in a shell: the exit code, or 128 plus the number of the fatal signal. */
export function exitStatus(exit: Exit): number {
  return exit.signal === undefined ? exit.code : 128 + signalNumbers[exit.signal];
}
