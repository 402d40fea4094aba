/*
 * Finds a client that got no answer during one run of a check, unless that's what the check shows.
 *
 * A check shows that something is down if it tests the exit status of an attempt, as in
 * `! curl URL`, or finds the client's own report, as in `kubectl get nodes 2>&1 | grep refused`.
 * Anywhere else, silence would pass for an empty answer.
 */
import type {
  Cause,
  Connection,
  DialError,
  Message,
  Process,
  Tap,
} from '../../cluster/kernel/index.ts';
import { isStreamMessage } from '../../observers/requests/stream-message.ts';
import {
  observeCheck,
  type CheckObserver,
  type ResultUses,
  type Stage,
} from '../../shell/bash/check-observer.ts';
import {
  classifyRun,
  describeRun,
  findSilence,
  isUnanswered,
  type ClientRun,
  type Silence,
} from './client-runs.ts';

interface Entry extends ClientRun {
  /** As it was at the start, since an orphan gets another. */
  readonly parentPid: number;
  isTested: boolean;
  /** `silence` is final: it means that its missing output was taken for an answer. */
  output: 'unread' | 'report' | 'silence';
}

const PROCESSES_MAX = 10_000;
const MERGES_ERRORS = /2>&1|\|&/;
const GREP = /^[ef]?grep\b(?!.* (?:-[a-zA-Z]*v|--invert-match))/;
/** These print something even when they read nothing. */
const SUMMARY = /^(?:wc|awk|jq|xargs|\w+sum|[ef]?grep)\b/;
const HEALTHY = /\b(?:ok|true|healthy)\b/;
/** These can describe a failure on standard output, as with `-w '%{http_code}'`. */
const PRINTS_REPORT = /^(?:curl|etcdctl endpoint) /;

export class ReachLog implements CheckObserver, Tap {
  readonly #entries = new Map<Process, Entry>();

  constructor(cause: Cause) {
    observeCheck(cause, this);
    cause.onSpawn = (process) => this.#add(process);
  }

  /** The first such client. */
  findUnanswered(): Silence | undefined {
    const found = [...this.#entries.values()].find(
      (entry) => isUnanswered(entry) && !isExpected(entry),
    );
    return found && findSilence(found);
  }

  /** The last client that was still waiting for an answer when the check was killed. */
  findWaiting(): string | undefined {
    const found = [...this.#entries.values()].findLast((entry) => {
      const { exit } = entry.process;
      const wasRunning = exit === undefined || exit.signal === 'SIGKILL';
      return wasRunning && entry.connection !== 'none' && isUnanswered(entry);
    });
    return found && describeRun(found);
  }

  mark(): ResultUses {
    const count = this.#entries.size;
    const listFailed = (): Entry[] => [...this.#entries.values()].slice(count).filter(isUnanswered);
    return {
      tested() {
        for (const entry of listFailed()) entry.isTested = true;
      },
      piped(text, stages, last) {
        const seeksHealth = HEALTHY.test(stages.at(-1)!.text);
        for (const entry of listFailed()) {
          if (isPartOf(entry, last)) continue;
          const isFound = hasMatch(stages) && canReport(entry, text);
          noteRead(entry, isFound || (seeksHealth && classifyRun(entry) === 'health'));
        }
      },
      substituted(text, output) {
        for (const entry of listFailed()) {
          if (entry.output !== 'unread') continue;
          const isFound = Boolean(output) && canReport(entry, text);
          noteRead(entry, isFound || classifyRun(entry) === 'health');
        }
      },
    };
  }

  dialling(process: Process): void {
    this.#update(process, { connection: 'failed', status: undefined });
  }

  dialled(process: Process, _wanted: unknown, result: Connection | DialError): void {
    if (typeof result !== 'string') this.#update(process, { connection: 'open' });
  }

  sent(from: Connection, to: Connection, { body }: Message, arrivesAtUs?: number): void {
    if (!isStreamMessage(body)) return;
    const { request, response } = body.frame ?? {};
    if (request) this.#update(from.process, { status: undefined });
    if (response && arrivesAtUs !== undefined)
      this.#update(to.process, { status: response.status });
  }

  datagram(): void {}

  ended(): void {}

  #add(process: Process): void {
    if (this.#entries.size >= PROCESSES_MAX) return;
    this.#entries.set(process, {
      process,
      parentPid: process.parentPid,
      connection: 'none',
      status: undefined,
      isTested: false,
      output: 'unread',
    });
  }

  #update(process: Process, facts: Partial<ClientRun>): void {
    const entry = this.#entries.get(process);
    if (entry && process.state !== 'exited') Object.assign(entry, facts);
  }
}

function isExpected(entry: Entry): boolean {
  if (entry.output !== 'unread') return entry.output === 'report';
  return entry.isTested && classifyRun(entry) !== 'question';
}

function noteRead(entry: Entry, isReport: boolean): void {
  if (entry.output !== 'silence') entry.output = isReport ? 'report' : 'silence';
}

/** Whether what was read can be an account of the failure, as with `2>&1` or `|| echo down`. */
function canReport(entry: Entry, text: string): boolean {
  return MERGES_ERRORS.test(text) || isExpected(entry) || PRINTS_REPORT.test(describeRun(entry));
}

/** Whether grep found text that came from the start of the pipeline. */
function hasMatch(stages: readonly Stage[]): boolean {
  const first = stages.slice(1).find(({ text }) => SUMMARY.test(text));
  return first !== undefined && GREP.test(first.text) && first.status === 0;
}

function isPartOf({ parentPid, process }: Entry, stage: Process): boolean {
  return process === stage || (process.host === stage.host && parentPid === stage.pid);
}
