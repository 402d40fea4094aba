import {
  findLoadedModule,
  loadedModules,
  MILLISECOND,
  SECOND,
  runPreloaded,
  type Decision,
  type HostTask,
} from '../cluster/kernel/index.ts';
import { parseSeed } from './protocol/seed.ts';
import type {
  CommandResult,
  Divergence,
  Input,
  RecordedInput,
  Replay,
  ReplayReport,
} from './protocol/protocol.ts';
import { findDivergence, findMissingTarget, resultsOf } from './records/index.ts';
import type * as values from './records/values/index.ts';
import { UnlistedSteps } from './records/unlisted-steps.ts';
import type { Session } from './session.ts';

/** The polling interval and the timeout when waiting for a command that is slower in the replay. */
const POLL_US = 10 * MILLISECOND;
const TIMEOUT_US = 120 * SECOND;

/**
 * How long the replay waits for a recorded decision, such as a pod IP or an election winner, before
 * it sends the next input. Pod IPs get longest, as a kubelet may back off for a minute.
 */
const DECISION_WAITS_US = [
  [/^ip\//, 60 * SECOND],
  [/^(?:etcd-leader|lease)\b/, 10 * SECOND],
] as const;
/** Extra time for a late decision to take effect, such as for a new pod to join its Service. */
const SETTLE_US = 5 * SECOND;
/**
 * Kernel steps between progress reports. Steps that handle large objects are slow, and the page
 * gives up on a lab that stays silent.
 */
const STEPS = 200;

/**
 * Replays each input at its recorded time, which in the same build gives an identical run.
 *
 * In another build the timing differs. The record's decisions are reproduced, copied values are
 * replaced where they changed, and whatever was done at a prompt waits for that prompt. Later
 * inputs are delayed by the same amount, so the reader's pauses keep their length.
 *
 * `between` is called regularly, to report progress.
 */
export function* replayTask(
  session: Session,
  replay: Replay,
  between?: () => void,
): HostTask<ReplayReport> {
  const { endUs, isOfOtherBuild = false, migration, record } = replay;
  const { kernel, topology } = session.cluster;
  const replacer = isOfOtherBuild ? yield* makeReplacer(session, record) : undefined;
  kernel.decisions.expect(record.flatMap(({ decisions = [] }) => decisions));
  const unlisted = maybeFollowSteps(session, replay);
  const lastAction = record.findLastIndex(({ input }) => isAction(input));
  let missingTarget: string | undefined;
  let lateUs = 0;
  let terminal = '';
  for (const [index, recorded] of record.entries()) {
    const missing = findMissingTarget(topology, recorded.input);
    missingTarget ??= missing;
    if (missing !== undefined) continue;
    if (recorded.input.type === 'type') terminal = recorded.input.terminal;
    yield* kernel.runTask(Math.max(session.nowUs, recorded.atUs + lateUs), between, STEPS);
    if (isOfOtherBuild) {
      yield* awaitDecisions(session, record[index - 1]?.decisions ?? [], between);
      if (recorded.isAtPrompt) yield* runUntil(session, () => session.hasPrompt(terminal), between);
      lateUs = session.nowUs - recorded.atUs;
    }
    if (index === lastAction) unlisted?.noteLastAction(session.view);
    const input = replacer?.rewrite(recorded.input, index, session.record.length) ?? recorded.input;
    yield* session.repeat({ ...recorded, input, atUs: session.nowUs });
  }
  yield* kernel.runTask(endUs + lateUs, between, STEPS);
  const guesses = [...(replacer?.guesses ?? [])];
  const replacements = [...guesses, ...(replacer?.replacements ?? [])];
  // Don't compare exit codes that a migration inferred if any value had to be guessed. Those codes
  // come from a run in which the typed name didn't exist, so they may differ from the original's.
  const isComparable =
    isOfOtherBuild &&
    missingTarget === undefined &&
    !(migration === 'inferred' && guesses.length > 0);
  const saved = isComparable
    ? resultsOf(record).map((result) => withValues(result, replacements))
    : [];
  const divergence = yield* compareResults(session, saved, between);
  kernel.decisions.forgetUnused();
  if (unlisted) session.passSteps(unlisted.find(session.view));
  session.onObserve = undefined;
  return {
    replacements,
    ...(guesses.length > 0 && { guesses: guesses.length }),
    ...(migration === 'failed' && { isUnmigrated: true }),
    ...(missingTarget !== undefined && { missingTarget }),
    ...(divergence && { divergence }),
  };
}

/** `replayTask` for Node, where modules are preloaded. Migrates an older record first. */
export async function playRecord(session: Session, replay: Replay): Promise<ReplayReport> {
  const migrated = session.migration ? await session.migration.migrate(replay) : replay;
  return runPreloaded(replayTask(session, migrated));
}

/** A rewind leaves steps out on purpose, and a later part of a replay has only some inputs. */
function maybeFollowSteps(session: Session, replay: Replay): UnlistedSteps | undefined {
  if (!replay.isOfOtherBuild || replay.rechecksSteps || session.record.length > 0) return undefined;
  const { cluster, lesson, passed } = session;
  const unlisted = UnlistedSteps.follow(lesson, cluster.topology.generation!, passed);
  session.onObserve = unlisted && ((view, program) => unlisted.observe(view, program));
  return unlisted;
}

function isAction(input: Input): boolean {
  return input.type === 'type' ? input.text.includes('\r') : input.type !== 'resize';
}

function* makeReplacer(
  session: Session,
  record: readonly RecordedInput[],
): HostTask<values.ValueReplacer> {
  if (!loadedModules.has('value-replacer')) yield 'value-replacer';
  const { ValueReplacer } = findLoadedModule('value-replacer')!;
  const { isSequential } = parseSeed(session.seed);
  return new ValueReplacer(record, session.references, isSequential ? session.cluster : undefined);
}

function withValues(
  result: CommandResult,
  replacements: ReplayReport['replacements'],
): CommandResult {
  const line = replacements.reduce(
    (text, [typed, used]) => text.replace(/[\w.-]+/g, (word) => (word === typed ? used : word)),
    result.line,
  );
  return { ...result, line };
}

/** Compares the saved exit codes with the replay's, after giving slower commands time to finish. */
function* compareResults(
  session: Session,
  saved: readonly CommandResult[],
  between?: () => void,
): HostTask<Divergence | undefined> {
  const compare = (): Divergence | undefined => findDivergence(saved, resultsOf(session.record));
  const first = compare();
  if (first === undefined || first.code !== undefined) return first;
  const busy = [...session.cluster.consoles.keys()].filter(
    (name) => session.foreground(name) !== undefined && !session.hasPrompt(name),
  );
  yield* runUntil(session, () => busy.every((name) => session.hasPrompt(name)), between);
  return compare();
}

/** Waits for the pod starts and elections that had happened before the reader's next input. */
function* awaitDecisions(
  session: Session,
  decisions: readonly Decision[],
  between?: () => void,
): HostTask {
  const { kernel } = session.cluster;
  const startUs = session.nowUs;
  for (const [key] of decisions) {
    const [, waitUs = 0] = DECISION_WAITS_US.find(([kind]) => kind.test(key)) ?? [];
    const leftUs = startUs + waitUs - session.nowUs;
    yield* runUntil(session, () => !kernel.decisions.isPending(key), between, leftUs);
  }
  yield* kernel.runTask(session.nowUs + Math.min(session.nowUs - startUs, SETTLE_US), between);
}

function* runUntil(
  session: Session,
  isDone: () => boolean,
  between?: () => void,
  timeoutUs = TIMEOUT_US,
): HostTask {
  const deadlineUs = session.nowUs + timeoutUs;
  while (!isDone() && session.nowUs < deadlineUs) {
    yield* session.cluster.kernel.runTask(session.nowUs + POLL_US, between);
    between?.();
  }
}
