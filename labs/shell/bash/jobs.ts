import {
  charge,
  COST,
  exitStatus,
  PROCESSES_MAX,
  type Exit,
  type Process,
  type Signal,
} from '../../cluster/kernel/index.ts';
import { pidOf } from '../../cluster/machine/process-environment.ts';

/** A pipeline started by the shell. `text` is its command line. */
export interface Job {
  readonly number: number;
  readonly processes: readonly Process[];
  readonly text: string;
  /** The last state reported to the user. A change is reported at the next prompt. */
  reportedState: string;
}

/** The job's state as `jobs` prints it. */
export function jobState(job: Job): string {
  if (job.processes.some((process) => process.state === 'stopped')) return 'Stopped';
  if (job.processes.some((process) => process.state !== 'exited')) return 'Running';
  const exit = job.processes.at(-1)!.exit!;
  if (exit.signal !== undefined) return signalTexts[exit.signal] ?? exit.signal;
  return exit.code === 0 ? 'Done' : `Exit ${exit.code}`;
}

/** Signal descriptions from strsignal(3). */
export const signalTexts: Partial<Record<Signal, string>> = {
  SIGHUP: 'Hangup',
  SIGINT: 'Interrupt',
  SIGQUIT: 'Quit',
  SIGKILL: 'Killed',
  SIGUSR1: 'User defined signal 1',
  SIGUSR2: 'User defined signal 2',
  SIGPIPE: 'Broken pipe',
  SIGTERM: 'Terminated',
};

/** How many exit statuses of finished processes are kept for `wait`. */
const REMEMBERED_MAX = 100;

/** A shell's job table. It also tracks the current (`+`) and previous (`-`) jobs. */
export class Jobs {
  readonly #jobs = new Map<number, Job>();
  readonly #ended = new Map<number, Exit>();
  /** Job numbers, with the current job last. */
  #order: number[] = [];

  add(processes: readonly Process[], text: string): Job {
    charge(this.#jobs.size * COST.scan);
    // Finished jobs are normally removed at the next prompt. A loop that keeps starting jobs never
    // gets there, so remove one here.
    if (this.#jobs.size >= 2 * PROCESSES_MAX) {
      const done = this.all().find((job) => job.processes.every(({ exit }) => exit));
      if (done) this.remove(done);
    }
    const number = Math.max(0, ...this.#jobs.keys()) + 1;
    const job: Job = { number, processes, text, reportedState: 'Running' };
    this.#jobs.set(number, job);
    this.makeCurrent(job);
    return job;
  }

  makeCurrent(job: Job): void {
    this.#order = [...this.#order.filter((other) => other !== job.number), job.number];
  }

  remove(job: Job): void {
    this.#jobs.delete(job.number);
    this.#order = this.#order.filter((other) => other !== job.number);
    for (const process of job.processes) {
      if (process.exit) this.#ended.set(pidOf(process), process.exit);
    }
    for (const pid of this.#ended.keys()) {
      if (this.#ended.size <= REMEMBERED_MAX) break;
      this.#ended.delete(pid);
    }
  }

  all(): readonly Job[] {
    return [...this.#jobs.values()];
  }

  /** The exit status of a process whose job has already been removed from the table. */
  endedStatus(pid: number): number | undefined {
    const exit = this.#ended.get(pid);
    return exit && exitStatus(exit);
  }

  /** Resolves a job spec: `%1`, `%+`, `%-`, `%name`, or '' for the current job. */
  find(spec: string): Job | undefined {
    const name = spec.replace(/^%/, '');
    if (name === '' || name === '+' || name === '%') return this.#jobs.get(this.#order.at(-1) ?? 0);
    if (name === '-') return this.#jobs.get(this.#order.at(-2) ?? this.#order.at(-1) ?? 0);
    if (/^\d+$/.test(name)) return this.#jobs.get(Number(name));
    return this.all().find((job) => job.text.startsWith(name));
  }

  findPid(pid: number): Job | undefined {
    return this.all().find((job) => job.processes.some((process) => pidOf(process) === pid));
  }

  /** Formats a line of `jobs` output. */
  format(job: Job, state = jobState(job)): string {
    const [last, before] = [this.#order.at(-1), this.#order.at(-2)];
    const mark = job.number === last ? '+' : job.number === before ? '-' : ' ';
    const text = state === 'Running' ? `${job.text} &` : job.text;
    return `[${job.number}]${mark}  ${state.padEnd(24)}${text}\n`;
  }
}
