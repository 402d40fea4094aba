/* What a terminal's ssh session is doing, and how a page or a terminal lab words it. */

/** The ssh session in a terminal's foreground, followed through any sessions inside it. */
export interface SshState {
  /** The host that keys go to. Absent without a remote terminal, as in `ssh HOST COMMAND`. */
  readonly host?: string;
  readonly freeze?: Freeze;
}

/** A session that gets no answers. Like the real client, ssh itself says nothing and waits. */
export interface Freeze {
  /** The first host in the chain of sessions that doesn't answer. */
  readonly host: string;
  readonly cause: 'off' | 'restarted' | 'network' | 'stopped' | 'retrying';
  /** Whether the terminal has shown it, by leaving something unanswered. */
  readonly isNoticeable: boolean;
  /** `~.`, with a tilde more for each session around it. Absent where Ctrl-C ends ssh. */
  readonly escape?: string;
}

const CTRL_C = '\u0003';

/**
 * The keys that end a frozen session. They're ordinary input, so a record replays them.
 *
 * An escape has to follow Enter, which the host would still get if the network came back. Ctrl-C
 * goes first, so that Enter can't run a half-typed line there.
 */
export function disconnectKeysOf({ escape }: Freeze): string {
  return escape === undefined ? CTRL_C : `${CTRL_C}\r${escape}`;
}

/** @param isPuzzle leaves out the cause, which the reader may have to find */
export function formatFreeze({ cause, host }: Freeze, isPuzzle: boolean): string {
  if (isPuzzle) return `ssh is frozen: ${host} isn’t answering.`;
  const reason = {
    off: `${host} is powered off, and never closed the connection`,
    restarted: `${host} has restarted, and no longer knows this connection`,
    network: `the network is dropping its packets to or from ${host}`,
    stopped: `its session on ${host} was stopped by a signal`,
    retrying: `packets to or from ${host} were lost, and TCP waits up to two minutes to retry`,
  }[cause];
  return `ssh is frozen: ${reason}.`;
}

/** How to end the session with the real client's keys. */
export function formatWayOut({ escape }: Freeze): string {
  return escape === undefined
    ? 'Press Ctrl-C to get out.'
    : `Press Enter and type \`${escape}\` to get out.`;
}
