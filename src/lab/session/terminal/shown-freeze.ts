import type { Freeze } from '../../../../labs/host/protocol/ssh.ts';
import type { LabSession } from '../lab-session.ts';

/**
 * A terminal's frozen ssh session, if the reader may know of it. In a puzzle, that's only once they
 * have run into it: otherwise an idle session would tell them that a host is down.
 */
export function shownFreezeOf(session: LabSession, terminal: string): Freeze | undefined {
  const freeze = session.ssh.value[terminal]?.freeze;
  if (freeze === undefined || !session.isLive.value) return undefined;
  const isAwaited = session.queue.waiting.value.some(
    (action) => action.kind === 'command' && action.terminal === terminal,
  );
  const isKnown = session.disclosure.value === 'all' || freeze.isNoticeable || isAwaited;
  return isKnown ? freeze : undefined;
}
