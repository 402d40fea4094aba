/**
 * bash, used as the login shell and to run scripts.
 *
 * The `unbash` package parses the input, and this folder interprets the syntax tree: `execute.ts`
 * and `compound.ts` run commands, `command.ts` resolves command names, `expand.ts` expands words
 * and `redirect.ts` opens files. Programs and subshells are processes of the simulated kernel,
 * connected by its pipes. So output streams, slow readers block writers, and `yes | head` ends with
 * SIGPIPE. On a terminal, each job has a process group that receives ^C and ^Z. `interactive.ts`
 * has the prompt loop. The parser and interpreter (`language.ts`) are injected, so a page can show
 * the prompt before they load.
 *
 * `break`, `return`, `exit` and ^C are thrown as `Unwind`s. Ordinary failures produce an exit
 * status and bash's error message. The shell sleeps for 10 ms of virtual time every 1,000 commands,
 * so an infinite loop of builtins can't block the simulation.
 *
 * Not modelled: `trap`, `select`, coprocesses, `>(…)`, `getopts`, history expansion (`!!`) and
 * history shared between shells.
 *
 * Sources: bash(1), and the recorded output of bash 5.2 in `tests/shell`.
 */
import type { Program, Task } from '../../cluster/kernel/index.ts';
import { fileErrorTexts } from '../../cluster/machine/files.ts';
import { runInteractive } from './interactive.ts';
import type { BashDependencies } from './language.ts';
import { Shell, type ShellOption } from './shell.ts';
import { runToEnd } from './spawn.ts';
import { chargeBufferedInput } from '../buffered-input.ts';

export function makeBash(parts: BashDependencies): Program {
  return function* bash(process, argv, env) {
    process.meter();
    const shell = new Shell(process, parts, argv[0] ?? 'bash');
    for (const [name, value] of Object.entries(env)) {
      shell.variables.set(name, value);
      shell.variables.mark(name, { isExported: true });
    }
    startVariables(shell);
    return yield* runToEnd(shell, () => runArguments(shell, argv.slice(1)));
  };
}

/** Maps the paths of `bash` and `sh` to the same program. */
export function makeBashPrograms(parts: BashDependencies): ReadonlyMap<string, Program> {
  const bash = makeBash(parts);
  return new Map(
    ['/bin/bash', '/bin/sh', '/usr/bin/bash', '/usr/bin/sh'].map((path) => [path, bash]),
  );
}

function startVariables(shell: Shell): void {
  const { variables, process } = shell;
  const level = Number(variables.get('SHLVL') ?? '0') + 1;
  const values = { PWD: process.cwd, SHLVL: String(level) };
  for (const [name, value] of Object.entries(values)) {
    variables.set(name, value);
    variables.mark(name, { isExported: true });
  }
  variables.set('IFS', ' \t\n');
  variables.set('PS4', '+ ');
  variables.set('BASH_VERSION', '5.2.15(1)-release');
  variables.set('UID', '0');
  variables.set('EUID', '0');
  variables.set('HOSTNAME', shell.hostName);
}

const letters: Record<string, ShellOption> = {
  e: 'errexit',
  u: 'nounset',
  x: 'xtrace',
  f: 'noglob',
};

function* runArguments(shell: Shell, argv: readonly string[]): Task<number> {
  const words = [...argv];
  shell.isLogin = shell.name.startsWith('-');
  let isCommand = false;
  let isForced = false;
  while (/^[-+]./.test(words[0] ?? '')) {
    const option = words.shift()!;
    if (option === '--') break;
    if (option === '--login') shell.isLogin = true;
    if (option.startsWith('--')) continue;
    for (const letter of option.slice(1)) {
      if (letter === 'c') isCommand = true;
      else if (letter === 'l') shell.isLogin = true;
      else if (letter === 'i') isForced = true;
      else if (letter === 'o') shell.options.add(words.shift() as ShellOption);
      else if (letters[letter]) shell.options.add(letters[letter]);
      else if (letter !== 's') return yield* refuse(shell, `-${letter}`);
    }
  }
  if (shell.isLogin) yield* readProfile(shell);
  if (isCommand) return yield* runCommandText(shell, words);
  const [file, ...rest] = words;
  if (file !== undefined) return yield* runFile(shell, file, rest);
  const terminal = shell.process.streams[0]?.terminal;
  if (terminal) return yield* runInteractive(shell, terminal);
  return isForced ? 1 : yield* runInput(shell);
}

function* refuse(shell: Shell, option: string): Task<number> {
  yield* shell.process.warn(
    `${shell.name}: ${option}: invalid option\n` +
      `Usage:\t${shell.name} [GNU long option] [option] ...\n` +
      `\t${shell.name} [GNU long option] [option] script-file ...\n`,
  );
  return 2;
}

/** Sources /etc/profile.d/*.sh, as /etc/profile does for a real login shell. */
function* readProfile(shell: Shell): Task<void> {
  const { files } = shell;
  for (const name of files.list('/etc/profile.d') ?? []) {
    if (name.endsWith('.sh')) yield* shell.language.sourceFile(shell, `/etc/profile.d/${name}`);
  }
}

function* runCommandText(shell: Shell, words: readonly string[]): Task<number> {
  const [text, name = shell.name, ...rest] = words;
  if (text === undefined) {
    yield* shell.process.warn(`${shell.name}: -c: option requires an argument\n`);
    return 2;
  }
  shell.name = name;
  shell.isCommandText = true;
  shell.positional = rest;
  return yield* shell.language.runText(shell, text, '-c: ');
}

function* runFile(shell: Shell, file: string, words: readonly string[]): Task<number> {
  const path = shell.resolve(file);
  const error = shell.files.check(path, 'file');
  if (error !== undefined) {
    yield* shell.process.warn(
      `${error === 'EISDIR' ? file : shell.name}: ${file}: ${fileErrorTexts[error]}\n`,
    );
    return error === 'EISDIR' ? 126 : 127;
  }
  shell.name = file;
  shell.positional = words;
  return yield* shell.language.runText(shell, shell.files.read(path) ?? '', '');
}

/** Runs a script from stdin. Unlike bash, reads all of it before running the first command. */
function* runInput(shell: Shell): Task<number> {
  let text = '';
  for (;;) {
    const chunk = yield* shell.process.read();
    if (chunk === '') break;
    text += chunk;
    yield* chargeBufferedInput(shell.process, text.length);
  }
  return yield* shell.language.runText(shell, text, '');
}
