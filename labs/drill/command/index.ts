/**
 * `quorate drill`: runs every failure of a design, with a team's manifests, and prints the report.
 *
 * It does what `/designer/` does, with threads in place of web workers. Only the report goes to
 * standard output, so that it can be redirected. docs/cli.md describes the options and exit codes.
 */
import process from 'node:process';
import { isMainThread } from 'node:worker_threads';
import { count } from '../../designer/phrases.ts';
import { formatReport } from '../../designer/report/index.ts';
import { formatJsonReport } from '../../designer/report/json.ts';
import type { Drill } from '../../designer/results.ts';
import { normalizeText } from '../../markdown/text.ts';
import { readDesign } from './cluster-option.ts';
import { readWorkloads } from './manifest-files.ts';
import {
  checkZones,
  explainFailure,
  explainUnusedIds,
  formatUsage,
  InputError,
  readOptions,
  type Options,
} from './options.ts';
import { runFailures, serveFailures } from './threads.ts';

const EXIT_CODES = { passed: 0, failed: 1, badInput: 2, unfinished: 3 } as const;

/** @param call the command to show in help text */
export async function runDrillCommand(args: readonly string[], call: string): Promise<void> {
  if (!isMainThread) return serveFailures();
  // A reader such as `head` may stop early, which mustn't change the exit code.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  try {
    const options = readOptions(args, call);
    if (options === 'help') process.stdout.write(formatUsage(call));
    else process.exitCode = await drill(options);
  } catch (error) {
    warn(error instanceof InputError ? error.message : `The drill stopped: ${String(error)}`);
    process.exitCode = error instanceof InputError ? EXIT_CODES.badInput : EXIT_CODES.unfinished;
  }
}

async function drill(options: Options): Promise<number> {
  const design = readDesign(options.cluster, warn);
  const workloads = await readWorkloads(options, warn);
  checkZones(design, options, workloads !== undefined);
  const subject = { design, ...(workloads && { workloads }) };
  const { errors, results } = await runFailures(subject, showProgress);
  const finished: Drill = { ...subject, results, accepted: options.accepted };
  process.stdout.write((options.output === 'json' ? formatJsonReport : formatReport)(finished));
  if (errors.length > 0) {
    warn([`${count(errors.length, 'failure')} couldn’t be simulated:`, ...errors].join('\n  '));
    return EXIT_CODES.unfinished;
  }
  for (const message of explainUnusedIds(finished)) warn(message);
  const reason = explainFailure(finished, options);
  if (reason === undefined) return EXIT_CODES.passed;
  warn(reason);
  return EXIT_CODES.failed;
}

function warn(message: string): void {
  process.stderr.write(`${normalizeText(message)}\n`);
}

/** Rewrites one line, and clears it at the end. A CI log gets nothing. */
function showProgress(done: number, total: number): void {
  if (!process.stderr.isTTY) return;
  const line = done < total ? `Simulated ${done} of ${count(total, 'failure')}…` : '';
  process.stderr.write(`\r\u001b[K${line}`);
}
