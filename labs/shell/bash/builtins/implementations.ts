// The code of the builtins and of Tab completion. A lab boots without it, so it loads on demand.
import type { Builtin } from './builtin.ts';
import type { BuiltinName } from './index.ts';
import { complete } from './complete.ts';
import { type } from './describe.ts';
import { cd, pwd } from './directory.ts';
import * as flow from './flow.ts';
import { bg, fg, jobs, kill, waitBuiltin } from './job-control.ts';
import { alias, help, history, umask, unalias } from './shell-state.ts';
import { echo, falseBuiltin, letBuiltin, printf, trueBuiltin } from './output.ts';
import { mapfile, read } from './read.ts';
import { test } from './test.ts';
import * as variable from './variable.ts';

export { completeLine } from '../complete.ts';

export const implementations: Readonly<Record<BuiltinName, Builtin>> = {
  ':': trueBuiltin,
  '.': flow.source,
  '[': test,
  alias: alias,
  bg: bg,
  break: flow.breakBuiltin,
  builtin: flow.runNamedBuiltin,
  cd: cd,
  command: flow.command,
  complete: complete,
  continue: flow.continueBuiltin,
  declare: variable.declareBuiltin,
  echo: echo,
  eval: flow.evalBuiltin,
  exec: flow.exec,
  exit: flow.exit,
  export: variable.exportBuiltin,
  false: falseBuiltin,
  fg: fg,
  hash: trueBuiltin,
  help: help,
  history: history,
  jobs: jobs,
  kill: kill,
  let: letBuiltin,
  local: variable.local,
  logout: flow.exit,
  mapfile: mapfile,
  printf: printf,
  pwd: pwd,
  read: read,
  readarray: mapfile,
  readonly: variable.readonly,
  return: flow.returnBuiltin,
  set: variable.set,
  shift: variable.shift,
  source: flow.source,
  test: test,
  true: trueBuiltin,
  type: type,
  typeset: variable.declareBuiltin,
  umask: umask,
  unalias: unalias,
  unset: variable.unset,
  wait: waitBuiltin,
};
