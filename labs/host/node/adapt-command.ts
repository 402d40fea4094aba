/* `quorate adapt`: writes the adapted runbook, and lists the guesses on standard error. */
import { fstatSync, statSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { adaptRunbook, cutAtCredential, type Guess } from '../../adapt/index.ts';
import { LabFileError, readLabFile } from '../../markdown/index.ts';
import { decodeLabFile } from '../../markdown/text.ts';
import { fromCaller } from './caller-path.ts';
import { formatError, readLabBytes } from './read-markdown.ts';

const formatUsage = (call: string): string => `Usage: ${call} FILE.md [NEW.md]

Copies the runbook to NEW.md, with the frontmatter that makes it run in the lab: values for its
placeholders, a host for each command, stand-ins for what it assumes, and manual steps for what
can't run. Its text and commands stay as they are. It never overwrites a file. Without NEW.md, it
prints the result. The guesses go to standard error, with their lines in FILE.md.
`;

/** Returns the exit code. `call` and `testCall` are the commands to show in messages. */
export function runAdaptCommand(args: readonly string[], call: string, testCall: string): number {
  const { stderr, stdout } = process;
  const [path, target, extra] = args;
  if (args.includes('--help') || args.includes('-h')) {
    stdout.write(formatUsage(call));
    return 0;
  }
  const option = args.find((arg) => arg.startsWith('-'));
  if (option !== undefined || path === undefined || extra !== undefined) {
    const why = option === undefined ? 'Name one runbook.' : `Unknown option '${option}'.`;
    stderr.write(`${why}\n\n${formatUsage(call)}`);
    return 2;
  }
  try {
    const original = readRunbook(fromCaller(path));
    const { guesses, text } = adaptRunbook(original);
    if (target === undefined) print(text);
    else if (!create(target, text, statSync(fromCaller(path)).mode)) return 1;
    for (const guess of guesses) stderr.write(`${path}:${guess.line}: ${formatGuess(guess)}\n`);
    const count = `${guesses.length} ${guesses.length === 1 ? 'guess' : 'guesses'}`;
    const manual = readLabFile(new TextEncoder().encode(text), '').manualSteps.length;
    if (manual > 0) {
      const commands = manual === 1 ? '1 command is' : `${manual} commands are`;
      stderr.write(`${commands} manual, and won’t be tested.\n`);
      stderr.write(
        'The test fails on those that change something, until you mark them as skipped.\n',
      );
    }
    stderr.write(
      text === original
        ? `${path} already has settings, so it’s unchanged. To guess again, remove \`quorate:\`.\n`
        : `Made ${count}. Review the new frontmatter, then run: ${testCall} ${target ?? 'NEW.md'}\n`,
    );
    return 0;
  } catch (error) {
    const others = error instanceof LabFileError ? error.others : [];
    for (const one of [error, ...others]) stderr.write(`${formatError(path, one)}\n`);
    return 1;
  }
}

function print(text: string): void {
  // A reader such as `head` may close the pipe early.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') return;
    process.stderr.write(`Could not write the result: ${error.message}\n`);
    process.exitCode = 1;
  });
  process.stdout.write(text);
}

/** The copy is writable, and no more widely readable than the original, whose `mode` this is. */
function create(target: string, text: string, mode: number): boolean {
  try {
    writeFileSync(fromCaller(target), text, { flag: 'wx', mode: (mode & 0o666) | 0o600 });
    return true;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === 'EEXIST' ? 'This file already exists. Choose another name.' : message;
    process.stderr.write(`${target}: ${why}\n`);
    return false;
  }
}

function readRunbook(path: string): string {
  const [input, output] = [statSync(path), fstatSync(1)];
  if (input.isDirectory()) throw new Error('This is a folder. Name one Markdown file.');
  if (input.isFile() && input.dev === output.dev && input.ino === output.ino) {
    const damage = 'The shell has already emptied it, so restore it from Git or your editor. ';
    const advice = `${input.size === 0 ? damage : ''}Name the new file as a second argument.`;
    throw new Error(`The output goes to this same file. ${advice}`);
  }
  const bytes = readLabBytes(path);
  // Decoding drops the byte order mark.
  return (bytes.subarray(0, 3).join() === '239,187,191' ? '\ufeff' : '') + decodeLabFile(bytes);
}

function formatGuess({ chosen, kind, options, reason, subject }: Guess): string {
  const label = options.find(({ value }) => value === chosen)?.label ?? 'no value';
  const isImplied = chosen === kind || (chosen === 'yes' && subject !== 'cluster');
  // Standard error often ends up in a CI log.
  const start = cutAtCredential(subject);
  const quoted = start === subject ? subject : `${start}…`;
  return `${kind}: \`${quoted}\`${isImplied ? '' : ` → ${label}`}. ${reason}`;
}
