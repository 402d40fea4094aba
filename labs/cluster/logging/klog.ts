import { calendarTime, Channel, type Process, type Task } from '../kernel/index.ts';

/** A structured log value. Strings are quoted unless wrapped in `{ raw }`. */
export type KlogValue = string | number | boolean | { readonly raw: string };

export type KlogFields = Readonly<Record<string, KlogValue>>;

/** The number of lines buffered while stderr is blocked. Further lines are dropped. */
const PENDING_LINES_MAX = 10_000;

/**
 * The logger of the Kubernetes components. It writes to stderr without blocking the caller:
 *
 *   I1102 08:00:01.034567     412 kubelet.go:2345] "Starting kubelet main sync loop"
 *
 * Source: k8s.io/klog/v2, the text format of `InfoS` and `ErrorS`
 */
export class Klog {
  readonly #process: Process;
  readonly #lines = new Channel<string>(PENDING_LINES_MAX);

  constructor(process: Process) {
    this.#process = process;
    process.go(this.#write());
  }

  /** `caller` is the `file.go:line` that the real program logs. */
  info(caller: string, message: string, fields: KlogFields = {}): void {
    this.#line('I', caller, JSON.stringify(message) + formatFields(fields));
  }

  warn(caller: string, message: string, fields: KlogFields = {}): void {
    this.#line('W', caller, JSON.stringify(message) + formatFields(fields));
  }

  error(caller: string, message: string, err: string | undefined, fields: KlogFields = {}): void {
    const all = { err: err === undefined ? { raw: '<nil>' } : err, ...fields };
    this.#line('E', caller, JSON.stringify(message) + formatFields(all));
  }

  /** Logs an unstructured line, without quotes or fields. */
  plain(severity: 'I' | 'W' | 'E' | 'F', caller: string, text: string): void {
    this.#line(severity, caller, text);
  }

  /** Writes a complete line from a library with its own log format. */
  verbatim(line: string): void {
    this.#lines.offer(line);
  }

  /** Closes the log and waits until all buffered lines are written. Call it before exiting. */
  *flush(): Task<void> {
    this.#lines.close();
    for (;;) {
      const line = this.#lines.poll();
      if (line === undefined) return;
      yield* this.#process.warn(line);
    }
  }

  #line(severity: string, caller: string, text: string): void {
    this.#lines.offer(formatKlogLine(this.#process, severity, caller, text));
  }

  *#write(): Task<void> {
    for (;;) {
      const line = yield* this.#lines.take();
      if (line === undefined) return;
      yield* this.#process.warn(line);
    }
  }
}

/** Formats one line, including its newline. `severity` is I, W, E or F. */
export function formatKlogLine(
  { wallUs, pid }: Process,
  severity: string,
  caller: string,
  text: string,
): string {
  const at = calendarTime(wallUs);
  const pad = (value: number, width = 2): string => String(value).padStart(width, '0');
  const time = `${pad(at.hour)}:${pad(at.minute)}:${pad(at.second)}.${pad(at.microsecond, 6)}`;
  const head = `${severity}${pad(at.month)}${pad(at.day)} ${time} ${String(pid).padStart(7)}`;
  return `${head} ${caller}] ${text}\n`;
}

function formatFields(fields: KlogFields): string {
  return Object.entries(fields)
    .map(([key, value]) => ` ${key}=${formatValue(value)}`)
    .join('');
}

function formatValue(value: KlogValue): string {
  if (typeof value === 'string') return JSON.stringify(value);
  return typeof value === 'object' ? value.raw : String(value);
}
