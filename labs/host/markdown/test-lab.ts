/* Takes a Markdown lab from its setup to its last command, the way a reader would. */
import { MILLISECOND, MINUTE, type HostTask } from '../../cluster/kernel/index.ts';
import {
  LabFileError,
  type CommandBlock,
  type MarkdownLab,
  type MarkdownStep,
  type Warning,
} from '../../markdown/markdown-lab.ts';
import { runWithImports, type ModuleTable } from '../modules/index.ts';
import type { Lab, Session } from '../session.ts';
import { explainFailure, findUnknownProgram, type Outcome } from './failures.ts';
import type { CheckFailure } from './shell-checks.ts';

const PASS_TIMEOUT_US = 10 * MINUTE;
const SLICE_US = 50 * MILLISECOND;
/** Wide enough that no command's output is wrapped or cut off. */
const TERMINAL_SIZE = { columns: 250, rows: 50 };

export interface TestReporter {
  /** Called with a description of each part that passes. */
  readonly pass: (part: string) => void;
  readonly warn: (warning: Warning) => void;
}

/** Boots a lab and runs its setup, as `openSession` does in Node. */
export type SessionOpener = (options: { readonly lesson: Lab }) => Promise<Session>;

/**
 * Throws a `LabFileError` at the first failure.
 *
 * @param modules how to load the simulator's on-demand code, unless it's preloaded
 */
export async function testLab(
  file: MarkdownLab,
  { pass, warn }: TestReporter,
  openSession: SessionOpener,
  modules: ModuleTable = {},
): Promise<void> {
  for (const warning of file.warnings) warn(warning);
  const blocks = [...file.steps.flatMap((step) => step.blocks), ...file.closingBlocks];
  if (file.steps.length === 0 && countCommands(blocks) === 0 && file.setup.length === 0) {
    throw new LabFileError(1, 'There is nothing to test. Put the commands in a ```sh block.');
  }
  // The lab server loads this on demand. Importing it both ways would add a chunk to a worker's
  // first download.
  const { compileLab } = await import('./index.ts');
  const session = await openSession({ lesson: compileLab(file) });
  for (const terminal of session.cluster.consoles.keys()) {
    session.input({ type: 'resize', terminal, ...TERMINAL_SIZE });
  }
  if (file.setup.length > 0) pass(`Setup (${formatCount(file.setup.length)})`);
  for (const step of file.steps) {
    await runWithImports(modules, testStep(session, step, warn));
    pass(`${step.title} (${formatCount(countCommands(step.blocks))}, then its check)`);
  }
  for (const block of file.closingBlocks) {
    await runWithImports(modules, runBlock(session, block, warn));
  }
  const unchecked = countCommands(file.closingBlocks);
  if (unchecked > 0) pass(`${formatCount(unchecked)} without a check`);
}

function* testStep(session: Session, step: MarkdownStep, warn: TestReporter['warn']): HostTask {
  const { checks } = session.markdown!;
  const hasPassed = (): boolean => checks.findProblem(step.id) === undefined;
  const startUs = session.nowUs;
  checks.runSoon();
  while (!hasPassed() && (checks.failure?.startedUs ?? -1) < startUs) yield* advance(session);
  if (hasPassed()) {
    const advice = 'If a fault needs time to show, add a `sleep` after it.';
    const message = `This check already passes before the step “${step.title}”. ${advice}`;
    throw new LabFileError(step.checks[0]!.line, message);
  }
  for (const block of step.blocks) yield* runBlock(session, block, warn);
  const deadlineUs = session.nowUs + PASS_TIMEOUT_US;
  while (!hasPassed() && session.nowUs < deadlineUs) yield* advance(session);
  if (!hasPassed()) throw explainCheck(checks.failure!, step);
}

function explainCheck({ check, host, outcome, output }: CheckFailure, step: MarkdownStep): Error {
  const unfinished = check.commands.find(({ isUnfinished }) => isUnfinished);
  if (unfinished) return new LabFileError(unfinished.line, explainFailure(unfinished, host, 2));
  const reasons: Partial<Record<Outcome, string>> = {
    off: `${host} is powered off`,
    timeout: 'it ran for longer than its limit of 10 simulated seconds',
  };
  const where = host === 'workstation' ? '' : ` on ${host}`;
  const reason = reasons[outcome] ?? `it exited with code ${outcome}${where}`;
  const message =
    countCommands(step.blocks) === 0
      ? `This check never passes: ${reason}. Add a \`\`\`sh solution block to its step.`
      : `This check still fails 10 simulated minutes after its step’s commands: ${reason}.`;
  return new LabFileError(check.line, message, output);
}

function* runBlock(
  session: Session,
  { commands, hosts, mayFail }: CommandBlock,
  warn: TestReporter['warn'],
): HostTask {
  for (const host of hosts) {
    for (const command of commands) {
      session.takeOutput(host);
      const outcome = command.isUnfinished
        ? 'unfinished'
        : yield* enter(session, host, command.text);
      const output = outputOf(session.takeOutput(host));
      if (outcome !== 0 && !(mayFail && typeof outcome === 'number')) {
        const message = explainFailure(command, host, outcome === 'unfinished' ? 2 : outcome);
        throw new LabFileError(command.line, message, output);
      }
      const program = findUnknownProgram(output);
      if (program)
        warn({ line: command.line, message: `There is no \`${program}\` on this host.` });
    }
  }
}

function* enter(session: Session, host: string, text: string): HostTask<Outcome> {
  const outcomes: Outcome[] = [];
  session.markdown!.typist.enqueue(host, text, (outcome) => outcomes.push(outcome));
  while (outcomes.length === 0) yield* advance(session);
  return outcomes[0]!;
}

function advance(session: Session): HostTask {
  return session.cluster.kernel.runTask(session.nowUs + SLICE_US);
}

/** The last command's output. bash turns bracketed paste off before it, and on again after it. */
function outputOf(screen: string): string {
  const [, ...afterEntry] = screen.split('\u001b[?2004l');
  return afterEntry.at(-1)?.split('\u001b[?2004h')[0]?.replaceAll('\r', '') ?? '';
}

function countCommands(blocks: readonly CommandBlock[]): number {
  return blocks.reduce((sum, { commands, hosts }) => sum + commands.length * hosts.length, 0);
}

function formatCount(commands: number): string {
  return `${commands} ${commands === 1 ? 'command' : 'commands'}`;
}
