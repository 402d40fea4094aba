import type { Program } from '../../cluster/kernel/index.ts';
import { processEnvironmentOf } from '../../cluster/machine/index.ts';

/** The standalone `test`, for use without a shell: `kubectl exec POD -- test -d /tmp`. */
export const test: Program = function* (process, argv, env) {
  const shell = processEnvironmentOf(process).findProgram('/bin/sh', '/')?.program;
  if (shell === undefined) return 2;
  return yield* shell(process, ['sh', '-c', 'test "$@"', ...argv], env);
};
