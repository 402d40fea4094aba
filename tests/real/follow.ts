/* Follows a procedure on a real cluster, by the same rules as `quorate test`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { explainFailure, quoteCommand } from '../../labs/host/markdown/failures.ts';
import { asLine, isFault } from '../../labs/topology/action.ts';
import { LabFileError, type CheckBlock } from '../../labs/markdown/index.ts';
import type { Entry, Procedure, Stage } from '../../src/tested/procedure.ts';
import { RECORDED_COLUMNS_MAX, type Result } from '../fidelity/real-cluster/recording.ts';
import type { Faults } from './cluster/faults.ts';
import type { RealCluster } from './cluster/real-cluster.ts';
import { Terminal, type Ended } from './hosts/terminal.ts';
import type { Substitutions } from './substitutions.ts';

const PASS_TIMEOUT_MS = 600_000;
const CHECK_INTERVAL_MS = 3_000;
/** Three times the simulator's limit, because all hosts share the machine's CPUs. */
const CHECK_TIMEOUT_S = 30;
/** A check that hangs before its step has failed, so there's no need to wait for it. */
const FIRST_CHECK_TIMEOUT_S = 5;
const RECORDED_LINES_MAX = 8;

export interface Context {
  /** Whether the results are only collected, and not judged. */
  readonly isComparison: boolean;
  readonly cluster: RealCluster;
  readonly faults: Faults;
  readonly substitutions: Substitutions;
  readonly pass: (part: string) => void;
  readonly log: (text: string) => void;
}

interface Timed extends Ended {
  readonly seconds: number;
}

interface CheckFailure {
  readonly check: CheckBlock;
  readonly host: string;
  readonly output: string;
}

export class Follower {
  /** Those of the stages' actions. */
  readonly results: Result[] = [];
  readonly #context: Context;
  readonly #terminals = new Map<string, Terminal>();

  constructor(context: Context) {
    this.#context = context;
    for (const [name, host] of context.cluster.hosts) this.#terminals.set(name, new Terminal(host));
  }

  /** Throws a `LabFileError` at the first failure. */
  async follow({ setup, stages, topology }: Procedure): Promise<void> {
    const { cluster, pass, substitutions } = this.#context;
    for (const [path, text] of Object.entries(topology.files ?? {})) {
      await cluster.workstation.write(path, substitutions.apply(text));
    }
    const past = (topology.past ?? []).map((action) => {
      if (isFault(action)) throw new Error('A setup can’t cause a fault on a real cluster.');
      return { line: 1, text: asLine(action) };
    });
    const commands = [...past, ...setup];
    for (const command of commands) {
      const entry = { ...command, host: 'workstation', mayFail: false };
      const ended = await this.#run(entry, async (text) => {
        const { code, output } = await cluster.workstation.attempt(text);
        return { outcome: code, output };
      });
      this.#judge(entry, ended);
    }
    if (commands.length > 0) pass('Setup');
    for (const stage of stages) {
      await this.#followStage(stage);
      pass(stage.title);
    }
  }

  async #followStage({ actions, checks, title }: Stage): Promise<void> {
    const { faults, isComparison, log } = this.#context;
    log(`## ${title}`);
    if (checks.length > 0 && !(await this.#findFailure(checks, FIRST_CHECK_TIMEOUT_S))) {
      throw new LabFileError(checks[0]!.line, `This check already passes before “${title}”.`);
    }
    for (const action of actions) {
      if ('fault' in action) {
        log(`! ${Object.values(action.fault).join(' ')}`);
        await faults.apply(action.fault);
        this.results.push({ fault: action.fault });
      } else {
        const terminal = this.#terminals.get(action.host)!;
        const ended = await this.#run(action, (text) => terminal.enter(text));
        this.results.push(resultOf(action, ended));
        if (!isComparison) this.#judge(action, ended);
      }
    }
    const deadlineMs = Date.now() + PASS_TIMEOUT_MS;
    for (let failure; (failure = await this.#findFailure(checks, CHECK_TIMEOUT_S));) {
      const { check, host, output } = failure;
      log(`The check fails on ${host}: ${output.trim().split('\n').at(-1)}`);
      if (Date.now() > deadlineMs) {
        const message = `This check still fails on ${host} 10 minutes after its step’s commands.`;
        throw new LabFileError(check.line, message, output);
      }
      await sleep(CHECK_INTERVAL_MS);
    }
  }

  async #run(entry: Entry, run: (text: string) => Promise<Ended>): Promise<Timed> {
    const { log, substitutions } = this.#context;
    const text = substitutions.apply(entry.text);
    const startMs = Date.now();
    log(`${entry.host}$ ${text}`);
    const { outcome, output } = await run(text);
    const seconds = Math.round((Date.now() - startMs) / 100) / 10;
    log(`${output}… exit ${outcome}, ${seconds} s`);
    return { outcome, output, seconds };
  }

  #judge(entry: Entry, { outcome, output }: Ended): void {
    const { substitutions } = this.#context;
    const { host, line, mayFail, prints = '' } = entry;
    if (outcome === 'timeout') {
      const message = `${quoteCommand(entry)} on ${host} was still running after 10 minutes.`;
      throw new LabFileError(line, message, output);
    }
    if (outcome === 'off' || (outcome !== 0 && !mayFail)) {
      throw new LabFileError(line, explainFailure(entry, host, outcome), output);
    }
    if (!output.includes(substitutions.apply(prints))) {
      throw new LabFileError(line, `${quoteCommand(entry)} didn’t print “${prints}”.`, output);
    }
  }

  async #findFailure(
    checks: readonly CheckBlock[],
    timeoutS: number,
  ): Promise<CheckFailure | undefined> {
    const { cluster, substitutions } = this.#context;
    for (const check of checks) {
      // `set -e` wouldn't do: it ignores a command that starts with `!`.
      const lines = check.commands.map(({ text }) => `{ ${text}\n} || exit`);
      const script = substitutions.apply(lines.join('\n'));
      for (const host of check.hosts) {
        const { code, output } = await cluster.hosts.get(host)!.attempt(script, { timeoutS });
        if (code !== 0 || output.includes('command not found')) return { check, host, output };
      }
    }
    return undefined;
  }
}

function resultOf({ prints, text }: Entry, { outcome, output, seconds }: Timed): Result {
  const lines = output.split('\n').filter(Boolean).slice(-RECORDED_LINES_MAX);
  return {
    text,
    code: outcome,
    seconds,
    output: lines.map((line) => line.slice(0, RECORDED_COLUMNS_MAX)),
    ...(prints && { prints: { text: prints, isFound: output.includes(prints) } }),
  };
}
