import { calendarTime, Channel, type Process, type Task } from '../kernel/index.ts';
import { syslog } from '../machine/index.ts';
import type { LogTarget } from './configuration.ts';
import { formatDiagnostic, type DiagnosticLevel } from './diagnostics.ts';
import { logLevels } from './keywords.ts';

/** Lines are dropped once this many are queued. */
const LINES_MAX = 1_000;

interface Line {
  readonly descriptor: 1 | 2;
  readonly text: string;
}

/** Writes lines to a process's stdout and stderr in order, without blocking the caller. */
export class LineWriter {
  readonly process: Process;
  readonly #lines = new Channel<Line>(LINES_MAX);

  constructor(process: Process) {
    this.process = process;
    process.go(this.#write());
  }

  write(descriptor: 1 | 2, text: string): void {
    this.#lines.offer({ descriptor, text });
  }

  *drain(): Task<void> {
    this.#lines.close();
    for (let line = this.#lines.poll(); line; line = this.#lines.poll()) {
      yield* this.process.writeTo(line.descriptor, line.text);
    }
  }

  *#write(): Task<void> {
    for (;;) {
      const line = yield* this.#lines.take();
      if (line === undefined) return;
      yield* this.process.writeTo(line.descriptor, line.text);
    }
  }
}

/** Sends messages to the targets of a proxy's `log` lines. */
export class Logger {
  readonly #writer: LineWriter;
  readonly #targets: readonly LogTarget[];

  constructor(writer: LineWriter, targets: readonly LogTarget[]) {
    this.#writer = writer;
    this.#targets = targets;
  }

  /** Writes `text` to stderr and `logged` to the log targets. */
  announce(level: DiagnosticLevel, text: string, levelName: string, logged = text): void {
    this.#writer.write(2, formatDiagnostic(this.#writer.process.pid, level, text));
    this.log(logged, levelName);
  }

  /** `levelName` is a syslog level name, such as `info` or `alert`. */
  log(message: string, levelName: string): void {
    const level = logLevels.indexOf(levelName);
    for (const target of this.#targets)
      if (level <= target.maxLevel) this.#send(target, message, level);
  }

  #send({ to, format, facility }: LogTarget, message: string, level: number): void {
    const { process } = this.#writer;
    if (to === 'nowhere') return;
    if (to === 'journal') {
      syslog(process, 'haproxy', message, level);
      return;
    }
    const who = `${syslogTime(process.wallUs)} haproxy[${process.pid}]: `;
    const prefix = {
      raw: '',
      short: `<${level}>`,
      rfc3164: `<${facility * 8 + level}>${who}`,
    }[format];
    this.#writer.write(to === 'stdout' ? 1 : 2, `${prefix}${message}\n`);
  }
}

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec';

const pad = (value: number, width = 2): string => String(value).padStart(width, '0');

/** For example, `Nov 12 08:00:03`. The day is padded with a space. */
function syslogTime(atUs: number): string {
  const { month, day, hour, minute, second } = calendarTime(atUs);
  const name = MONTHS.slice(month * 3 - 3, month * 3);
  return `${name} ${String(day).padStart(2)} ${pad(hour)}:${pad(minute)}:${pad(second)}`;
}

/** For example, `02/Nov/2026:08:00:03.123`. */
export function logTime(atUs: number): string {
  const { year, month, day, hour, minute, second, microsecond } = calendarTime(atUs);
  const date = `${pad(day)}/${MONTHS.slice(month * 3 - 3, month * 3)}/${year}`;
  const fraction = pad(Math.floor(microsecond / 1_000), 3);
  return `${date}:${pad(hour)}:${pad(minute)}:${pad(second)}.${fraction}`;
}
