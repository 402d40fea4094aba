/* Runs a lab's commands and checks on one cluster, and carries on after those that fail. */
import { MINUTE, SECOND, type HostTask } from '../../cluster/kernel/index.ts';
import {
  LabFileError,
  type Command,
  type CommandBlock,
  type MarkdownStep,
} from '../../markdown/markdown-lab.ts';
import { startFailureLog } from '../../shell/bash/failure-log.ts';
import type { Outcome } from '../player/index.ts';
import type { Session } from '../session.ts';
import { adviseTimeLimit, type Silence } from './client-runs.ts';
import {
  checkVariables,
  diagnose,
  looksEndless,
  type Evidence,
  type PastCommand,
} from './diagnose.ts';
import { EarlierFailures } from './earlier-failures.ts';
import {
  explainFailure,
  explainHiddenFailure,
  findFailedLookup,
  findUnknownProgram,
  formatMinutes,
  NOT_FOUND,
  quoteCommand,
} from './failures.ts';
import type { CheckFailure } from './step-checks.ts';
import type { TestReport } from './test-report.ts';
import { advance, describeHosts, enter } from './test-terminals.ts';
import { VariableTracker } from './unset-variables.ts';

const WAIT_MINUTES = 10;
/** Only once the file has failed anyway, so that a shorter wait never decides the verdict. */
const SHORT_WAIT_MINUTES = 1;
/** The test stops when it has waited this long in all for commands and checks that then failed. */
const LOST_MINUTES_MAX = 60;

export class TestRun {
  readonly #session: Session;
  readonly #report: TestReport;
  readonly #earlier: EarlierFailures;
  readonly #history: PastCommand[];
  readonly #variables = new VariableTracker();
  /** The line after the last one that looked like sample output. */
  #afterOutput = 0;
  #lostUs = 0;
  #isStopped = false;

  /** @param missed the setup commands that failed, and the manual steps */
  constructor(
    session: Session,
    report: TestReport,
    setup: readonly Command[],
    missed: readonly Command[],
  ) {
    this.#history = setup.map(({ line, text }) => ({ line, text, host: 'workstation' }));
    this.#session = session;
    this.#report = report;
    this.#earlier = new EarlierFailures(missed);
  }

  /** Returns true if the step's commands and its check all pass. */
  *testStep(step: MarkdownStep): HostTask<boolean> {
    const session = this.#session;
    const { checks } = session.markdown!;
    const { line } = step.checks[0]!;
    if (this.#maybeStop(step.line)) return false;
    const hasPassed = (): boolean => checks.findProblem(step.id) === undefined;
    const startUs = session.nowUs;
    checks.runSoon();
    while (!hasPassed() && (checks.failure?.startedUs ?? -1) < startUs) yield* advance(session);
    const isEarly = hasPassed();
    if (isEarly) {
      const advice = 'If a fault needs time to show, add a `sleep` after it.';
      const message = `This check already passes before the step “${step.title}”. ${advice}`;
      this.#report.fail(new LabFileError(line, message), this.#report.lastFailedLine);
    }
    const hasRun = yield* this.runBlocks(step.blocks);
    if (this.#maybeStop(line)) return false;
    const minutes = hasRun ? WAIT_MINUTES : SHORT_WAIT_MINUTES;
    const deadlineUs = session.nowUs + minutes * MINUTE;
    while (!hasPassed() && session.nowUs < deadlineUs) yield* advance(session);
    if (hasPassed()) return hasRun && !isEarly;
    this.#lostUs += minutes * MINUTE;
    this.#report.fail(explainCheck(checks.failure!, step, minutes), this.#report.lastFailedLine);
    checks.skipPassed([step.id]);
    return false;
  }

  /** Returns true if every command passes. */
  *runBlocks(blocks: readonly CommandBlock[]): HostTask<boolean> {
    let hasPassed = true;
    for (const { commands, hosts, mayFail } of blocks) {
      for (const host of hosts) {
        for (const command of commands) {
          if (this.#maybeStop(command.line)) return false;
          if (!(yield* this.#runCommand(command, host, mayFail))) hasPassed = false;
        }
      }
    }
    return hasPassed;
  }

  *#runCommand(command: Command, terminal: string, mayFail: boolean): HostTask<boolean> {
    const session = this.#session;
    const { isUnfinished, line, text, waitSeconds } = command;
    const login = this.#earlier.closeLogin(command, terminal);
    if (login !== undefined) {
      const message = `${quoteCommand(command)} wasn’t run: the login on line ${login} failed.`;
      this.#report.note({ line, message });
      return false;
    }
    if (waitSeconds) yield* advance(session, waitSeconds * SECOND);
    const isHopeless = this.#report.lastFailedLine !== undefined && looksEndless(text);
    const minutes = isHopeless ? SHORT_WAIT_MINUTES : WAIT_MINUTES;
    const startUs = session.nowUs;
    const { failures } = startFailureLog(session.cluster.kernel);
    const result = isUnfinished
      ? { host: terminal, outcome: NOT_FOUND, output: '' }
      : yield* enter(session, terminal, text, minutes * MINUTE);
    const unset = isUnfinished ? [] : this.#variables.enter(result.host, text);
    const followsOutput = line === this.#afterOutput;
    const evidence = { ...result, text, unset, followsOutput, hosts: describeHosts(session) };
    const { host, outcome, output } = result;
    const failedLookup = findFailedLookup(output);
    if (failedLookup !== undefined) {
      this.#report.countCommand('failed');
      this.#report.fail(new LabFileError(line, failedLookup, output));
      return false;
    }
    if (!isUnfinished && (outcome === 0 || (mayFail && typeof outcome === 'number'))) {
      const hidden = mayFail ? undefined : failures[0];
      if (hidden) this.#report.failPartway(explainHiddenFailure(line, hidden, output));
      else this.#report.countCommand('passed');
      if (outcome === 0) this.#history.push({ line, host, text });
      this.#maybeWarn(line, evidence);
      return hidden === undefined;
    }
    this.#lostUs += session.nowUs - startUs;
    const diagnosis = diagnose({
      ...evidence,
      history: this.#history,
      isAdapted: this.#report.isAdapted,
    });
    const message = explainFailure(command, terminal, outcome, { ...diagnosis, minutes });
    const where = host === terminal ? '' : ` It ran on ${host}, over ssh.`;
    const origin = isUnfinished
      ? undefined
      : this.#earlier.findOrigin(command, terminal, diagnosis);
    this.#report.countCommand('failed');
    this.#report.fail(new LabFileError(line, message + where, output), origin, diagnosis?.cause);
    if (diagnosis?.cause === 'output') this.#afterOutput = line + text.split('\n').length;
    else this.#earlier.add(command, terminal);
    return false;
  }

  /** A command can exit with 0 without having done what its author meant. */
  #maybeWarn(line: number, evidence: Evidence): void {
    const program = findUnknownProgram(evidence.output);
    if (program) this.#report.warn({ line, message: `There is no \`${program}\` on this host.` });
    const unset = checkVariables(evidence);
    if (unset) this.#report.warn({ line, message: unset.advice }, unset.cause);
  }

  #maybeStop(line: number): boolean {
    if (!this.#isStopped && this.#lostUs >= LOST_MINUTES_MAX * MINUTE) {
      this.#isStopped = true;
      const why = `the failures above took ${formatMinutes(LOST_MINUTES_MAX)}`;
      this.#report.note({ line, message: `The test stopped here, because ${why}.` });
    }
    return this.#isStopped;
  }
}

const SILENCES: Readonly<Record<Silence['reason'], string>> = {
  unreachable:
    'got no answer. If it’s meant to show that something is down, make it a `sh check unreachable` block.',
  denied: 'was denied access. To show that, add `2>&1` and look for its error.',
  unsent: 'failed before it asked the API. Correct the command, or its kubeconfig.',
  'unknown-type':
    'names a resource type that the cluster doesn’t have. To show that a CRD is gone, use `! kubectl get crd NAME`.',
};

function explainCheck(
  { check, host, outcome, output, unanswered, waiting }: CheckFailure,
  step: MarkdownStep,
  minutes: number,
): LabFileError {
  const unfinished = check.commands.find(({ isUnfinished }) => isUnfinished);
  if (unfinished) return new LabFileError(unfinished.line, explainFailure(unfinished, host, 2));
  if (unanswered !== undefined) {
    const command = quoteCommand({ text: unanswered.command });
    const message = `This check proves nothing, because ${command} ${SILENCES[unanswered.reason]}`;
    return new LabFileError(check.line, message, output);
  }
  const reasons: Partial<Record<Outcome, string>> = {
    off: `${host} is powered off`,
    timeout: 'it ran for longer than its limit of 10 simulated seconds',
  };
  const where = host === 'workstation' ? '' : ` on ${host}`;
  const reason = reasons[outcome] ?? `it exited with code ${outcome}${where}`;
  const message = step.blocks.some(({ commands }) => commands.length > 0)
    ? `This check still fails ${formatMinutes(minutes)} after its step’s commands: ${reason}.`
    : `This check never passes: ${reason}. Add a \`\`\`sh solution block to its step.`;
  const advice = waiting
    ? ` ${quoteCommand({ text: waiting })} was still waiting for an answer. ` +
      `To make it give up sooner, ${adviseTimeLimit(waiting)}.`
    : '';
  return new LabFileError(check.line, message + advice, output);
}
