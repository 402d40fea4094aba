import { MILLISECOND, SECOND, runPreloaded, type HostTask } from '../cluster/kernel/index.ts';
import type { Replay } from './protocol.ts';
import type { Session } from './session.ts';

/** How often a prompt is looked for, and how long. Units: virtual time */
const LOOK_US = 10 * MILLISECOND;
const PATIENCE_US = 120 * SECOND;

/**
 * Plays a record in a session that has come to where it begins: each input at its own time, which
 * gives the same run to the last message.
 *
 * In another build that would lose commands. There what was done at a prompt is done at its time or
 * when the prompt is back, whichever is later; and what came after something late is as late.
 *
 * Shape:   `between` is called every so many steps: whoever waits can be told how far it is
 */
export function* replayTask(
  session: Session,
  { endUs, isOfOtherBuild = false, record }: Replay,
  between?: () => void,
): HostTask {
  let lateUs = 0;
  let terminal = '';
  for (const recorded of record) {
    if (recorded.input.type === 'type') terminal = recorded.input.terminal;
    if (isOfOtherBuild && recorded.isAtPrompt) {
      yield* session.cluster.kernel.runTask(recorded.atUs, between);
      yield* awaitPrompt(session, terminal, between);
      lateUs = Math.max(0, session.nowUs - recorded.atUs);
    }
    const atUs = Math.max(session.nowUs, recorded.atUs + lateUs);
    yield* session.repeat({ ...recorded, atUs }, between);
  }
  yield* session.cluster.kernel.runTask(endUs, between);
}

/** `replayTask` for Node, where modules are preloaded. */
export function playRecord(session: Session, replay: Replay): void {
  runPreloaded(replayTask(session, replay));
}

/** Runs until a terminal has a prompt, if it ever has. */
function* awaitPrompt(
  session: Session,
  terminal: string,
  between: (() => void) | undefined,
): HostTask {
  const endUs = session.nowUs + PATIENCE_US;
  while (!session.hasPrompt(terminal) && session.nowUs < endUs) {
    yield* session.cluster.kernel.runTask(session.nowUs + LOOK_US, between);
  }
}
