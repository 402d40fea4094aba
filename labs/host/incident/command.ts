/* The `incident` command. The page's buttons and the terminal host both go through it. */
import { wait, type Process, type Program, type Task } from '../../cluster/kernel/index.ts';
import { SHOP_SUMMARY } from '../../incidents/shop.ts';
import { formatDebrief } from '../protocol/debrief.ts';
import { formatResult } from '../protocol/incident-result.ts';
import type { Sample } from '../protocol/incident.ts';
import type { IncidentRun } from './incident-run.ts';

const USAGE = `Usage: incident COMMAND

  ticket     show the ticket
  status     show the latest customer and API requests
  check      check your fix; this restarts what you repaired
  hint       show the next of three hints
  solution   show the cause and a fix
  debrief    print the debrief as Markdown, once you're done

This command belongs to the lab. A real cluster doesn't have it.
`;

const verdictLabels = {
  passed: 'Resolved.',
  failed: 'Not fixed yet.',
  refused: 'Refused.',
  relapsed: 'Not fixed yet.',
};

type Command = (process: Process, run: IncidentRun) => Task<number>;

const commands = new Map<string, Command>([
  ['ticket', showTicket],
  ['status', showStatus],
  ['check', followCheck],
  ['hint', showHint],
  ['solution', showSolution],
  ['debrief', showDebrief],
]);

export function incidentCommand(run: IncidentRun): Program {
  return function* (process, [, name = 'help', ...rest]) {
    if (run.scenario.isHelpOff && ['hint', 'solution'].includes(name)) {
      yield* process.warn(
        `incident: in an on-call check, ${name}s are on the page, once the check has ended\n`,
      );
      return 1;
    }
    const command = commands.get(name);
    if (command && rest.length === 0) return yield* command(process, run);
    if (['help', '--help', '-h'].includes(rest[0] ?? name)) {
      yield* process.print(USAGE);
      return 0;
    }
    const problem = command ? `unexpected argument "${rest[0]}"` : `unknown command "${name}"`;
    yield* process.warn(`incident: ${problem}\n${USAGE}`);
    return 2;
  };
}

function* showTicket(process: Process, { scenario }: IncidentRun): Task<number> {
  const { ticket, title } = scenario.incident;
  yield* printWrapped(process, `${title}\n\n${ticket}\n\n${SHOP_SUMMARY}`);
  return 0;
}

function* showStatus(process: Process, { api, customers }: IncidentRun): Task<number> {
  const format = (label: string, samples: readonly Sample[]): string => {
    const errors = samples.flatMap(({ error }) => error ?? []);
    const latest = errors.length > 0 ? `; latest error: ${errors.at(-1)}` : '';
    const marks = samples.map(({ error }) => (error === undefined ? '.' : 'x')).join('');
    return `${label}: ${errors.length} of the last ${samples.length} failed${latest}\n  ${marks}\n`;
  };
  yield* process.print(format('Customer requests', customers.samples));
  yield* process.print(format('API requests', api.samples));
  return 0;
}

/**
 * Starts the check and prints its progress. The check runs on a separate host, so it continues if
 * the reader presses Ctrl-C or reboots the host that they are using.
 */
function* followCheck(process: Process, run: IncidentRun): Task<number> {
  const { check } = run;
  check.start();
  if (check.process) run.followers.add(process);
  for (;;) {
    const current = check.state;
    if (current.state === 'running') yield* printWrapped(process, `${current.message}...`);
    else if (current.state !== 'idle') {
      for (const text of formatVerdict(run, columnsOf(process))) yield* process.print(text);
      return current.state === 'passed' ? 0 : 1;
    }
    if (check.state === current) yield* wait(check.changed.changed);
  }
}

/** The verdict's paragraphs. There are none until a check has ended. */
export function formatVerdict(run: IncidentRun, columns: number): string[] {
  const { state } = run.check;
  if (state.state === 'idle' || state.state === 'running') return [];
  const verdict = wrap(`${verdictLabels[state.state]} ${state.message}`, columns);
  const result = describeResult(run);
  return result === undefined ? [verdict] : [verdict, wrap(result, columns)];
}

function* showHint(process: Process, run: IncidentRun): Task<number> {
  const { hints } = run.brief;
  const isLeft = run.hintsShown < hints.length;
  if (isLeft) run.hintsShown++;
  for (const [at, hint] of hints.slice(0, run.hintsShown).entries()) {
    yield* printWrapped(process, `Hint ${at + 1} of ${hints.length}: ${hint}`);
  }
  if (!isLeft)
    yield* printWrapped(process, 'That was the last hint. For the answer: incident solution');
  return 0;
}

function* showSolution(process: Process, run: IncidentRun): Task<number> {
  const { causeTitle, explanation, fix } = run.brief;
  run.isSolutionShown = true;
  yield* printWrapped(
    process,
    `${causeTitle}.\n\n${explanation}\n\nOne fix, run on the workstation:`,
  );
  yield* process.print(`${fix.join('\n')}\n`);
  return 0;
}

function* showDebrief(process: Process, run: IncidentRun): Task<number> {
  if (run.check.state.state !== 'passed' && !run.isSolutionShown) {
    yield* process.warn(
      'incident: the debrief needs a passed "incident check", or "incident solution"\n',
    );
    return 1;
  }
  yield* process.print(formatDebrief(run.brief, run.timeline, describeResult(run)));
  return 0;
}

/** The lab isn't told about hints that the reader opened on the web page. */
function describeResult({ scenario, score }: IncidentRun): string | undefined {
  // An on-call check times the fix by its own clock, which only the page has.
  if (scenario.isHelpOff) return undefined;
  return score && formatResult(score, ' in the terminal');
}

/** The terminal width that the web page always reports. The page wraps text by itself. */
const PAGE_COLUMNS = 190;

function printWrapped(process: Process, text: string): Task<void> {
  return process.print(wrap(text, columnsOf(process)));
}

function columnsOf(process: Process): number {
  return process.streams[1]?.terminal?.size.columns ?? 100;
}

/** Prose without its backticks, wrapped at word boundaries to fit the terminal. */
function wrap(text: string, width: number): string {
  const plain = text.replaceAll('`', '');
  if (width === PAGE_COLUMNS) return `${plain}\n`;
  const columns = Math.max(20, Math.min(100, width));
  const line = new RegExp(`(?=.{${columns}})(.{1,${columns - 1}}) `, 'g');
  return `${plain.replace(line, '$1\n')}\n`;
}
