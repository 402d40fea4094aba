/* Takes a Markdown lab from its setup to its last command, the way a reader would. */
import {
  LabFileError,
  type Command,
  type CommandBlock,
  type MarkdownLab,
} from '../../markdown/markdown-lab.ts';
import { downloaded, runWithImports, type ModuleTable } from '../modules/index.ts';
import type { TestSummary } from '../protocol/lab-file.ts';
import type { Lab, Session } from '../session.ts';
import { quoteCommand } from './failures.ts';
import { formatCount, TestReport, type TestReporter } from './test-report.ts';
import { TestRun } from './test-run.ts';
import { checkUntested } from './untested.ts';

export type { TestReporter };

/** Wide enough that no command's output is wrapped or cut off. */
const TERMINAL_SIZE = { columns: 250, rows: 50 };
/** Each one costs a new cluster. */
const SETUP_FAILURES_MAX = 3;

/** Boots a lab and runs its setup, as `openSession` does in Node. */
export type SessionOpener = (options: { readonly lesson: Lab }) => Promise<Session>;

/**
 * Throws a `LabFileError` at the first failure, unless the reporter has `fail`.
 *
 * @param modules how to load the simulator's on-demand code, unless it's preloaded
 */
export async function testLab(
  file: MarkdownLab,
  reporter: TestReporter,
  openSession: SessionOpener,
  modules: ModuleTable = {},
): Promise<TestSummary> {
  const { closingBlocks, setup, steps } = file;
  const report = new TestReport(reporter, file);
  for (const warning of file.warnings) report.warn(warning);
  const { errors, notes } = checkUntested(file);
  for (const note of notes) report.note(note);
  for (const error of errors) report.failUntested(error);
  const total = countCommands([...steps.flatMap((step) => step.blocks), ...closingBlocks]);
  if (steps.length === 0 && total === 0 && setup.length === 0) {
    const why =
      file.manualSteps.length > 0
        ? 'Every command is a manual step.'
        : 'Put the commands in a ```sh block.';
    report.fail(new LabFileError(1, `There is nothing to test. ${why}`));
    return report.summarize(total);
  }
  const run = await startRun(file, report, openSession);
  if (run === undefined) return report.summarize(total);
  if (setup.length > 0 && report.lastFailedLine === undefined) {
    reporter.pass(`Setup (${formatCount(setup.length, 'command')})`);
  }
  for (const step of steps) {
    if (!(await runWithImports(modules, run.testStep(step)))) continue;
    const commands = formatCount(countCommands(step.blocks), 'command');
    reporter.pass(`${step.title} (${commands}, then its check)`);
  }
  const unchecked = countCommands(closingBlocks);
  if (unchecked > 0 && (await runWithImports(modules, run.runBlocks(closingBlocks)))) {
    reporter.pass(`${formatCount(unchecked, 'command')} without a check`);
  }
  return report.summarize(total);
}

/** A lab doesn't open if its setup fails, so this tries again without the command that did. */
async function startRun(
  file: MarkdownLab,
  report: TestReport,
  openSession: SessionOpener,
): Promise<TestRun | undefined> {
  // The lab server loads this on demand. Importing it both ways would add a chunk to a worker's
  // first download.
  const { compileLab } = await downloaded('Markdown labs', import('./index.ts'));
  const failed: Command[] = [];
  while (failed.length < SETUP_FAILURES_MAX) {
    const setup = file.setup.filter((command) => !failed.includes(command));
    try {
      const session = await openSession({ lesson: compileLab({ ...file, setup }) });
      for (const terminal of session.cluster.consoles.keys()) {
        session.input({ type: 'resize', terminal, ...TERMINAL_SIZE });
      }
      return new TestRun(session, report, setup, [...failed, ...file.manualSteps]);
    } catch (error) {
      if (!(error instanceof LabFileError)) throw error;
      report.fail(error, report.lastFailedLine);
      // A list in brackets has several commands on one line.
      const command = setup.find(
        (one) => one.line === error.line && error.message.includes(quoteCommand(one)),
      );
      if (command === undefined) break;
      failed.push(command);
    }
  }
  const message = 'The test stopped here. Fix the setup to test the rest.';
  report.note({ line: report.lastFailedLine!, message });
  return undefined;
}

function countCommands(blocks: readonly CommandBlock[]): number {
  return blocks.reduce((sum, { commands, hosts }) => sum + commands.length * hosts.length, 0);
}
