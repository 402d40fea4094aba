import { MILLISECOND, type HostTask } from '../../cluster/kernel/index.ts';
import { commandOf, type Action } from '../../topology/action.ts';
import type { Session } from '../session.ts';
import type { Outcome, PlayOptions } from './index.ts';

const SLICE_US = 50 * MILLISECOND;

export interface TaskOptions extends Omit<PlayOptions, 'onEnd'> {
  /** Called regularly, with the share of the actions that have ended. */
  readonly between?: (share: number) => void;
}

/** Plays an action, and runs the cluster until it has ended. */
export function* actionTask(
  session: Session,
  action: Action,
  { between, ...options }: TaskOptions = {},
): HostTask<Outcome> {
  const { kernel } = session.cluster;
  const outcomes: Outcome[] = [];
  session.player.play(action, { ...options, onEnd: (outcome) => outcomes.push(outcome) });
  yield* kernel.finishStall();
  while (outcomes.length === 0) {
    yield* kernel.runTask(session.nowUs + SLICE_US);
    between?.(0);
  }
  return outcomes[0]!;
}

/**
 * Plays actions in order. A command may fail, since that's often the point.
 *
 * @throws If a command never ends, or its host is off.
 */
export function* playTask(
  session: Session,
  actions: readonly Action[],
  options: TaskOptions = {},
): HostTask {
  for (const [index, action] of actions.entries()) {
    const between = (): void => options.between?.(index / actions.length);
    const outcome = yield* actionTask(session, action, { ...options, between });
    if (typeof outcome !== 'number') throw new Error(`'${commandOf(action)}' did not finish`);
  }
}
