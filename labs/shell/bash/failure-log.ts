/*
 * Notes the typed commands that fail, for the test of a Markdown lab. `$?` isn't enough, because
 * `restore; rm -f x` exits with 0. A failure that the script expects, as in `a || b`, is dropped.
 * The log never affects the simulation.
 */
import type { Kernel, Process } from '../../cluster/kernel/index.ts';
import { isObserved, markResults } from './check-observer.ts';
import type { Shell } from './shell.ts';
import type { CommandNode } from './syntax.ts';

export interface LoggedFailure {
  readonly text: string;
  readonly status: number;
  /** What it was part of, if `|| true` doesn't belong right after it. */
  readonly within?: 'pipeline' | 'job';
}

/** A process that was started with `&`, and whose status nothing has asked for. */
interface JobStage {
  readonly process: Process;
  readonly job: readonly Process[];
  readonly text: string;
}

const FAILURES_MAX = 100;
const BROKEN_PIPE = 141;
const GREP = /^(?:sudo )?[ef]?grep\b/;
/** These exit with 1 if they find no match, or a difference. */
const FILTER = /^(?:sudo )?(?:[ef]?grep|diff|cmp|kubectl (?:-\S+ (?:[^-\s]\S* )?)*diff)\b/;
const NO_OP = /^(?:true|:)$/;
/** Before `&&` or `||`, these ask a question. */
const QUESTIONS = 'test|[efp]?grep|pidof|which|type|cmp|diff|command -v|systemctl is-[a-z]+';
const PREDICATE = new RegExp(String.raw`(?:^|\|)\s*(?:sudo )?(?:[[!]|\(\(|(?:${QUESTIONS})\s)`);
/** The scripts inside `/usr/bin/test` and `sudo`, which say less than the line that ran them. */
const WRAPPER = /^(?:test|exec) "\$@"$/;
const JUMP = /^(?:break|continue|return|exit)\b/;
const NEXT_READS_STATUS = /^[\s;]*[^;\n]*\$(?:\?|\{PIPESTATUS)/;

/** A shell, or a program that starts shells to do its work. */
type Caller = Pick<Shell, 'process'> & Partial<Pick<Shell, 'isBackground' | 'terminal'>>;

const logs = new WeakMap<Kernel, FailureLog>();
const unreadJobs = new WeakMap<Shell, readonly JobStage[]>();

/** Starts a new log, which replaces any earlier one. */
export function startFailureLog(kernel: Kernel): FailureLog {
  const log = new FailureLog(kernel.nowUs);
  logs.set(kernel, log);
  return log;
}

/** The log, if there is one and this shell is running the line that was just typed. */
export function failureLogOf({ isBackground, process, terminal }: Caller): FailureLog | undefined {
  const log = logs.get(process.kernel);
  if (log === undefined || isBackground || !process.isTyped) return undefined;
  const isCurrent = process.startedAtUs >= log.sinceUs && !process.cause?.isHidden;
  return terminal || isCurrent ? log : undefined;
}

/** Returns a function to call if the script expects the failures since this call. It drops them. */
export function markFailures(caller: Caller): () => void {
  const failures = failureLogOf(caller)?.failures;
  const count = failures?.length ?? 0;
  const results = markResults(caller.process);
  return () => {
    failures?.splice(count);
    results?.tested();
  };
}

/** Whether anything could depend on a call of the function from `markFailures`. */
export function mayHaveFailures(caller: Caller): boolean {
  return Boolean(failureLogOf(caller)?.failures.length) || isObserved(caller.process);
}

/** Keeps a job for `wait`, since the job table drops it at the next prompt. */
export function noteJob(shell: Shell, stages: readonly CommandNode[], job: Process[]): void {
  if (failureLogOf(shell) === undefined) return;
  const added = job.map((process, at) => ({ process, job, text: textOf(shell, stages[at]!) }));
  const kept = (unreadJobs.get(shell) ?? []).filter(({ process }) => process.exit?.code !== 0);
  unreadJobs.set(shell, [...kept, ...added].slice(0, FAILURES_MAX));
}

/** For a job whose status the script asked for, or that it stopped on purpose. */
export function forgetJob(shell: Shell, isPart: (process: Process) => boolean): void {
  const kept = unreadJobs.get(shell)?.filter(({ job }) => !job.some(isPart));
  if (kept) unreadJobs.set(shell, kept);
}

/** Logs the jobs that failed, because `wait` without arguments always exits with 0. */
export function logFailedJobs(shell: Shell): void {
  for (const { job, process, text } of unreadJobs.get(shell) ?? []) {
    const { code: status, signal } = process.exit ?? {};
    if (status === undefined || signal !== undefined) continue;
    if (status === 1 && process !== job.at(-1) && FILTER.test(text)) continue;
    failureLogOf(shell)?.push({ text, status, within: 'job' });
  }
  unreadJobs.delete(shell);
}

export class FailureLog {
  readonly sinceUs: number;
  /** Oldest first, so a command comes before the function or `ssh` that ran it. */
  readonly failures: LoggedFailure[] = [];

  constructor(sinceUs: number) {
    this.sinceUs = sinceUs;
  }

  add(shell: Shell, node: CommandNode, status: number): void {
    if (status === 0 || WRAPPER.test(shell.source)) return;
    this.push({ text: textOf(shell, node), status });
  }

  push(failure: LoggedFailure): void {
    if (failure.status === 0 || failure.status === BROKEN_PIPE) return;
    if (this.failures.length < FAILURES_MAX) this.failures.push(failure);
  }

  /** Adds a pipeline's stages. Returns false if it's meant to search an error message. */
  addStages(
    shell: Shell,
    stages: readonly CommandNode[],
    statuses: readonly number[],
    countBefore: number,
  ): boolean {
    const texts = stages.map((stage) => textOf(shell, stage));
    const whole = shell.source.slice(stages[0]!.pos, stages.at(-1)!.end);
    if (/2>&1|\|&/.test(whole) && GREP.test(texts.at(-1)!) && statuses.at(-1) === 0) return false;
    for (const [at, text] of texts.entries()) {
      const status = statuses[at] ?? 0;
      // A stage that ran in a subshell has just added itself.
      const own = this.failures.findLastIndex((one) => one.text === text && one.status === status);
      if (own >= countBefore) this.failures.splice(own, 1);
      const isAnswer = status === 1 && at < stages.length - 1 && FILTER.test(text);
      if (!isAnswer) this.push({ text, status, within: 'pipeline' });
    }
    return true;
  }
}

/** Whether `a && b` or `a || b` is a way to write `if`. Call it once `a` has run. */
export function isGuard(shell: Shell, first: CommandNode, last: CommandNode): boolean {
  if (PREDICATE.test(textOf(shell, first))) return true;
  return shell.status !== 0 && JUMP.test(textOf(shell, last));
}

/** Whether `|| command` does nothing but say that a failure is allowed. */
export function isNoOp(shell: Shell, command: CommandNode): boolean {
  return NO_OP.test(textOf(shell, command).trim());
}

/** Whether the next command reads this one's exit status, as in `a; echo $?`. */
export function isStatusRead({ source }: Shell, node: CommandNode): boolean {
  return NEXT_READS_STATUS.test(source.slice(node.end));
}

export function textOf({ source }: Shell, { end, pos }: CommandNode): string {
  return source.slice(pos, end);
}
