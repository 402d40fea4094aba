import { calendarTime, EPOCH_SECONDS, formatRfc3339, SECOND } from '../../cluster/kernel/index.ts';
import type { JournalEntry, Machine } from '../../cluster/machine/index.ts';

/** An output format for `journalctl -o NAME`. */
export type EntryFormat = (entry: JournalEntry, machine: Machine) => string;

const months = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

const pad = (value: number, width = 2): string => String(value).padStart(width, '0');

/** Example: `Nov 02 08:00:01` */
function shortTime(wallUs: number): string {
  const at = calendarTime(wallUs);
  const time = `${pad(at.hour)}:${pad(at.minute)}:${pad(at.second)}`;
  return `${months[at.month - 1]} ${pad(at.day)} ${time}`;
}

/** Prefixes a message's first line, and indents the remaining lines to match. */
function withPrefix(prefix: string, message: string): string {
  return prefix + message.replaceAll('\n', `\n${' '.repeat(prefix.length)}`);
}

/** The default format: `Nov 02 08:00:01 etcd-1 etcd[412]: message`. */
export function formatShort(entry: JournalEntry, host: string, time?: string): string {
  const { identifier, pid, message } = entry;
  return withPrefix(`${time ?? shortTime(entry.wallUs)} ${host} ${identifier}[${pid}]: `, message);
}

function preciseTime(wallUs: number): string {
  return `${shortTime(wallUs)}.${pad(calendarTime(wallUs).microsecond, 6)}`;
}

function formatJson(entry: JournalEntry, machine: Machine): string {
  const { wallUs, boot, identifier, message, pid, unit } = entry;
  const fields: Record<string, string> = {
    __REALTIME_TIMESTAMP: String(EPOCH_SECONDS * SECOND + wallUs),
    _BOOT_ID: machine.journal.bootId(boot),
    _HOSTNAME: machine.name,
    SYSLOG_IDENTIFIER: identifier,
    _PID: String(pid),
    MESSAGE: message,
  };
  if (unit !== undefined) fields[pid === 1 ? 'UNIT' : '_SYSTEMD_UNIT'] = unit;
  return JSON.stringify(fields);
}

/** Real output formats that aren't modelled. */
export const unsupportedFormats: ReadonlySet<string> = new Set([
  ...['short-iso-precise', 'short-monotonic', 'short-delta', 'verbose', 'export', 'json-pretty'],
  ...['json-sse', 'json-seq', 'with-unit'],
]);

/** The supported formats, by their `-o` name. */
export const entryFormats: Readonly<Record<string, EntryFormat>> = {
  short: (entry, { name }) => formatShort(entry, name),
  'short-full': (entry, { name }) => {
    const { weekday } = calendarTime(entry.wallUs);
    const day = 'Sun Mon Tue Wed Thu Fri Sat'.split(' ')[weekday];
    const [date, time] = formatRfc3339(entry.wallUs).slice(0, -1).split('T');
    return formatShort(entry, name, `${day} ${date} ${time} UTC`);
  },
  'short-iso': (entry, { name }) =>
    formatShort(entry, name, `${formatRfc3339(entry.wallUs).slice(0, -1)}+0000`),
  'short-precise': (entry, { name }) => formatShort(entry, name, preciseTime(entry.wallUs)),
  'short-unix': (entry, { name }) => {
    const seconds = EPOCH_SECONDS + Math.floor(entry.wallUs / SECOND);
    return formatShort(entry, name, `${seconds}.${pad(calendarTime(entry.wallUs).microsecond, 6)}`);
  },
  cat: ({ message }) => message,
  json: formatJson,
};
