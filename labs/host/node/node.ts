/**
 * The Node.js host, which runs a lab in the reader's own terminal.
 *
 *     npm run lab -- list               lists the labs
 *     npm run lab -- quorum             opens one
 *     npm run lab -- runbook.md         opens a Markdown file
 *     npm run lab -- stacked --serve    also serves its API to a real kubectl
 *     npm run lab -- incident           opens a random incident
 *
 * The terminal is put into raw mode and attached to the lab's first host; use `ssh` to reach the
 * others. Each step's instructions are printed when it starts. Ctrl-] opens the lab's control
 * prompt (prompt.ts), which is also how to quit. `--serve` is implemented in serve/.
 */
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { findLesson, labs } from '../../lessons/index.ts';
import type { Lesson } from '../../lessons/kit/definition/lesson.ts';
import { NAME_RULE } from '../../lessons/playground/cluster-name.ts';
import { apiEndpointsOf } from '../../observers/api-endpoints.ts';
import { fromCaller } from './caller-path.ts';
import { chooseByShortName, chooseIncident, formatIncidentList } from './incidents.ts';
import { copyLabFiles, exerciseOf } from './lab-files.ts';
import { loadMarkdownLab } from './markdown-files.ts';
import { isMarkdownPath } from './read-markdown.ts';
import { runInTerminal } from './terminal.ts';

/** The command to show in help text. The npm package bundles this file as `quorate lab`. */
const call = process.argv[1]?.endsWith('.ts') ? 'npm run lab --' : 'quorate lab';
const testCall = call === 'quorate lab' ? 'quorate test' : 'npm run test:lab --';
const drillCall = call === 'quorate lab' ? 'quorate drill' : 'npm run -s drill --';
const adaptCall = call === 'quorate lab' ? 'quorate adapt' : 'npm run -s adapt --';
const runCall = call === 'quorate lab' ? 'quorate run' : 'npm run program --';

const USAGE = `Usage: ${call} <lesson>            open a lab in this terminal
       ${call} FILE.md             open a Markdown file as a lab
       ${call} <lesson> --serve    also serve its API to a real kubectl
       ${call} incident            get paged for a random incident
       ${call} incident/<name>     play one incident; add /<code> to repeat an attempt
       ${call} list                list the labs and incidents
`;

const HELP = `
  --serve              Serves the load balancer and each API server on a free port on 127.0.0.1,
                       writes a kubeconfig and prints its path:
                         kubectl --kubeconfig FILE get nodes
                       It has contexts for the administrator, for alice (no permissions yet), for
                       a real kube-scheduler, and for the administrator on each individual API
                       server. The cluster runs in real time; press Ctrl-] to change the speed.
  --placeholders       Runs a labelled placeholder for each image that the lab doesn't have, by
                       typing \`placeholders on\` as the first command. Not for incidents.
  --kubeconfig FILE    Writes the kubeconfig to FILE, which must not already exist.
  --files DIR          Copies the lab's files, such as an exercise's skeleton, to DIR. Existing
                       files are kept. Without --serve, it then exits. To run a program:
                         ${runCall} DIR/scheduler.ts --kubeconfig FILE

Piped input is run one command at a time, with plain text as output. The lab then exits with the
last command's status:

    printf 'ssh cp-1\\ncrictl ps\\n' | ${call} stacked

With --serve, the lab runs until you quit (Ctrl-], then quit) or stop the process. It then closes
the ports and deletes the kubeconfig. No terminal is required: in a script, standard input is typed
into the lab, which keeps running after the input ends.

    ${call} stacked --serve --kubeconfig lab.conf </dev/null &
    until [ -s lab.conf ]; do sleep 1; done
    kubectl --kubeconfig lab.conf get nodes
    kill $!
`;

const options = {
  files: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
  kubeconfig: { type: 'string' },
  placeholders: { type: 'boolean' },
  serve: { type: 'boolean' },
} as const;

/**
 * Finds a lab by the name on the command line. The `team/` and `incident/` prefixes are optional,
 * and plain `playground` opens the first playground cluster.
 */
function findNamed(id: string): Lesson | string | undefined {
  if (isMarkdownPath(id)) return loadMarkdownLab(id);
  if (/^incidents?(\/|$)/.test(id)) return chooseIncident(id, call);
  const first = labs.find(({ words }) => words.id.startsWith(`${id}/`));
  const found = findLesson(id) ?? findLesson(`team/${id}`) ?? first ?? chooseByShortName(id, call);
  if (found || !id.startsWith('playground/')) return found;
  return `There is no lab named '${id}'.\n${PLAYGROUND_SIZES}`;
}

const PLAYGROUND_SIZES = `playground/NAME opens a cluster of any size. ${NAME_RULE}`;

const NO_PLACEHOLDERS = "--placeholders doesn't work in incidents, or in labs that only run etcd.";

function takesPlaceholders({ id, profile }: Lesson['words']): boolean {
  return profile !== 'etcd' && !id.startsWith('incident/');
}

function list(): string {
  const width = Math.max(...labs.map(({ words: { id: name } }) => name.length)) + 1;
  const lines = labs.map(({ words: { id: name, minutes, title } }) => {
    const length = minutes > 0 ? ` (${minutes} min)` : '';
    return `${name.padEnd(width)} ${title}${length}\n`;
  });
  return `${lines.join('')}\n${formatIncidentList()}`;
}

function printError(why: string, more = ''): void {
  process.stderr.write(`${why}\n${more}`);
  process.exitCode = 2;
}

function readArguments() {
  try {
    return parseArgs({ allowPositionals: true, options });
  } catch (error) {
    return (error as Error).message.replace(/\. To specify.*/s, '.');
  }
}

function copyFiles(lesson: Lesson, folder: string): boolean {
  try {
    process.stdout.write(copyLabFiles(lesson, fromCaller(folder)));
    return true;
  } catch (error) {
    printError(`Could not copy the files: ${(error as Error).message}`);
    return false;
  }
}

/** Explains how to run the lab's programming exercise outside the lab. Empty if it has none. */
function formatRunHint(lesson: Lesson, folder: string | undefined, kubeconfig: string): string {
  const exercise = exerciseOf(lesson);
  if (exercise === undefined) return '';
  const words = [join(folder ?? 'DIR', exercise), '--kubeconfig', kubeconfig];
  const quoted = words.map((word) => (/\s/.test(word) ? `"${word}"` : word)).join(' ');
  const copy = `Get the exercise's files: ${call} ${lesson.words.id} --files DIR\n`;
  const run = `Where a step says to run ${exercise}, run it in another terminal:\n`;
  const check = 'To see what a step still needs, press Ctrl-] and type check.\n';
  return `${folder === undefined ? copy : ''}${run}  ${runCall} ${quoted}\n${check}`;
}

async function open(
  lesson: Lesson,
  firstCommand: string,
  kubeconfig?: string,
  folder?: string,
): Promise<void> {
  const { topology, words } = lesson;
  if (apiEndpointsOf(topology).length === 0) {
    printError(`The lab '${words.id}' has no API server to serve: it only runs etcd.`);
    return;
  }
  const { ApiHost, checkKubeconfigPath } = await import('../serve/index.ts');
  const file = kubeconfig && fromCaller(kubeconfig);
  const fault = file && checkKubeconfigPath(file);
  if (fault) return printError(fault);
  if (folder !== undefined && !copyFiles(lesson, folder)) return;
  const formatHint = (written: string): string => formatRunHint(lesson, folder, written);
  runInTerminal(lesson, firstCommand, (ask, print) => new ApiHost(ask, print, file, formatHint));
}

const given = readArguments();
if (process.argv[2] === '--test') {
  const { runTestCommand } = await import('./test-command.ts');
  process.exitCode = await runTestCommand(process.argv.slice(3), testCall, adaptCall);
} else if (process.argv[2] === '--drill') {
  const { runDrillCommand } = await import('../../drill/command/index.ts');
  await runDrillCommand(process.argv.slice(3), drillCall);
} else if (process.argv[2] === '--adapt') {
  const { runAdaptCommand } = await import('./adapt-command.ts');
  process.exitCode = runAdaptCommand(process.argv.slice(3), adaptCall, testCall);
} else if (typeof given === 'string') {
  printError(given, `\n${USAGE}`);
} else {
  const { positionals, values } = given;
  const [id, ...rest] = positionals;
  const lesson = id === undefined ? undefined : findNamed(id);
  const firstCommand = values.placeholders ? 'placeholders on' : '';
  if (values.help) process.stdout.write(`${USAGE}${HELP}\n${list()}`);
  else if (id === 'list') process.stdout.write(list());
  else if (id === undefined) printError(USAGE, `\n${list()}`);
  else if (!lesson) printError(`There is no lab named '${id}'.`, `\n${USAGE}\n${list()}`);
  else if (typeof lesson === 'string') printError(lesson);
  else if (rest.length > 0) printError(`Unexpected '${rest.join(' ')}'.`, `\n${USAGE}`);
  else if (values.placeholders && !takesPlaceholders(lesson.words)) printError(NO_PLACEHOLDERS);
  else if (values.serve) await open(lesson, firstCommand, values.kubeconfig, values.files);
  else if (values.kubeconfig !== undefined) printError('--kubeconfig requires --serve.');
  else if (values.files !== undefined) copyFiles(lesson, values.files);
  else runInTerminal(lesson, firstCommand);
}
