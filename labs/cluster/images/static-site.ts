import { calendarTime, type Process } from '../kernel/index.ts';
import { resolvePath, processEnvironmentOf } from '../machine/index.ts';

const months = [
  ...['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun'],
  ...['Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'],
];

export interface Page {
  readonly text: string;
  readonly type: string;
  readonly modifiedAtUs: number;
}

/** Resolves a request path to a file under the document root. */
export function findPage(process: Process, root: string, path: string): Page | undefined {
  const file = fileOf(root, path);
  const { files } = processEnvironmentOf(process);
  const text = files.read(file);
  if (text === undefined) return undefined;
  const type = file.endsWith('.html') ? 'text/html' : 'text/plain';
  return { text, type, modifiedAtUs: files.stat(file)!.modifiedAtUs };
}

/** A path that ends in a slash maps to that directory's index.html. */
export function fileOf(root: string, path: string): string {
  const plain = path.replace(/[?#].*/s, '');
  return resolvePath(
    '/',
    `${root}${resolvePath('/', plain)}${plain.endsWith('/') ? '/index.html' : ''}`,
  );
}

/** An access log timestamp, such as `02/Nov/2026:08:00:01 +0000`. */
export function logTime(atUs: number): string {
  const { day, month, year } = calendarTime(atUs);
  return `${padTwoDigits(day)}/${months[month - 1]}/${year}:${clockTimeText(atUs)} +0000`;
}

/** Formats the time of day as `08:00:01`. */
export function clockTimeText(atUs: number): string {
  const { hour, minute, second } = calendarTime(atUs);
  return [hour, minute, second].map(padTwoDigits).join(':');
}

export function padTwoDigits(value: number): string {
  return String(value).padStart(2, '0');
}

/** The three-letter name of a month, where January is 1. */
export function monthName(month: number): string {
  return months[month - 1]!;
}
