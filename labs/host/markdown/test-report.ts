/* Passes a test's findings on as they come, and counts them. */
import { LabFileError, type MarkdownLab, type Warning } from '../../markdown/markdown-lab.ts';
import type { TestSummary } from '../protocol/lab-file.ts';
import type { Cause } from './diagnose.ts';

const LISTED_LINES_MAX = 8;

export interface TestReporter {
  /** Called with a description of each part that passes. */
  readonly pass: (part: string) => void;
  readonly warn: (warning: Warning) => void;
  /** Called for what the test doesn't run, such as a manual step. */
  readonly note?: (note: Warning) => void;
  /** Makes the test carry on after a failure. Without it, the first failure is thrown. */
  readonly fail?: (failure: LabFileError) => void;
}

export class TestReport {
  lastFailedLine: number | undefined;
  readonly #reporter: TestReporter;
  readonly #manualLines: readonly number[];
  readonly #untestedLines: number[] = [];
  readonly #hiddenLines: number[] = [];
  readonly #counts = { passed: 0, failed: 0, errors: 0, warnings: 0, notes: 0 };
  readonly isAdapted: boolean;
  #canAdapt = false;

  constructor(reporter: TestReporter, file: MarkdownLab) {
    this.isAdapted = file.isAdapted;
    this.#manualLines = file.manualSteps.map(({ line }) => line);
    this.#reporter = reporter;
  }

  countCommand(result: 'passed' | 'failed'): void {
    this.#counts[result]++;
  }

  /** For a line that exited with 0, although part of it failed. */
  failPartway(failure: LabFileError): void {
    this.#counts.failed++;
    this.#hiddenLines.push(failure.line);
    this.fail(failure);
  }

  /** For a command that won't run. Later failures aren't put down to it. */
  failUntested(failure: LabFileError): void {
    this.#untestedLines.push(failure.line);
    this.#addError(failure);
  }

  /** @param origin the line of an earlier failure or manual step that may have caused this one */
  fail({ line, message, output }: LabFileError, origin?: number, cause?: Cause): void {
    const what = origin && this.#manualLines.includes(origin) ? 'manual step' : 'failure';
    const follows = origin ? ` This may follow from the ${what} on line ${origin}.` : '';
    this.lastFailedLine = line;
    this.#canAdapt ||= cause !== undefined && cause !== 'usage';
    this.#addError(new LabFileError(line, message + follows, output));
  }

  warn(warning: Warning, cause?: Cause): void {
    this.#counts.warnings++;
    this.#canAdapt ||= cause !== undefined;
    this.#reporter.warn(warning);
  }

  note(note: Warning): void {
    this.#counts.notes++;
    this.#reporter.note?.(note);
  }

  /** @param runnable the number of commands, apart from the manual steps */
  summarize(runnable: number): TestSummary {
    const { errors, failed, notes, passed, warnings } = this.#counts;
    const manual = this.#manualLines.length;
    const [total, unreached] = [runnable + manual, runnable - passed - failed];
    const hidden = this.#hiddenLines.length;
    const parts = [
      `${passed} of ${formatCount(total, 'command')} passed`,
      ...(hidden > 0 ? [`${hidden} failed partway`] : []),
      ...(manual > 0 ? [`${manual} ${manual === 1 ? 'is' : 'are'} manual`] : []),
      ...(unreached > 0 ? [`${unreached} didn’t run`] : []),
    ];
    const counts =
      `${joinWith(', and ', parts)}. ${formatCount(errors, 'error')}, ` +
      `${formatCount(warnings, 'warning')}, ${formatCount(notes, 'note')}.`;
    return {
      hasPassed: errors === 0,
      counts,
      canAdapt: this.#canAdapt && !this.isAdapted,
      commands: { total, passed, failed, manual, unreached },
      caveat: this.#formatCaveat(),
    };
  }

  #addError(failure: LabFileError): void {
    if (this.#reporter.fail === undefined) throw failure;
    this.#counts.errors++;
    this.#reporter.fail(failure);
  }

  #formatCaveat(): string | undefined {
    const untested = [...new Set(this.#untestedLines)];
    const hidden = [...new Set(this.#hiddenLines)];
    const sentences = [
      untested.length > 0 &&
        `The procedure wasn’t tested: ${formatCommandsOn(untested)} didn’t run.`,
      hidden.length > 0 &&
        `The procedure may not have worked: ${formatCommandsOn(hidden)} failed partway.`,
    ];
    return sentences.filter(Boolean).join(' ') || undefined;
  }
}

function formatCommandsOn(lines: readonly number[]): string {
  if (lines.length === 1) return `the command on line ${lines[0]}`;
  const more = lines.length - LISTED_LINES_MAX;
  const listed = [...lines.slice(0, LISTED_LINES_MAX), ...(more > 0 ? [`${more} more`] : [])];
  return `the commands on lines ${joinWith(' and ', listed.map(String))}`;
}

function joinWith(last: string, parts: readonly string[]): string {
  return [parts.slice(0, -1).join(', '), parts.at(-1)].filter(Boolean).join(last);
}

export function formatCount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
