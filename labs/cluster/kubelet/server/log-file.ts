import { select, type Task } from '../../kernel/index.ts';
import { parentPath } from '../../machine/index.ts';
import type { Container, ContainerRuntime } from '../runtime/index.ts';

export interface LogOptions {
  /** Streams new lines until the container exits. */
  readonly isFollowing: boolean;
  readonly hasTimestamps: boolean;
  /** Undefined for all lines. */
  readonly tailLines: number | undefined;
  /** Skips lines before this timestamp, such as `2026-11-02T08:00:01.034567000Z`. */
  readonly since: string | undefined;
  readonly limitBytes: number | undefined;
}

/**
 * Reads a container's log file and passes it on in chunks. Rotated files aren't read.
 *
 * Source: cri-client pkg/logs/logs.go `ReadLogs`
 *
 * @param give receives each chunk, and returns false once the client has disconnected
 */
export function* readLog(
  { store }: ContainerRuntime,
  container: Container,
  options: LogOptions,
  give: (text: string) => boolean,
): Task<void> {
  const { files } = store.machine;
  const { logPath } = container;
  let seen = 0;
  let left = options.limitBytes ?? Infinity;
  let tail = options.tailLines;
  for (;;) {
    const isLast = !options.isFollowing || container.state === 'exited';
    const all = files.read(logPath) ?? '';
    if (all.length < seen) seen = 0;
    const end = all.lastIndexOf('\n') + 1;
    const fresh = all.slice(seen, end).split(/(?<=\n)/);
    const lines = tail === undefined ? fresh : fresh.slice(Math.max(0, fresh.length - tail));
    [seen, tail] = [end, undefined];
    const text = cut(lines.map((line) => format(line, options)).join(''), left);
    left -= text.length;
    if (text !== '' && !give(text)) return;
    if (isLast || left <= 0) return;
    yield* select({ written: files.watch(parentPath(logPath)), changed: store.changed });
  }
}

/** Decodes a CRI log line, `<time> stdout F <text>`. `P` instead of `F` marks a partial line. */
function format(line: string, { hasTimestamps, since }: LogOptions): string {
  const [, time = '', tag, text = ''] = /^(\S+) \S+ (\S) (.*\n)$/s.exec(line) ?? [];
  if (time === '' || (since !== undefined && time < since)) return '';
  return `${hasTimestamps ? `${time} ` : ''}${tag === 'P' ? text.slice(0, -1) : text}`;
}

/** Applies `limitBytes`. It counts characters rather than bytes, which is the same for ASCII. */
function cut(text: string, limit: number): string {
  return text.length > limit ? text.slice(0, limit) : text;
}
