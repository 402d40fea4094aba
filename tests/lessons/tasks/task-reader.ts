import { stripVTControlCharacters } from 'node:util';
import { runPreloaded, SECOND } from '../../../labs/cluster/kernel/index.ts';
import { playTask } from '../../../labs/host/player/play-task.ts';
import type { Session } from '../../../labs/host/session.ts';
import type { LabView } from '../../../labs/lessons/kit/definition/lesson.ts';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';

/** A command that hasn't ended by then, such as a watch, is interrupted. */
const LINE_MAX_SECONDS = 600;

/** A reader at one step of a lab, who types commands and sees which tasks are ticked. */
export class TaskReader {
  readonly #session: Session;
  readonly #step: string;

  constructor(session: Session, step: string) {
    this.#session = session;
    this.#step = step;
  }

  get view(): LabView {
    return this.#session.repairContextOf(this.#step).view;
  }

  /** How many tasks are ticked. Asking doesn't mark the step as passed. */
  get done(): number {
    const session = this.#session;
    if (session.isDone(this.#step)) return this.#tasks.length;
    return Math.min(session.lesson.tasksDone![this.#step]!(this.view), this.#tasks.length - 1);
  }

  /** The line under the open task, if there is one. */
  get advice(): string {
    const why = this.#session.lesson.checks[this.#step]!(this.view) ?? '';
    return this.#tasks.some(({ text }) => text === why) ? '' : why;
  }

  get #tasks(): NonNullable<StepText['tasks']> {
    return this.#session.lesson.words.steps.find(({ id }) => id === this.#step)!.tasks!;
  }

  /** A printed solution names a host where a reader would look for the leader, so make it that. */
  moveLeader(): void {
    const starts = this.#session.lesson.starts[this.#step];
    if (starts?.some(({ kind }) => kind === 'leads')) this.setUp();
  }

  setUp(): void {
    this.#session.setUp(this.#step);
    while (this.#session.isSolving) this.wait(1);
  }

  wait(seconds: number): void {
    this.#session.runTo(this.#session.nowUs + seconds * SECOND);
  }

  settle(count: number, maxSeconds: number): void {
    for (let waited = 0; this.done < count && waited < maxSeconds; waited += 5) this.wait(5);
  }

  perform(lines: StepText['solution']): void {
    for (const line of lines) {
      if (typeof line === 'string') this.type(line);
      else runPreloaded(playTask(this.#session, [line]));
    }
  }

  /** Returns what the terminal showed. */
  type(line: string, terminal = this.#session.lesson.words.firstTerminal): string {
    const session = this.#session;
    const ended = session.endedCommands(terminal);
    const isWatch = /\s(-w|--watch|-f|--follow)\s*$/.test(line) && !line.includes('etcdctl');
    const deadlineUs = session.nowUs + (isWatch ? 10 : LINE_MAX_SECONDS) * SECOND;
    session.takeOutput(terminal);
    session.input({ type: 'type', terminal, text: `${line}\r` });
    while (session.endedCommands(terminal) === ended && session.nowUs < deadlineUs) this.wait(0.1);
    if (session.endedCommands(terminal) === ended) {
      session.input({ type: 'type', terminal, text: '\u0003' });
      this.wait(1);
    }
    return stripVTControlCharacters(session.takeOutput(terminal));
  }
}
