import type { Task } from '../../cluster/kernel/index.ts';
import { pidOf } from '../../cluster/machine/process-environment.ts';
import type { Fields } from './fields.ts';
import type { Shell } from './shell.ts';
import { unwind } from './unwind.ts';

/** Returns a variable, positional parameter or special parameter, or undefined if it's unset. */
export function readParameter(shell: Shell, name: string): string | undefined {
  if (/^[1-9]\d*$/.test(name)) return shell.positional[Number(name) - 1];
  switch (name) {
    case '?':
      return String(shell.status);
    case '$':
      return String(shell.pid);
    case '!':
      return shell.lastBackgroundPid === undefined ? '' : String(shell.lastBackgroundPid);
    case '#':
      return String(shell.positional.length);
    case '0':
      return shell.name;
    case '@':
    case '*':
      return shell.positional.length === 0 ? undefined : shell.positional.join(' ');
    case '-':
      return optionLetters(shell);
    default:
      return shell.variables.get(name) ?? computedValue(shell, name);
  }
}

/** Like `readParameter`, but an unset parameter is '', or an error under `set -u`. */
export function* parameterValue(shell: Shell, name: string): Task<string> {
  const value = readParameter(shell, name);
  if (value === undefined && shell.options.has('nounset') && !/^[@*]$/.test(name)) {
    yield* shell.printError(`${name}: unbound variable`);
    unwind('abort', shell.isInteractive ? 1 : 127);
  }
  return value ?? '';
}

/** Expands `$@` or `$*` into `fields`. */
export function addPositional(
  shell: Shell,
  fields: Fields,
  name: '@' | '*',
  isQuoted: boolean,
): void {
  addValueList(shell, fields, shell.positional, name, isQuoted);
}

/** Adds each value as a separate field, except that a quoted `*` joins them into one. */
export function addValueList(
  shell: Shell,
  fields: Fields,
  values: readonly string[],
  name: '@' | '*',
  isQuoted: boolean,
): void {
  if (isQuoted && name === '*') {
    fields.addQuoted(values.join((shell.variables.get('IFS') ?? ' ').slice(0, 1)));
    return;
  }
  values.forEach((value, index) => {
    if (index > 0) fields.endField();
    if (isQuoted) fields.addQuoted(value);
    else fields.addValue(value);
  });
}

function computedValue(shell: Shell, name: string): string | undefined {
  const { process } = shell;
  const seconds = Math.floor(process.nowUs / 1_000_000);
  switch (name) {
    case 'RANDOM':
      return String(process.random.int(0, 32_768));
    case 'SECONDS':
      return String(seconds - Math.floor(process.startedAtUs / 1_000_000));
    case 'PPID':
      return String(process.parentPid);
    case 'BASHPID':
      return String(pidOf(process));
    case 'LINENO':
      return String(shell.source.slice(0, shell.position).split('\n').length);
    default:
      return undefined;
  }
}

function optionLetters(shell: Shell): string {
  const letters = { errexit: 'e', noglob: 'f', nounset: 'u', xtrace: 'x', pipefail: '' };
  let text = shell.isInteractive ? 'him' : 'h';
  for (const [option, letter] of Object.entries(letters)) {
    if (shell.options.has(option as keyof typeof letters)) text += letter;
  }
  return `${text}B`;
}
