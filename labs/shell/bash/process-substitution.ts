import type { Script } from 'unbash';
import { makePipe, NullStream, type Task } from '../../cluster/kernel/index.ts';
import { markResults } from './check-observer.ts';
import { runStatements } from './execute.ts';
import { ClosedStream } from './redirect.ts';
import type { Shell } from './shell.ts';
import { spawnSubshell } from './spawn.ts';

/**
 * Starts the command in `<(…)` and returns the path from which its output can be read. As in bash,
 * file descriptors are allocated from 63 downwards.
 */
export function* openSubstitution(shell: Shell, script: Script | undefined): Task<string> {
  const { group, streams } = shell.process;
  const { reader, writer } = makePipe();
  // Don't read from the terminal: it belongs to the foreground command.
  const input = streams[0]!.terminal ? new NullStream() : streams[0]!;
  yield* spawnSubshell(shell, [input, writer, streams[2]!], group, function* (inner) {
    inner.source = script?.source ?? inner.source;
    inner.resumeAliases();
    const results = markResults(inner.process);
    const status = yield* runStatements(inner, script?.commands ?? []);
    results?.substituted('');
    return status;
  });
  while (streams.length < 64) streams.push(new ClosedStream());
  const free = streams.findLastIndex((stream, at) => at < 64 && stream instanceof ClosedStream);
  const descriptor = free > 2 ? free : streams.length;
  streams[descriptor] = reader.retain();
  shell.substitutions.push(descriptor);
  return `/dev/fd/${descriptor}`;
}

/** Closes all but the first `count` substitutions. A writer that is still running gets SIGPIPE. */
export function closeSubstitutions({ process, substitutions }: Shell, count: number): void {
  if (process.state === 'exited') return;
  for (const descriptor of substitutions.splice(count)) {
    process.streams[descriptor]?.release();
    if (descriptor in process.streams) process.streams[descriptor] = new ClosedStream();
  }
}
