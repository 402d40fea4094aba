/**
 * Shell builtins: commands that change the shell's own state and so can't run in a child process
 * (`cd`, `export`, `wait`), plus a few that bash builds in for speed (`echo`, `test`, `printf`).
 *
 * Each builtin is a generator that takes the shell and runs with its redirections already applied.
 * Unimplemented builtins print a "not modelled" error. Messages and usage lines match bash 5.2.
 */
import { loadModule } from '../../../cluster/kernel/index.ts';
import { notModelled, type Builtin } from './builtin.ts';

// prettier-ignore
const names = [
  ':', '.', '[', 'alias', 'bg', 'break', 'builtin', 'cd', 'command', 'complete', 'continue',
  'declare', 'echo', 'eval', 'exec', 'exit', 'export', 'false', 'fg', 'hash', 'help', 'history',
  'jobs', 'kill', 'let', 'local', 'logout', 'mapfile', 'printf', 'pwd', 'read', 'readarray',
  'readonly', 'return', 'set', 'shift', 'source', 'test', 'true', 'type', 'typeset', 'umask',
  'unalias', 'unset', 'wait',
] as const;

export type BuiltinName = (typeof names)[number];

const absent =
  'bind caller compgen compopt dirs disown enable fc getopts popd pushd ' +
  'shopt suspend times trap ulimit';

function lazyBuiltin(name: BuiltinName): Builtin {
  return function* (...args) {
    const { implementations } = yield* loadModule('bash-builtins');
    return yield* implementations[name](...args);
  };
}

export const builtins: ReadonlyMap<string, Builtin> = new Map([
  ...names.map((name) => [name, lazyBuiltin(name)] as const),
  ...absent.split(' ').map((name) => [name, notModelled] as const),
]);
