import { makePipe, NullStream, wait, type Process, type Task } from '../../cluster/kernel/index.ts';
import { processEnvironmentOf } from '../../cluster/machine/index.ts';
import { readAll } from '../coreutils/input.ts';

export interface ProgramResult {
  /** Standard output only. */
  readonly output: string;
  /** Go's description of a failure, such as `exit status 1`. */
  readonly error?: string;
}

/** Runs a program on the same host and waits for it to exit, like Go's `exec.Command`. */
export function* runProgram(process: Process, ...argv: string[]): Task<ProgramResult> {
  const { cwd, env, group } = process;
  const program = processEnvironmentOf(process).findProgram(argv[0]!, cwd, env['PATH'])?.program;
  if (program === undefined) return { output: '', error: 'executable file not found in $PATH' };
  const { reader, writer } = makePipe();
  reader.retain();
  const streams = [new NullStream(), writer, new NullStream()];
  const child = process.host.spawn({ program, argv, env, streams, group, parent: process });
  const output = yield* readAll(reader, process);
  reader.release();
  const { code } = yield* wait(child.exited);
  return code === 0 ? { output } : { output, error: `exit status ${code}` };
}
