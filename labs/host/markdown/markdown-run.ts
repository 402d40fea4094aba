import { MINUTE, SECOND, type HostTask } from '../../cluster/kernel/index.ts';
import {
  LabFileError,
  type Command,
  type CommandBlock,
  type MarkdownLab,
  type MarkdownStep,
} from '../../markdown/markdown-lab.ts';
import { isLogin } from '../../markdown/commands.ts';
import type { Action } from '../../topology/action.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { playHidden } from '../player/hidden.ts';
import type { SectionLines } from '../protocol/lab-file.ts';
import type { Session } from '../session.ts';
import { explainFailure } from './failures.ts';
import { labCommand } from './lab-command.ts';
import { listActions } from './lab-text.ts';
import { StepChecks } from './step-checks.ts';

/** Lets the cluster react to the setup before the reader arrives, as in the course's own labs. */
const SETTLE_US = 20 * SECOND;
/** Long enough for a crashed container's back-off, which can be five minutes. */
const SOLVED_WITHIN_US = 330 * SECOND;
const SETUP_TIMEOUT_US = 10 * MINUTE;
/** Ctrl-C, then ssh's escape sequence. It closes a session whatever runs in it. */
const DISCONNECT = '\u0003\r~.';

/** The parts of an open Markdown lab that a lesson written in TypeScript doesn't need. */
export class MarkdownRun {
  readonly checks: StepChecks;
  /** Called when a solution starts to use a terminal, or moves to another. */
  onTerminal: ((terminal: string) => void) | undefined;
  readonly #session: Session;
  readonly #file: MarkdownLab;
  /** The step whose solution was typed last. */
  #solving: string | undefined;
  #solveUntilUs = 0;
  #terminal: string | undefined;
  /** The sections without a check that were solved since the last step with one. */
  #solvedSections: SectionLines[] = [];

  private constructor(session: Session, file: MarkdownLab) {
    this.#session = session;
    this.#file = file;
    this.checks = new StepChecks(session.cluster, file.steps);
  }

  /** Throws a `LabFileError` if a setup command fails. */
  static *start(session: Session, file: MarkdownLab, between?: () => void): HostTask<MarkdownRun> {
    const { cluster } = session;
    const programs = new Map([['/usr/local/bin/lab', labCommand(cluster, file.lookups)]]);
    for (const machine of cluster.machines.values()) machine.addPrograms(programs);
    for (const command of file.setup) yield* runSetup(cluster, command, between);
    if (file.setup.length > 0) yield* cluster.kernel.runTask(session.nowUs + SETTLE_US, between);
    if (file.isIncident) {
      for (const path of Object.keys(file.files)) cluster.machine('workstation').files.remove(path);
    }
    return new MarkdownRun(session, file);
  }

  /** True while a solution is being typed, and then until its step passes or is given up on. */
  get isActive(): boolean {
    if (this.#session.player.isBusy) return true;
    if (this.#solving === undefined) return false;
    const { nowUs } = this.#session;
    this.#solveUntilUs = Math.min(this.#solveUntilUs, nowUs + SOLVED_WITHIN_US);
    return nowUs < this.#solveUntilUs && this.checks.findProblem(this.#solving) !== undefined;
  }

  /**
   * Types the step's commands and solutions. Unlike the course's solver, it repairs nothing first,
   * because it can't tell the reader's damage from the outage that the setup caused.
   */
  solve(step: string): void {
    const found = this.#file.steps.find(({ id }) => id === step);
    if (found === undefined || this.#session.player.isBusy) return;
    // A step includes the sections without a check that lead up to it, which may not be repeatable.
    const solved = this.#solvedSections;
    this.#solvedSections = [];
    this.#type(found, (line) => !solved.some((lines) => isWithin(lines, line)));
    this.#solving = step;
    this.#solveUntilUs = Infinity;
  }

  /** Types only the commands of a section that has no check, such as "Before you start". */
  solveSection(lines: SectionLines): void {
    if (this.#session.player.isBusy) return;
    this.#solvedSections.push(lines);
    this.#solving = undefined;
    const whole = { blocks: this.#blocks, manualSteps: this.#file.manualSteps };
    this.#type(whole, (line) => isWithin(lines, line));
  }

  get #blocks(): CommandBlock[] {
    const { closingBlocks, steps } = this.#file;
    return [...steps.flatMap(({ blocks }) => blocks), ...closingBlocks];
  }

  #type(
    part: Pick<MarkdownStep, 'blocks' | 'manualSteps'>,
    isWanted: (line: number) => boolean,
  ): void {
    const blocks = part.blocks.filter(({ line }) => isWanted(line));
    const manualSteps = part.manualSteps?.filter(({ line }) => isWanted(line)) ?? [];
    const earlier = this.#blocks.filter(({ line }) => line < (blocks[0]?.line ?? 0));
    this.#terminal = undefined;
    for (const host of new Set(blocks.flatMap(({ hosts }) => hosts))) {
      this.#restoreLogin(host, findOpenLogin(earlier, host));
    }
    for (const action of listActions({ blocks, manualSteps })) this.#play(action);
  }

  #play(action: Action): void {
    const onTerminal = (terminal: string): void => {
      if (terminal !== this.#terminal) this.onTerminal?.(terminal);
      this.#terminal = terminal;
    };
    this.#session.player.play(action, { onTerminal });
  }

  /** The reader's ssh session may be frozen, or on another host than the commands are meant for. */
  #restoreLogin(terminal: string, login: string | undefined): void {
    const foreground = this.#session.foreground(terminal);
    const freeze = this.#session.observeSsh()[terminal]?.freeze;
    const isStuck = freeze !== undefined && freeze.cause !== 'retrying';
    if (foreground === login && !isStuck) return;
    if (isStuck || foreground?.startsWith('ssh ')) {
      this.#session.input({ type: 'type', terminal, text: DISCONNECT });
    }
    if (login !== undefined) this.#play({ machine: terminal, command: login });
  }
}

function isWithin({ before = Infinity, from }: SectionLines, line: number): boolean {
  return from <= line && line < before;
}

/** The `ssh HOST` command that the blocks entered in a terminal without a later `exit`. */
function findOpenLogin(blocks: readonly CommandBlock[], terminal: string): string | undefined {
  const last = blocks
    .flatMap(({ commands, hosts }) => (hosts.includes(terminal) ? commands : []))
    .findLast((command) => isLogin(command) || /^(?:exit|logout)\b/.test(command.text));
  return last && isLogin(last) ? last.text : undefined;
}

function* runSetup(cluster: Cluster, command: Command, between?: () => void): HostTask {
  const options = { timeoutUs: SETUP_TIMEOUT_US, between };
  const { outcome, output } = yield* playHidden(cluster, command.text, options);
  if (outcome === 0) return;
  const message = explainFailure(command, 'workstation', outcome);
  throw new LabFileError(command.line, `Setup failed. ${message}`, output);
}
