import { MILLISECOND } from '../../cluster/kernel/index.ts';
import type { Fault, Solving } from '../protocol/protocol.ts';
import type { Session } from '../session.ts';
import { findMoves, WAIT, type Move } from '../repair/index.ts';
import { withRemainingJumps } from '../repair/starts.ts';

/** How often it looks while it waits for a prompt. Units: virtual time */
const LOOK_US = 250 * MILLISECOND;
/** How often the same is tried before the next best thing is. */
const TRIES = 3;
/** How often it waits for a cluster to settle, ten seconds each. */
const WAITS = 24;
/** How often it looks again where the solution was typed and the step is not done yet. */
const LOOKS = 12;

/** What leaves a program; ^C for all others, then ^\. */
const EXITS: Readonly<Record<string, readonly string[]>> = {
  ssh: ['\r~.'],
  nano: ['\u0018', 'y', '\r'],
  man: ['q'],
  less: ['q'],
  top: ['q'],
};

/**
 * Solves a step: leads the cluster back to where the step starts, then types the printed solution
 * into the lesson's first terminal, each line at a prompt.
 *
 * What it does is an input like any other, so it is recorded and replays. It looks when a command
 * ends and at fixed virtual times, and never at the host's pace: so each machine gets the same run.
 */
export class Solver {
  readonly #session: Session;
  #step: string | undefined;
  /** Asked for while the solution of another one was still being typed. */
  #next: string | undefined;
  /** The state that the step starts from is reached. */
  #isStarted = false;
  #lines: (string | Fault)[] = [];
  /** How often each move was made, and each program was asked to end. */
  #tries = new Map<string, number>();
  /** The terminal that runs what was typed last. */
  #busy: string | undefined;
  #isArmed = false;
  #isLooking = false;
  #unsolved: string | undefined;

  constructor(session: Session) {
    this.#session = session;
  }

  get isAtWork(): boolean {
    return this.#step !== undefined;
  }

  /** The step that it gave up on, until the next command ends. */
  get unsolved(): string | undefined {
    return this.#unsolved;
  }

  /** What is left to do. */
  get solving(): Solving {
    return {
      lines: [...this.#lines],
      tries: [...this.#tries],
      isStarted: this.#isStarted,
      ...(this.#step !== undefined && { step: this.#step }),
      ...(this.#busy !== undefined && { busy: this.#busy }),
    };
  }

  /** Goes on with what another host has left to do. */
  resume({ lines, tries, isStarted, step, busy }: Solving): void {
    this.#isStarted = isStarted;
    this.#lines = [...lines];
    this.#tries = new Map(tries);
    this.#step = step;
    this.#busy = busy;
    this.#arm();
  }

  solve(step: string): void {
    const words = this.#session.lesson.words.steps.find(({ id }) => id === step);
    if (words === undefined || step === this.#step) return;
    if (this.isAtWork) {
      this.#next = step;
      return;
    }
    this.#next = undefined;
    this.#step = step;
    this.#isStarted = false;
    this.#lines = withRemainingJumps(this.#session.situationOf(step), words.solution);
    this.#tries = new Map();
    this.#look();
  }

  /** A command has ended: the next one can be typed once its prompt is back. */
  hearEnd(): void {
    this.#unsolved = undefined;
    if (this.isAtWork) this.#session.cluster.kernel.whenSettled(() => this.#look());
  }

  #look(): void {
    // An input runs what follows at once: the end of a command may be heard while it is typed.
    if (this.#isLooking) return;
    this.#isLooking = true;
    this.#keepActing(true);
  }

  /** Each action must see the full effect of the previous one, so a stall suspends the loop. */
  #keepActing(canAct: boolean): void {
    const { kernel } = this.#session.cluster;
    while (canAct && this.isAtWork && !kernel.isStalled) canAct = this.#act();
    if (kernel.isStalled) return kernel.afterStall(() => this.#keepActing(canAct));
    this.#isLooking = false;
    this.#arm();
  }

  /** Looks again at the next fixed time: a prompt may come back without a command's end. */
  #arm(): void {
    if (this.#isArmed || !this.isAtWork) return;
    this.#isArmed = true;
    const { kernel } = this.#session.cluster;
    kernel.after(LOOK_US - (kernel.nowUs % LOOK_US), () =>
      kernel.whenSettled(() => {
        this.#isArmed = false;
        this.#look();
      }),
    );
  }

  /** Does one thing. Shape: false where it has to wait */
  #act(): boolean {
    const { firstTerminal } = this.#session.lesson.words;
    if (this.#busy !== undefined) {
      if (!this.#session.isAtPrompt(this.#busy)) return false;
      this.#busy = undefined;
      return true;
    }
    if (!this.#isStarted) {
      const move = this.#findMove(this.#step!);
      if (move !== undefined) return this.#make(move);
      this.#isStarted = true;
      return true;
    }
    const line = this.#lines[0];
    if (line === undefined) return this.#end(this.#step!);
    const move: Move =
      typeof line === 'string'
        ? { kind: 'type', terminal: firstTerminal, line }
        : { kind: 'press', fault: line };
    if (!this.#make(move)) return false;
    this.#lines.shift();
    return true;
  }

  /**
   * What was broken for long takes longer to come back: then the last line is typed once more, and
   * before it those that failed.
   */
  #end(step: string): boolean {
    const { solution } = this.#session.lesson.words.steps.find(({ id }) => id === step)!;
    const lines = solution.filter((line) => typeof line === 'string');
    const look = lines.pop();
    const isDone = this.#session.isDone(step);
    if (look !== undefined && !isDone && this.#count(step) <= LOOKS)
      this.#lines = [WAIT, ...lines.filter((line) => this.#hasFailed(line)), look];
    else {
      this.#unsolved = isDone ? undefined : step;
      this.#step = undefined;
      if (this.#next !== undefined) this.solve(this.#next);
    }
    return true;
  }

  /** How a line ended when it was typed last. */
  #hasFailed(typed: string): boolean {
    const last = this.#session.commands.findLast(({ line }) => line === typed);
    return last !== undefined && last.code !== 0;
  }

  /** The first thing that was not tried too often. */
  #findMove(step: string): Move | undefined {
    for (const move of findMoves(this.#session.situationOf(step))) {
      const key = JSON.stringify(move);
      const tries = this.#tries.get(key) ?? 0;
      const isWait = move.kind === 'type' && move.line === WAIT;
      if (tries >= (isWait ? WAITS : TRIES)) continue;
      return move;
    }
    return undefined;
  }

  /** Shape: false where the terminal has no prompt yet */
  #make(move: Move): boolean {
    if (move.kind === 'press') {
      this.#count(JSON.stringify(move));
      this.#session.input({ type: 'fault', fault: move.fault });
      return true;
    }
    const { terminal, line } = move;
    if (!this.#freeTerminal(terminal)) return false;
    this.#count(JSON.stringify(move));
    this.#type(terminal, `${line.replaceAll('\n', '\r')}\r`);
    this.#busy = terminal;
    return true;
  }

  /** Ends what runs in front of a terminal. Shape: true where an empty prompt is there */
  #freeTerminal(terminal: string): boolean {
    const session = this.#session;
    if (session.isAtPrompt(terminal)) {
      // Ctrl-C: what stands on the line, or above it, must not become part of the command.
      if (session.isHalfTyped(terminal)) this.#type(terminal, '\u0003');
      return true;
    }
    if (session.cluster.machine(terminal).systemd.isBooted !== true) return false;
    const program = session.foreground(terminal) ?? 'bash';
    const name = program.split(' ')[0]!.replace(/^.*\//, '');
    const tries = this.#count(`${terminal}: ${program}`);
    const exits = [...(EXITS[name] ?? []), '\u0003', '\u001c'];
    this.#type(terminal, exits[(tries - 1) % exits.length]!);
    return false;
  }

  #type(terminal: string, text: string): void {
    this.#session.input({ type: 'type', terminal, text });
  }

  #count(key: string): number {
    const tries = (this.#tries.get(key) ?? 0) + 1;
    this.#tries.set(key, tries);
    return tries;
  }
}
