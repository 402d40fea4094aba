/* `quorate test`: its arguments, and the files that they name. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { fromCaller } from './caller-path.ts';
import { formatFinding, isMarkdownPath } from './read-markdown.ts';
import { testFile, type FileResult } from './test-file.ts';
import { formatJson, formatJunit, formatTotals } from './test-results.ts';

const usageOf = (call: string): string => `Usage: ${call} [OPTIONS] FILE.md|FOLDER...

Runs each file on a new simulated cluster: its setup, then its commands in order. It fails if a
command fails, even unseen, if part of the procedure doesn't run, if a check passes before its
step, or if it still fails after the step's commands and solution. Mark a block \`fails\` if it's
meant to fail. To leave one out, mark it \`skip\` and add <!-- skip: REASON --> to its section.
A page of text, which has nothing to run, is skipped, but at least one file must be a lab.

  --output FORMAT    text (the default), junit or json. With the last two, the text goes to
                     standard error.
`;

interface Refusal {
  readonly path: string;
  readonly message: string;
}

const options = {
  help: { type: 'boolean', short: 'h' },
  output: { type: 'string', default: 'text' },
} as const;

const formats = new Map([
  ['json', formatJson],
  ['junit', formatJunit],
]);

/** Returns the exit code. `call` and `adaptCall` are the commands as the user types them. */
export async function runTestCommand(
  args: string[],
  call: string,
  adaptCall: string,
): Promise<number> {
  const refuse = (why: string): number => {
    process.stderr.write(`${why}\n\n${usageOf(call)}`);
    return 2;
  };
  const given = readArguments(args);
  if (typeof given === 'string') return refuse(given);
  const { help, output } = given.values;
  if (help) {
    process.stdout.write(usageOf(call));
    return 0;
  }
  const format = formats.get(output);
  if (!format && output !== 'text')
    return refuse(`Invalid --output "${output}". Use text, junit or json.`);
  if (given.positionals.length === 0) return refuse('Name a Markdown file or a folder.');
  const named = given.positionals.map((path) => (isFolder(path) ? listFolder(path) : [path]));
  const empty = given.positionals.find((_, at) => named[at]!.length === 0);
  if (empty !== undefined)
    return refuse(`${empty}: There are no Markdown files in this folder, apart from any README.`);

  const print = (text: string): void => void (format ? process.stderr : process.stdout).write(text);
  const results: FileResult[] = [];
  for (const path of new Set(named.flat())) {
    results.push(await testFile(path, { adaptCall, print }));
  }
  const isUntested = results.every(({ status }) => status === 'skipped');
  for (const refused of listRefusedFolders(results)) {
    print(`${formatFinding(refused.path, refused.findings[0]!)}\n`);
    results.push(refused);
  }
  if (isUntested) print('\nNothing was tested, because each file is a page of text.');
  print(formatTotals(results));
  if (format) process.stdout.write(format(results));
  return isUntested || results.some(({ status }) => status === 'failed') ? 1 : 0;
}

/** command/quorate.mjs finds these. A mistake in a file that has already failed is left out. */
function listRefusedFolders(results: readonly FileResult[]): FileResult[] {
  const refusals = JSON.parse(process.env['QUORATE_REFUSED_FOLDERS'] ?? '[]') as Refusal[];
  const failed = results.filter(({ status }) => status === 'failed');
  return refusals
    .filter(({ message }) => !failed.some(({ path }) => message.includes(`${path}:`)))
    .map(({ message, path }) => ({
      path,
      status: 'failed',
      seconds: 0,
      findings: [{ severity: 'error', message: `--labs would refuse this folder:\n${message}` }],
    }));
}

function readArguments(args: string[]) {
  if (args.includes('--strict')) return 'Remove --strict: the test is always strict.';
  try {
    return parseArgs({ allowPositionals: true, args, options });
  } catch (error) {
    return (error as Error).message.replace(/\. To specify.*/s, '.');
  }
}

function isFolder(path: string): boolean {
  try {
    return statSync(fromCaller(path)).isDirectory();
  } catch {
    // Reading it as a file reports why.
    return false;
  }
}

/** Leaves out what `--labs` does, so that a folder is tested as it's published. */
function listFolder(folder: string, isTop = true): string[] {
  return readdirSync(fromCaller(folder), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .toSorted((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return listFolder(path, false);
      const isOwnReadme = isTop && /^readme\.\w+$/i.test(entry.name);
      return isMarkdownPath(path) && !isOwnReadme ? [path] : [];
    });
}
