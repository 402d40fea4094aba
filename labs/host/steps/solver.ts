import { commandOf, type Action } from '../../topology/action.ts';
import { solutionOf } from '../../lessons/kit/checklists/steps.ts';
import type { StepText } from '../../lessons/kit/definition/steps.ts';
import type { StepResult } from '../protocol/protocol.ts';
import { formatSetupMark } from '../protocol/setup-mark.ts';
import type { SolverProgress } from '../protocol/solver-progress.ts';
import { findRepairActions, WAIT_COMMAND, withRemainingJumps } from '../repair/index.ts';
import { deleteLeftovers } from '../repair/leftovers.ts';
import type { Session } from '../session.ts';

/** How many times a repair action is tried before moving on to the next one. */
const TRIES = 3;
/** How many times the solver waits ten seconds for the cluster to settle before it moves on. */
const WAITS = 24;
/** The most retries if the step still fails its check after the solution has run. */
const RETRIES_MAX = 12;
/** The most waits if the step still lacks something after the repair. */
const SETUP_WAITS_MAX = 6;
const CHECK_WAIT_COMMAND = 'sleep 5';

/**
 * Solves a step: repairs the cluster to the step's starting state, then plays the solution. A setup
 * is the repair alone. It only decides on the next action, and leaves the rest to the player.
 */
export class Solver {
  readonly #session: Session;
  #step: string | undefined;
  /** A step that was requested while another was still being solved. */
  #next: [step: string, isSetup: boolean] | undefined;
  #isSetup = false;
  /** The step that was last set up, and how things stood then: see `#markOf`. */
  #prepared: { step: string; mark: string } | undefined;
  /** The cluster has reached the step's starting state. */
  #isStarted = false;
  #lines: Action[] = [];
  /** The player has one of `#lines`. Another host would work out any other action again. */
  #isPlayingLine = false;
  #tries = new Map<string, number>();
  #unsolved: string | undefined;
  /** Set by a host whose reader is watching the terminal. */
  hidesWaits = false;

  constructor(session: Session) {
    this.#session = session;
  }

  get isActive(): boolean {
    return this.#step !== undefined;
  }

  get isSettingUp(): boolean {
    return this.isActive && this.#isSetup;
  }

  /** The step that the solver gave up on. Cleared when the next command ends. */
  get unsolved(): string | undefined {
    return this.#unsolved;
  }

  setupOf(step: string): StepResult['setup'] {
    if (this.#isSetup && step === this.#step) return 'running';
    const isFresh = step === this.#prepared?.step && this.#prepared.mark === this.#markOf(step);
    return isFresh ? 'done' : undefined;
  }

  /** Changes when the reader acts, and when a wait completes one of the step's tasks. */
  #markOf(step: string): string {
    const { lesson, record } = this.#session;
    const lastAction = record.findLastIndex(({ input }) => input.type !== 'resize');
    return `${lastAction} ${lesson.tasksDone?.[step]?.(this.#session.repairContextOf(step).view)}`;
  }

  get solving(): SolverProgress {
    const { player } = this.#session;
    const busy = this.isActive ? player.busyTerminal : undefined;
    return {
      lines: [...(this.#isPlayingLine ? player.remaining : []), ...this.#lines],
      tries: [...this.#tries],
      isStarted: this.#isStarted,
      ...(this.#step !== undefined && { step: this.#step }),
      ...(this.isSettingUp && { isSetup: true }),
      ...(busy !== undefined && { busy }),
    };
  }

  /** Continues from the solver state of another host. */
  resume({ lines, tries, isSetup, isStarted, step, busy }: SolverProgress): void {
    this.hidesWaits = true;
    this.#isSetup = isSetup === true;
    this.#isStarted = isStarted;
    this.#lines = [...lines];
    this.#tries = new Map(tries);
    this.#step = step;
    if (this.isActive) this.#session.player.resume(busy, () => this.#continue());
  }

  solve(step: string, isSetup = false): void {
    const text = this.#findText(step);
    if (text === undefined || (step === this.#step && isSetup === this.#isSetup)) return;
    if (this.isActive) {
      this.#next = [step, isSetup];
      return;
    }
    this.#next = undefined;
    this.#step = step;
    this.#isSetup = isSetup;
    this.#isStarted = false;
    this.#lines = isSetup
      ? [formatSetupMark({ step, isEnd: false })]
      : withRemainingJumps(this.#session.repairContextOf(step), text.solution);
    this.#tries = new Map();
    this.#session.cluster.kernel.afterStall(() => this.#continue());
  }

  handleCommandEnd(): void {
    this.#unsolved = undefined;
  }

  /** Plays the next action, or stops. */
  #continue(): void {
    const step = this.#step!;
    this.#isPlayingLine = false;
    const isMarkDue = this.#isSetup && this.#lines.length > 0;
    if (!this.#isStarted && !isMarkDue) return this.#repair(step);
    const line = this.#lines.shift();
    if (line === undefined) return this.#isSetup ? this.#endSetup(step) : this.#end(step);
    this.#isPlayingLine = true;
    this.#play(line);
  }

  #play(action: Action, onEnd = (): void => this.#continue()): void {
    const { lesson, player } = this.#session;
    // A lab with its own checks may look for the `sleep` among the commands.
    const hidesWaits = this.hidesWaits && !this.#isSetup && lesson.declared !== undefined;
    player.play(action, { hidesWaits, onEnd });
  }

  /** Plays the first repair action that hasn't used up its attempts. */
  #repair(step: string): void {
    const session = this.#session;
    for (const action of findRepairActions(session.repairContextOf(step))) {
      const key = JSON.stringify(action);
      if ((this.#tries.get(key) ?? 0) >= (action === WAIT_COMMAND ? WAITS : TRIES)) continue;
      this.#count(key);
      return this.#play(action);
    }

    this.#isStarted = true;
    if (this.#isSetup) {
      this.#lines = deleteLeftovers(session.lesson, step, session.repairContextOf(step));
    }
    this.#continue();
  }

  /**
   * Finishes the step. A cluster that was broken for a long time recovers slowly, so if the check
   * still fails, this waits, then repeats the failed lines and the last line.
   */
  #end(step: string): void {
    const lines = this.#findText(step)!.solution.filter((line) => commandOf(line) !== undefined);
    const lastLine = lines.pop();
    const isDone = this.#session.isDone(step);
    if (lastLine === undefined || isDone || this.#count(step) > RETRIES_MAX) {
      return this.#stop(isDone);
    }

    // A shell expectation is run only after the last command, so its result is still to come.
    const hasShellCheck = this.#session.lesson.expectations?.some((one) => 'run' in one);
    if (hasShellCheck && this.#tries.get(step) === 1) return this.#play(CHECK_WAIT_COMMAND);

    const failed = lines.filter((line) => this.#hasFailed(line));
    this.#lines = [WAIT_COMMAND, ...(this.#findOpenLines(step) ?? [...failed, lastLine])];
    this.#continue();
  }

  /** The repair's last action, such as moving a manifest, may take a while to have its effect. */
  #endSetup(step: string): void {
    const { lesson } = this.#session;
    const { view } = this.#session.repairContextOf(step);
    // Judge the step as a new attempt would be, without the reader's earlier one.
    if (lesson.needsSetup?.[step]?.({ ...view, progress: new Map() }) === true) {
      return this.#count(step) <= SETUP_WAITS_MAX ? this.#play(WAIT_COMMAND) : this.#stop(false);
    }

    this.#play(formatSetupMark({ step, isEnd: true }), () => {
      this.#prepared = { step, mark: this.#markOf(step) };
      this.#stop(true);
    });
  }

  #stop(hasSucceeded: boolean): void {
    this.#unsolved = hasSucceeded ? undefined : this.#step;
    this.#step = undefined;
    if (this.#next !== undefined) this.solve(...this.#next);
  }

  /** For a step with declared tasks, which count only in order: the lines that are still needed. */
  #findOpenLines(step: string): Action[] | undefined {
    const { declared, isWaiting, tasksDone } = this.#session.lesson;
    if (declared === undefined) return undefined;
    const { view } = this.#session.repairContextOf(step);
    const lines = this.#findText(step)!.tasks!.slice(tasksDone![step]!(view)).flatMap(solutionOf);
    const startsWithWait = lines[0] !== undefined && commandOf(lines[0])?.startsWith('sleep ');
    return isWaiting![step]!(view) && !startsWithWait ? [] : lines;
  }

  #findText(step: string): StepText | undefined {
    return this.#session.lesson.words.steps.find(({ id }) => id === step);
  }

  /** True if the command failed the last time it was run. */
  #hasFailed(action: Action): boolean {
    const last = this.#session.commands.findLast(({ line }) => line === commandOf(action));
    return last !== undefined && last.code !== 0;
  }

  #count(key: string): number {
    const tries = (this.#tries.get(key) ?? 0) + 1;
    this.#tries.set(key, tries);
    return tries;
  }
}
