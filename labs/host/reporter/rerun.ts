/* Repeats a session's record in a second session, for questions about the past. */
import { HOUR, type HostTask } from '../../cluster/kernel/index.ts';
import { followCluster } from '../../observers/state/index.ts';
import { formatTime } from '../../observers/why/finding.ts';
import { OutOfReach, type Rerun } from '../../observers/why/past/timeline.ts';
import { INPUTS_KEPT, type Input } from '../protocol/protocol.ts';
import type { Session } from '../session.ts';

/** A replay starts at the lab's boot, so its cost grows with the time on the clock. */
const REPLAY_MAX_HOURS = 2;
const STEPS_PER_PAUSE = 200;

export interface SessionRerun extends Rerun {
  readonly session: Session;
  /** False if it has repeated a half-typed line, to which the record has since added keys. */
  isCurrent(): boolean;
}

/** @throws {OutOfReach} */
export function checkReach({ record }: Session, untilUs: number): void {
  const limit = 'The lab explains the past by replaying it, and replays only its first';
  if (untilUs > REPLAY_MAX_HOURS * HOUR)
    throw new OutOfReach(`${limit} ${REPLAY_MAX_HOURS} hours.`);
  if (record.length >= INPUTS_KEPT && untilUs > record.at(-1)!.atUs)
    throw new OutOfReach(`${limit} ${INPUTS_KEPT} inputs.`);
}

/** @param pause Runs often, and may yield to let the live lab go on. */
export function* openRerun(
  live: Session,
  untilUs: number,
  pause?: () => HostTask,
): HostTask<SessionRerun> {
  checkReach(live, untilUs);
  const { record } = live;
  const session = live.createTwin();
  const { cluster } = session;
  const { kernel } = cluster;
  kernel.pause = pause;
  yield* session.boot();
  const startReading = followCluster(cluster);
  yield* session.complete(...live.tools!);
  if (untilUs < session.nowUs)
    throw new OutOfReach(
      `The lab can’t look back beyond its start at ${formatTime(session.nowUs)}.`,
    );
  kernel.decisions.expect(record.flatMap(({ decisions = [] }) => decisions));
  const advance = (atUs: number): HostTask =>
    kernel.runTask(Math.max(session.nowUs, atUs), undefined, STEPS_PER_PAUSE);
  let repeated = 0;
  let lastInput: Input | undefined;
  function* runTo(atUs: number): HostTask {
    for (let next = record[repeated]; next && next.atUs <= atUs; next = record[repeated]) {
      yield* advance(next.atUs);
      repeated++;
      lastInput = next.input;
      yield* session.repeat(next);
    }
    yield* advance(atUs);
  }
  const isCurrent = (): boolean => record[repeated - 1]?.input === lastInput;
  const isIncident = live.incident !== undefined;
  return { session, cluster, read: startReading(), isIncident, runTo, isCurrent };
}
