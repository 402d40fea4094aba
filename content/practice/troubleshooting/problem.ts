/** How to reproduce one entry of the troubleshooting reference. */
export interface Problem {
  /** Never change an id: it's part of the entry's link and of the saved lab's name. */
  readonly id: string;
  /** The entry's heading. */
  readonly title: string;
  /** A playground topology. Never change it, because saved and shared labs are replayed on it. */
  readonly topology: string;
  /** The workstation commands that cause the problem. Each must exit by itself. */
  readonly setup: readonly string[];
  /** The command that shows the message. */
  readonly command: string;
  /**
   * What the real program prints. `…` stands for omitted text, and spacing isn't compared. Avoid
   * wide table rows, which the terminal scrolls instead of wrapping.
   */
  readonly message: string;
}

/** What the playground needs in order to open a problem's lab. */
export interface Reproduction extends Pick<Problem, 'id' | 'title'> {
  readonly script: readonly string[];
}

export function reproductionOf({ command, id, setup, title }: Problem): Reproduction {
  return { id, title, script: [...setup, command] };
}
