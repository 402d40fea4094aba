/*
 * When a step's key task ends. A task can tick before its effect shows, so it includes the rest of
 * its solution and the wait that the solution ends with, unless another action cuts that short.
 *
 * This reads only the record, so it's the same for a reader, for the solver and after a reload. But
 * a replay notices a state only at the next input, so such a task's tick can be dated later there.
 */
import { isSame } from '../../cluster/api/index.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { solutionOf } from '../../lessons/kit/checklists/steps.ts';
import type { ChecklistTask } from '../../lessons/kit/definition/steps.ts';
import { commandOf, isSavedFile, parseWait, type Action } from '../../topology/action.ts';
import type { Input, RecordedInput } from '../protocol/protocol.ts';

/** What a lab has done so far. A `Session` is one. */
export interface Run {
  readonly record: readonly RecordedInput[];
  readonly commands: readonly { readonly atUs: number; readonly line: string }[];
  readonly nowUs: number;
}

interface TaskEnd {
  /** It's in the future while the task's wait or command goes on. */
  readonly atUs: number;
  /** The index in the record of the task's last action. */
  readonly last: number;
}

/** @param doneUs When the task ticked. */
export function findTaskEnd(task: ChecklistTask, doneUs: number, run: Run): TaskEnd {
  const { record } = run;
  const solution = solutionOf(task);
  const ticking = record.findLastIndex(({ atUs, input }) => atUs < doneUs && isAction(input));
  const played = record.slice(Math.max(0, ticking - solution.length + 1), ticking + 1);
  const rest = solution.filter((line) => !played.some(({ input }) => isLine(input, line)));

  let last = ticking;
  let nextUs = Infinity;
  for (let at = ticking + 1; at < record.length && nextUs === Infinity; at++) {
    const { atUs, input } = record[at]!;
    if (!isAction(input)) continue;
    if (rest.some((line) => isLine(input, line))) last = at;
    else nextUs = atUs;
  }

  const waitUs = findWaitUs(solution.at(-1));
  if (last === -1 || (last === ticking && waitUs === 0)) return { atUs: doneUs, last };
  const action = record[last]!;
  // A line that ends with its own `sleep` has done its waiting.
  const leftUs = isLine(action.input, solution.at(-1)!) ? 0 : waitUs;
  const endUs = Math.min(findActionEnd(action, nextUs, run) + leftUs, nextUs);
  return { atUs: Math.max(doneUs, endUs), last };
}

/** Tells whoever takes a picture of the present when a task has ended. */
export class TaskEndWatch {
  readonly #task: ChecklistTask;
  readonly #run: Run;
  #seen: TaskEnd | undefined;

  constructor(task: ChecklistTask, run: Run) {
    this.#task = task;
    this.#run = run;
  }

  /**
   * True once for each end. There's a later one if the reader goes on with the task's solution.
   *
   * @param isBeforeInput The record's last input hasn't taken effect yet.
   */
  hasJustEnded(doneUs: number, isBeforeInput: boolean): boolean {
    const { nowUs, record } = this.#run;
    const end = findTaskEnd(this.#task, doneUs, this.#run);
    const isOpen = end.atUs > nowUs || (isBeforeInput && end.last === record.length - 1);
    if (isOpen || isSame(end, this.#seen)) return false;
    this.#seen = end;
    return true;
  }
}

/** A `sleep` only lets time pass, so it doesn't end a task. */
function isAction(input: Input): boolean {
  if (input.type !== 'type') return input.type === 'fault' || input.type === 'write-file';
  return input.text.includes('\r') && parseWait(input.text.trimEnd()) === undefined;
}

function isLine(input: Input, line: Action): boolean {
  if (input.type === 'fault') return isSame(input.fault, line);
  if (input.type === 'write-file') return isSavedFile(line) && line.path === input.path;
  return input.type === 'type' && input.text === `${commandOf(line)?.replaceAll('\n', '\r')}\r`;
}

function findWaitUs(line: Action | undefined): number {
  const seconds = /(?:^|[;&] )sleep ([\d.]+)$/.exec((line && commandOf(line)) ?? '')?.[1];
  return Number(seconds ?? 0) * SECOND;
}

function findActionEnd(action: RecordedInput, nextUs: number, { commands }: Run): number {
  const { atUs, input, results } = action;
  if (input.type !== 'type') return atUs;
  const ended = commands.findLast(
    (command) => command.atUs <= nextUs && parseWait(command.line) === undefined,
  );
  if (ended && ended.atUs >= atUs) return ended.atUs;
  // It's still running, or else so old that the session has dropped it.
  return results ? atUs : nextUs;
}
