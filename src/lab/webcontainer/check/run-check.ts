/*
 * The one-minute check on /webcontainer/. Our tests have only a stand-in for the vendor's runtime,
 * so this lets anyone who hosts or reads the site try the real one, and see which stage fails.
 *
 * This file is loaded with the page, so that the time limit also covers downloading trial.ts.
 */
import type { ProfileName } from '../../../../labs/host/protocol/protocol.ts';
import type { Failure } from '../../session/lab-failure.ts';
import { unloaded } from '../container-state.ts';
import { BootError, describe, failures, findPageFailure, FREE_MEMORY } from '../failures.ts';
import { withTimeout } from '../with-timeout.ts';
import type { Trial } from './trial.ts';

/** The limit for all the stages together, and then for the shutdown. */
const STAGES_LIMIT_MS = 55_000;
const SHUTDOWN_LIMIT_MS = 5_000;

/** A stage that runs out of less time than this isn't to blame. */
const FAIR_SHARE_MS = 15_000;

const EXAMPLE = 'node watch-nodes.mjs';

/** The first step of a lab, with the commands that complete it. */
export interface CheckedStep {
  readonly lab: string;
  readonly profile: ProfileName;
  readonly terminal: string;
  readonly id: string;
  readonly commands: readonly string[];
}

export interface StageResult {
  readonly name: string;
  /** Follows the name. */
  readonly command?: string;
  state: 'waiting' | 'running' | 'passed' | 'failed' | 'skipped';
  tookMs?: number;
  failure?: Failure;
}

interface Stage extends Pick<StageResult, 'name' | 'command'> {
  readonly run: () => Promise<void>;
  /** What to tell the reader, unless the error is a `BootError`. */
  readonly explain: () => Failure;
}

/** Holds the trial once it has been downloaded. */
interface Loaded {
  trial?: Trial;
}

const OUT_OF_TIME = 'The check ran out of time in this stage.';
const REPORT = 'Run the check again. If it fails here again, copy the report into a bug report.';

const stageFailures = {
  inPage: {
    what: 'The lab didn’t start in the page, before any WebContainer was involved.',
    advice: 'Check your connection, then reload the page.',
  },
  copy: { what: 'The files weren’t copied into the WebContainer.', advice: FREE_MEMORY },
  command: { what: 'The command didn’t succeed in the WebContainer.', advice: REPORT },
  step: { what: 'The commands ran, but the step didn’t pass.', advice: REPORT },
  shell: {
    what: 'The lab works in the WebContainer, but a program in its shell couldn’t list the nodes.',
    advice: `Run your programs in the lab’s own terminal for now. ${REPORT}`,
  },
  late: {
    what: 'The earlier stages used up the check’s minute.',
    advice: 'Close busy tabs, and run the check again. A lab itself waits longer.',
  },
  shutdown: {
    what: 'The WebContainer didn’t confirm that it had shut down.',
    advice: 'Reload the page to free its memory.',
  },
} satisfies Record<string, Failure>;

/** Never rejects. `show` gets every stage's result whenever one changes. */
export async function runCheck(
  step: CheckedStep,
  show: (results: readonly StageResult[]) => void,
): Promise<readonly StageResult[]> {
  const loaded: Loaded = {};
  const stages = listStages(step, loaded);
  const shutdown = stages.length - 1;
  const results = stages.map(({ command, name }): StageResult => {
    return { name, ...(command && { command }), state: 'waiting' };
  });

  const runStage = async (at: number, limitMs: number): Promise<boolean> => {
    const stage = stages[at]!;
    const result = results[at]!;
    const startMs = performance.now();
    result.state = 'running';
    show(results);
    try {
      await withTimeout(limitMs, OUT_OF_TIME, stage.run());
    } catch (error) {
      const detail = `${describe(error)}\n${loaded.trial?.notes ?? ''}`.trim();
      const isLate = at !== shutdown && limitMs < FAIR_SHARE_MS && describe(error) === OUT_OF_TIME;
      const failure = isLate ? stageFailures.late : stage.explain();
      result.failure = error instanceof BootError ? error.failure : { ...failure, detail };
    }
    result.state = result.failure ? 'failed' : 'passed';
    result.tookMs = performance.now() - startMs;
    return result.state === 'passed';
  };

  const endMs = performance.now() + STAGES_LIMIT_MS;
  for (let at = 0; at < shutdown; at++) {
    if (!(await runStage(at, endMs - performance.now()))) break;
  }
  for (const result of results) if (result.state === 'waiting') result.state = 'skipped';

  if (loaded.trial?.hasContainer) await runStage(shutdown, SHUTDOWN_LIMIT_MS);
  else await loaded.trial?.close();
  show(results);
  return results;
}

/** The last stage is the shutdown, which also runs after a failure. */
function listStages(step: CheckedStep, loaded: Loaded): Stage[] {
  const stage = (name: string, run: (trial: Trial) => Promise<void>, failure: Failure): Stage => ({
    name,
    run: () => run(loaded.trial!),
    explain: () => failure,
  });
  const checkPage = async (): Promise<void> => {
    const failure = findPageFailure();
    if (failure) throw new BootError(failure);
  };
  const download = async (): Promise<void> => {
    const { prepareTrial } = await import('./trial.ts');
    loaded.trial = await prepareTrial(step);
  };

  return [
    stage('Check the isolation headers and the browser', checkPage, failures.unsupported),
    stage('Download the lab from this site', download, unloaded),
    stage('Start the lab in the page', (trial) => trial.startInPage(), stageFailures.inPage),
    {
      name: 'Boot the WebContainer',
      run: () => loaded.trial!.boot(),
      explain: () => loaded.trial!.slowBoot ?? failures.unknown,
    },
    stage('Copy the lab’s files', (trial) => trial.copyFiles(), stageFailures.copy),
    stage('Start the lab in the WebContainer', (trial) => trial.move(), failures.notStarted),
    ...step.commands.map((command) => ({
      ...stage('Run', (trial) => trial.run(command), stageFailures.command),
      command,
    })),
    stage('Pass the step’s check', (trial) => trial.waitForStep(), stageFailures.step),
    {
      ...stage('In its shell, run', (trial) => trial.runInShell(EXAMPLE), stageFailures.shell),
      command: EXAMPLE,
    },
    stage('Shut down the WebContainer', (trial) => trial.close(), stageFailures.shutdown),
  ];
}
