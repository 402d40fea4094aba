/*
 * Plays actions (labs/topology/action.ts) in a lab's terminals, one at each prompt, as a reader
 * would. *Solve*, demos, a link's script and `quorate test` all go through it.
 *
 * Its keys and faults are ordinary inputs, which are recorded and replayed. It acts only when a
 * command ends or at fixed virtual times, so a run doesn't depend on the speed of its host.
 *
 * What happens before the reader arrives, or during an incident's check, is in hidden.ts.
 */
import { MILLISECOND, MINUTE, SECOND } from '../../cluster/kernel/index.ts';
import {
  commandOf,
  isFault,
  isSavedFile,
  machineOf,
  parseWait,
  type Action,
} from '../../topology/action.ts';
import type { Session } from '../session.ts';
import { Keyboard } from './keyboard.ts';

/** How an action ended: its exit code, or the reason that it has none. */
export type Outcome = number | 'timeout' | 'off';

const POLL_US = 250 * MILLISECOND;
const TIMEOUT_US = 15 * MINUTE;
/** A host that is off for longer than this isn't just rebooting. */
const OFF_US = 10 * SECOND;
/** A runbook's commands may rely on the moment that it takes to paste the next one. */
const PASTE_US = 100 * MILLISECOND;
/** A `sleep` at either end of a line can't be inside quotes or a loop. */
const BESIDE_OUTER_SLEEP = /(?<=^sleep \d+); |(?:;| &&|(?<= &)) (?=sleep \d+$)/;

export interface PlayOptions {
  /** Lets time pass instead of typing a `sleep`, which would be noise for a reader who watches. */
  readonly hidesWaits?: boolean;
  /** Default: 15 minutes, on top of the action's own wait */
  readonly timeoutUs?: number;
  /** Called when it's a command's turn, before any key is pressed in its terminal. */
  readonly onTerminal?: (terminal: string) => void;
  /** Called once the action has had its full effect, so it may decide what to play next. */
  readonly onEnd?: (outcome: Outcome) => void;
}

/** A `sleep` that the player sits out. */
export interface Pause {
  readonly fromUs: number;
  readonly untilUs: number;
}

interface Entry extends PlayOptions {
  readonly action: Action;
  /** When it reached the front of the queue. */
  sinceUs?: number;
  offSinceUs?: number;
  isStarted?: true;
  pause?: Pause;
  keyboard?: Keyboard;
}

export class Player {
  readonly #session: Session;
  /** A runbook's commands are pasted, and those that follow `ssh HOST` run on that host. */
  readonly #isRunbook: boolean;
  #queue: Entry[] = [];
  #isArmed = false;
  #isActing = false;

  constructor(session: Session) {
    this.#session = session;
    this.#isRunbook = session.lesson.words.markdown !== undefined;
  }

  get isBusy(): boolean {
    return this.#queue.length > 0;
  }

  get pause(): Pause | undefined {
    const pause = this.#queue[0]?.pause;
    return pause && this.#session.nowUs < pause.untilUs ? pause : undefined;
  }

  /** The terminal that is running the latest command. */
  get busyTerminal(): string | undefined {
    const [entry] = this.#queue;
    return entry?.isStarted && entry.keyboard?.terminal;
  }

  /** What another host has to play to continue. It includes the action that is being entered. */
  get remaining(): Action[] {
    const leftUs = (this.pause?.untilUs ?? 0) - this.#session.nowUs;
    const wait = leftUs > 0 ? [`sleep ${Math.ceil(leftUs / SECOND)}`] : [];
    return [
      ...wait,
      ...this.#queue.flatMap(({ action, isStarted }) => (isStarted ? [] : [action])),
    ];
  }

  /** Plays an action after those that are already waiting, or else at once. */
  play(action: Action, options: PlayOptions = {}): void {
    const { onEnd, ...others } = options;
    const parts = options.hidesWaits ? splitAtWaits(action) : [action];
    const last = parts.pop()!;
    for (const part of parts) this.#queue.push({ ...others, action: part });
    this.#queue.push({ ...others, action: last, ...(onEnd && { onEnd }) });
    this.#act();
  }

  /** Continues from another host, whose latest command may still be running in `terminal`. */
  resume(terminal: string | undefined, onEnd: () => void): void {
    const keyboard = terminal && new Keyboard(this.#session, terminal, this.#isRunbook);
    this.#queue = [{ action: '', isStarted: true, onEnd, ...(keyboard && { keyboard }) }];
    this.#arm();
  }

  /** Call when a command ends. The next one is typed once the prompt is back. */
  handleCommandEnd(): void {
    if (this.isBusy) this.#session.cluster.kernel.whenSettled(() => this.#act());
  }

  #act(): void {
    // A typed command can end at once, and an `onEnd` can play the next action.
    if (this.#isActing) return;
    this.#isActing = true;
    this.#keepActing(true);
  }

  /** The loop is suspended while the kernel loads a module, so that no effect is still to come. */
  #keepActing(canAct: boolean): void {
    const { kernel } = this.#session.cluster;
    while (canAct && this.isBusy && !kernel.isStalled) canAct = this.#advance(this.#queue[0]!);
    if (kernel.isStalled) return kernel.afterStall(() => this.#keepActing(canAct));
    this.#isActing = false;
    this.#arm();
  }

  /** Schedules the next poll, because a prompt can return without a command ending. */
  #arm(): void {
    if (this.#isArmed || !this.isBusy) return;
    this.#isArmed = true;
    this.#wakeAfter(POLL_US - (this.#session.nowUs % POLL_US), () => (this.#isArmed = false));
  }

  #wakeAfter(delayUs: number, onWake?: () => void): void {
    const { kernel } = this.#session.cluster;
    kernel.after(delayUs, () =>
      kernel.whenSettled(() => {
        onWake?.();
        this.#act();
      }),
    );
  }

  /** Starts or ends an action. Returns false if it has to wait. */
  #advance(entry: Entry): boolean {
    const outcome = this.#findOutcome(entry);
    if (outcome !== undefined) {
      this.#queue.shift();
      entry.onEnd?.(outcome);
      return true;
    }
    if (entry.isStarted || !this.#start(entry)) return false;
    entry.isStarted = true;
    return true;
  }

  #findOutcome(entry: Entry): Outcome | undefined {
    const { action, isStarted, keyboard, pause } = entry;
    const { cluster, nowUs } = this.#session;
    if (pause) return nowUs < pause.untilUs ? undefined : 0;
    if (!keyboard) return isStarted && 0;
    if (!cluster.machine(keyboard.terminal).isOn) {
      // A command that powers its own host off has done its job.
      if (isStarted) return 0;
      entry.offSinceUs ??= nowUs;
      return nowUs - entry.offSinceUs > OFF_US ? 'off' : undefined;
    }

    entry.sinceUs ??= nowUs;
    const { timeoutUs = TIMEOUT_US + (parseWait(action) ?? 0) * SECOND } = entry;
    if (nowUs - entry.sinceUs <= timeoutUs) return isStarted && keyboard.awaitExit();
    keyboard.interrupt();
    return 'timeout';
  }

  /** Returns false if the terminal isn't ready yet. */
  #start(entry: Entry): boolean {
    const session = this.#session;
    const { action, hidesWaits } = entry;
    const machine = machineOf(action) ?? session.lesson.words.firstTerminal;
    const waitSeconds = hidesWaits ? parseWait(action) : undefined;
    if (isFault(action)) {
      session.input({ type: 'fault', fault: action });
    } else if (isSavedFile(action)) {
      session.input({ type: 'write-file', machine, path: action.path, text: action.text });
    } else if (waitSeconds !== undefined) {
      entry.pause = { fromUs: session.nowUs, untilUs: session.nowUs + waitSeconds * SECOND };
      this.#wakeAfter(waitSeconds * SECOND);
    } else {
      return this.#type(entry, machine);
    }
    return true;
  }

  #type(entry: Entry, terminal: string): boolean {
    const { nowUs } = this.#session;
    const delayUs = this.#isRunbook ? PASTE_US : 0;
    if (!entry.keyboard) entry.onTerminal?.(terminal);
    if (!entry.keyboard && delayUs > 0) this.#wakeAfter(delayUs);
    entry.keyboard ??= new Keyboard(this.#session, terminal, this.#isRunbook);
    entry.sinceUs ??= nowUs;
    return nowUs >= entry.sinceUs + delayUs && entry.keyboard.maybeEnter(commandOf(entry.action)!);
  }
}

function splitAtWaits(action: Action): Action[] {
  const parts = commandOf(action)?.split(BESIDE_OUTER_SLEEP) ?? [];
  if (parts.length < 2) return [action];
  const machine = machineOf(action);
  return parts.map((command) => (machine === undefined ? command : { machine, command }));
}
