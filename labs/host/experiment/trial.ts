/* Replays a lab without some of its changes, and asks about the subject on the way. */
import { MILLISECOND, SECOND, type HostTask } from '../../cluster/kernel/index.ts';
import { followCluster, type StateReader } from '../../observers/state/index.ts';
import type { Plan, Suspect, Trial } from '../../observers/why/experiment/experiment-shape.ts';
import { causesIn, isOnlyWaiting } from '../../observers/why/experiment/plan.ts';
import { explain, isFailure } from '../../observers/why/index.ts';
import type { Toolbox } from '../../shell/programs.ts';
import type { Profile } from '../../topology/profiles/profiles.ts';
import type { Experiment } from '../protocol/experiment.ts';
import type { CommandResult, RecordedInput, WhyAnswer } from '../protocol/protocol.ts';
import { Controls } from '../server/controls.ts';
import { Session, type Lab } from '../session.ts';
import { Omission } from './omission.ts';

const STEPS_PER_PAUSE = 200;
const POLL_US = 10 * MILLISECOND;
/** A command that failed at once in the lab may take its time when it works. */
const PROMPT_WAIT_US = 120 * SECOND;
/** For what only the replay gets to do, such as starting a pod that the lab never scheduled. */
const SETTLE_SECONDS = 30;

/** What a lab's sessions are made from. */
export interface LabCode {
  readonly lesson: Lab;
  readonly profile: Profile;
  readonly toolbox: Toolbox;
  /** Runs often, and may yield to let a live lab in the same thread go on. */
  readonly pause?: (() => HostTask) | undefined;
}

interface Replayed {
  readonly session: Session;
  readonly read: StateReader;
  readonly omission: Omission;
}

export function* runTrial(
  code: LabCode,
  experiment: Experiment,
  omitted: readonly number[],
): HostTask<Trial> {
  const { plan, record } = experiment;
  const left = listLeftOut(plan, omitted);
  const replayed = yield* open(code, experiment, left);
  const { omission, read, session } = replayed;
  const ask = (): WhyAnswer => explain(session.cluster, read, plan.subject);
  const workedBefore = yield* repeatInputs(replayed, experiment, () => isWorking(ask()));

  let answer = ask();
  for (let seconds = 0; seconds < SETTLE_SECONDS && isOnlyWaiting(answer); seconds++) {
    // The lab's own failure may be about to end by itself.
    if (omitted.length === 0 || plan.answer.links.some(({ recovery }) => recovery)) break;
    yield* advance(session, session.nowUs + SECOND);
    answer = ask();
  }

  const gone = left.flatMap(({ changes }) => changes);
  // A repair may fail where there's nothing to repair.
  const lines = plan.suspects.flatMap(({ input, undoes }) =>
    undoes?.every((change) => gone.includes(change)) ? [] : (input ?? []),
  );
  const { deletion } = plan;
  const isDeleted = deletion && read.sources.etcd.source?.has(deletion.key) === false;
  // Once the subject is gone, a command that looks for it fails because of the cure.
  const kept = lines.filter(
    (line) => !omission.omitsLine(line) && !(isDeleted && line >= deletion.input),
  );
  const isComparable =
    omission.isComplete && kept.every((line) => endsAsWell(record, session.record, line));
  const blamed = causesIn(answer).flatMap(({ input }) => input ?? []);
  const proposed = plan.suspects.flatMap(({ input = -1 }, at) =>
    blamed.includes(input) && !omitted.includes(at) ? at : [],
  );
  const outcome = isDeleted ? 'works' : outcomeOf(answer);
  return { omitted, outcome: isComparable ? outcome : 'unclear', workedBefore, proposed };
}

/** Without a file's replacement, the old file has to stay, or the replay would have neither. */
function listLeftOut({ suspects }: Plan, omitted: readonly number[]): Suspect[] {
  const removals = omitted.flatMap((at) => suspects[at]!.replaces ?? []);
  return suspects.filter(
    ({ changes }, at) => omitted.includes(at) || removals.some((one) => changes.includes(one)),
  );
}

const isWorking = ({ outcome }: WhyAnswer): boolean =>
  outcome === 'healthy' || outcome === 'working';

function outcomeOf(answer: WhyAnswer): Trial['outcome'] {
  if (isWorking(answer)) return 'works';
  return isFailure(answer) && !isOnlyWaiting(answer) ? 'fails' : 'unclear';
}

function* open(
  { lesson, pause, profile, toolbox }: LabCode,
  { plan: { suspects }, record, seed }: Experiment,
  left: readonly Suspect[],
): HostTask<Replayed> {
  const isSpared = left.some(({ input }) => input === undefined);
  const session = new Session({ lesson: (isSpared && lesson.spare?.()) || lesson, profile, seed });
  const { cluster } = session;
  cluster.kernel.pause = pause;
  yield* session.boot();
  const startReading = followCluster(cluster);
  yield* session.complete(toolbox, Controls);
  cluster.kernel.decisions.expect(record.flatMap(({ decisions = [] }) => decisions));
  return { session, read: startReading(), omission: new Omission(cluster, record, suspects, left) };
}

/** @returns The suspects just before which `works` held. */
function* repeatInputs(
  { omission, session }: Replayed,
  { plan: { endUs, suspects }, record }: Experiment,
  works: () => boolean,
): HostTask<number[]> {
  const workedBefore: number[] = [];
  let lateUs = 0;
  let sampled = 0;
  function* sampleUpTo(atUs: number, index: number): HostTask {
    for (let next = suspects[sampled]; next; next = suspects[++sampled]) {
      if (next.beforeUs > atUs || (next.input ?? 0) > index) return;
      yield* advance(session, next.beforeUs + lateUs);
      if (next.input === undefined || works()) workedBefore.push(sampled);
    }
  }

  for (const [index, recorded] of record.entries()) {
    const { atUs, input, isAtPrompt } = recorded;
    yield* sampleUpTo(atUs, index);
    yield* advance(session, atUs + lateUs);
    const hasPrompt = (): boolean => input.type !== 'type' || session.hasPrompt(input.terminal);
    const deadlineUs = session.nowUs + (isAtPrompt ? PROMPT_WAIT_US : 0);
    while (!hasPrompt() && session.nowUs < deadlineUs) {
      yield* advance(session, session.nowUs + POLL_US);
    }
    lateUs = session.nowUs - atUs;
    const rewritten = omission.rewrite(recorded, index, hasPrompt());
    yield* session.repeat({ ...recorded, atUs: session.nowUs, input: rewritten });
  }
  yield* sampleUpTo(endUs, Infinity);
  yield* advance(session, endUs + lateUs);
  return workedBefore;
}

function advance({ cluster: { kernel } }: Session, atUs: number): HostTask {
  return kernel.runTask(Math.max(kernel.nowUs, atUs), undefined, STEPS_PER_PAUSE);
}

/**
 * Whether a line that changed something didn't fail only in the replay. A command that failed only
 * in the lab was cured, and one that just reads can't have changed the outcome.
 */
function endsAsWell(
  saved: readonly RecordedInput[],
  replayed: readonly RecordedInput[],
  index: number,
): boolean {
  if (saved[index]?.input.type !== 'type') return true;
  const resultsIn = (record: readonly RecordedInput[]): CommandResult[] =>
    record.slice(index).flatMap(({ results = [] }) => results);
  const [own] = resultsIn(saved);
  if (own?.code !== 0) return true;
  const twin = resultsIn(replayed).find(({ line }) => line === own.line);
  // The last line may still be running, a moment behind the lab's.
  return twin ? twin.code === 0 : own === resultsIn(saved).at(-1);
}
