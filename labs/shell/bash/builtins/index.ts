/**
 * Shell builtins: commands that change the shell's own state and so can't run in a child process
 * (`cd`, `export`, `wait`), plus a few that bash builds in for speed (`echo`, `test`, `printf`).
 *
 * Each builtin is a generator that takes the shell and runs with its redirections already applied.
 * Unimplemented builtins print a "not modelled" error. Messages and usage lines match bash 5.2.
 */
import { notModelled, type Builtin } from './builtin.ts';
import { type } from './describe.ts';
import { cd, pwd } from './directory.ts';
import * as flow from './flow.ts';
import { bg, fg, jobs, kill, waitBuiltin } from './job-control.ts';
import { alias, help, history, umask, unalias } from './shell-state.ts';
import { echo, falseBuiltin, letBuiltin, printf, trueBuiltin } from './output.ts';
import { mapfile, read } from './read.ts';
import { test } from './test.ts';
import * as variable from './variable.ts';

const absent =
  'bind caller compgen complete compopt dirs disown enable fc getopts popd pushd ' +
  'shopt suspend times trap ulimit';

export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  [':', trueBuiltin],
  ['.', flow.source],
  ['[', test],
  ['alias', alias],
  ['bg', bg],
  ['break', flow.breakBuiltin],
  ['builtin', flow.runNamedBuiltin],
  ['cd', cd],
  ['command', flow.command],
  ['continue', flow.continueBuiltin],
  ['declare', variable.declareBuiltin],
  ['echo', echo],
  ['eval', flow.evalBuiltin],
  ['exec', flow.exec],
  ['exit', flow.exit],
  ['export', variable.exportBuiltin],
  ['false', falseBuiltin],
  ['fg', fg],
  ['hash', trueBuiltin],
  ['help', help],
  ['history', history],
  ['jobs', jobs],
  ['kill', kill],
  ['let', letBuiltin],
  ['local', variable.local],
  ['logout', flow.exit],
  ['mapfile', mapfile],
  ['printf', printf],
  ['pwd', pwd],
  ['read', read],
  ['readarray', mapfile],
  ['readonly', variable.readonly],
  ['return', flow.returnBuiltin],
  ['set', variable.set],
  ['shift', variable.shift],
  ['source', flow.source],
  ['test', test],
  ['true', trueBuiltin],
  ['type', type],
  ['typeset', variable.declareBuiltin],
  ['umask', umask],
  ['unalias', unalias],
  ['unset', variable.unset],
  ['wait', waitBuiltin],
  ...absent.split(' ').map((name) => [name, notModelled] as const),
]);
