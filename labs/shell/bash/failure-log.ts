/*
 * Notes the typed commands that fail, for the test of a Markdown lab. `$?` isn't enough, because
 * `restore; rm -f x` exits with 0. A failure that the script expects, as in `a || b`, is dropped.
 * The log never affects the simulation.
 */
import type { Kernel } from '../../cluster/kernel/index.ts';
import { isObserved, markResults } from './check-observer.ts';
import type { Shell } from './shell.ts';
import type { CommandNode } from './syntax.ts';

export interface LoggedFailure {
  readonly text: string;
  readonly status: number;
}

const FAILURES_MAX = 100;
const BROKEN_PIPE = 141;
const GREP = /^(?:sudo )?[ef]?grep\b/;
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

export class FailureLog {
  readonly sinceUs: number;
  /** Oldest first, so a command comes before the function or `ssh` that ran it. */
  readonly failures: LoggedFailure[] = [];

  constructor(sinceUs: number) {
    this.sinceUs = sinceUs;
  }

  add(shell: Shell, node: CommandNode, status: number): void {
    if (status === 0 || status === BROKEN_PIPE || this.failures.length >= FAILURES_MAX) return;
    if (WRAPPER.test(shell.source)) return;
    this.failures.push({ text: textOf(shell, node), status });
  }

  /** Adds a pipeline's stages. Returns false if it's meant to search an error message. */
  addStages(shell: Shell, stages: readonly CommandNode[], statuses: readonly number[]): boolean {
    const texts = stages.map((stage) => textOf(shell, stage));
    const whole = shell.source.slice(stages[0]!.pos, stages.at(-1)!.end);
    if (/2>&1|\|&/.test(whole) && GREP.test(texts.at(-1)!) && statuses.at(-1) === 0) return false;
    for (const [at, stage] of stages.entries()) {
      const isEmptyFilter = statuses[at] === 1 && at < stages.length - 1 && GREP.test(texts[at]!);
      if (!isEmptyFilter) this.add(shell, stage, statuses[at] ?? 0);
    }
    return true;
  }
}

/** Whether `a && b` or `a || b` is a way to write `if`. Call it once `a` has run. */
export function isGuard(shell: Shell, first: CommandNode, last: CommandNode): boolean {
  if (PREDICATE.test(textOf(shell, first))) return true;
  return shell.status !== 0 && JUMP.test(textOf(shell, last));
}

/** Whether the next command reads this one's exit status, as in `a; echo $?`. */
export function isStatusRead({ source }: Shell, node: CommandNode): boolean {
  return NEXT_READS_STATUS.test(source.slice(node.end));
}

export function textOf({ source }: Shell, { end, pos }: CommandNode): string {
  return source.slice(pos, end);
}
