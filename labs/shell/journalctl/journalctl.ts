/**
 * journalctl: reads a host's journal.
 *
 * It prints entries oldest first, with a separator between boots. It can filter by unit, boot and
 * time, and follow new entries. There is no pager, so `-e` prints the last 1,000 lines and exits.
 *
 * Not modelled: fields, cursors, the explanations of `-x`, and other hosts' journals.
 *
 * Source: systemd 252, journalctl(1)
 */
import { wait, type Process, type Program, type Task } from '../../cluster/kernel/index.ts';
import {
  machineOf,
  unitName,
  type JournalEntry,
  type Machine,
} from '../../cluster/machine/index.ts';
import { matchesPattern } from '../bash/pattern-match.ts';
import {
  hasOption,
  lastOption,
  parseOptions,
  type OptionTable,
  type ParsedOptions,
} from '../getopt.ts';
import { compileRegex, loadRegexEngine } from '../regex/index.ts';
import { notSimulated, warnIgnored } from '../real-options.ts';
import { unsupportedFormats, entryFormats, type EntryFormat } from './format.ts';
import { parsePriorities } from './priority.ts';
import { parseTimeArgument } from './time.ts';

const options = {
  unit: 'u:',
  follow: 'f',
  lines: 'n::',
  'no-tail': '',
  reverse: 'r',
  boot: 'b::',
  output: 'o:',
  since: 'S:',
  until: 'U:',
  identifier: 't:',
  priority: 'p:',
  grep: 'g:',
  'pager-end': 'e',
  catalog: 'x',
  'no-pager': '',
  'no-hostname': '',
  quiet: 'q',
  all: 'a',
  full: 'l',
  utc: '',
  'list-boots': '',
  dmesg: 'k',
  system: '',
};

/** Real options that aren't modelled. */
const absent: OptionTable = {
  facility: ':',
  cursor: 'c:',
  'after-cursor': ':',
  'show-cursor': '',
  field: 'F:',
  fields: 'N',
  'output-fields': ':',
  'disk-usage': '',
  'vacuum-size': ':',
  'vacuum-time': ':',
  header: '',
  verify: '',
  rotate: '',
  user: '',
  directory: 'D:',
};

interface Query {
  readonly machine: Machine;
  readonly format: EntryFormat;
  readonly matches: (entry: JournalEntry) => boolean;
  /** Infinity if there is no limit. */
  readonly lines: number;
  readonly isReverse: boolean;
  readonly isQuiet: boolean;
}

export const journalctl: Program = function* (process, argv) {
  const parsed = parseOptions(
    joinOptionalValues(argv.slice(1)),
    { ...options, ...absent },
    { program: 'journalctl' },
  );
  if ('error' in parsed) {
    yield* process.warn(`journalctl: ${parsed.error}\n`);
    return 1;
  }
  yield* warnIgnored(process, 'journalctl', parsed, options);
  const missing = Object.keys(absent).find((name) => hasOption(parsed, name));
  if (missing !== undefined) {
    yield* process.warn(`journalctl: "--${missing}" is not modelled in this lab\n`);
    return 1;
  }
  if (hasOption(parsed, 'dmesg')) {
    // An empty log would suggest that nothing was OOM-killed.
    yield* process.warn(`journalctl: ${notSimulated('the kernel log')}, so it has no OOM kills\n`);
  }
  const machine = machineOf(process);
  if (hasOption(parsed, 'list-boots')) return yield* listBoots(process, machine);
  if (hasOption(parsed, 'grep')) yield* loadRegexEngine();
  const query = makeQuery(machine, parsed);
  if (typeof query === 'string') {
    yield* process.warn(`${query}\n`);
    return 1;
  }
  return hasOption(parsed, 'follow')
    ? yield* follow(process, query)
    : yield* printOnce(process, query);
};

/** Joins `-n 5` and `-b -1` into one argument each, since getopt needs that for optional values. */
function joinOptionalValues(args: readonly string[]): string[] {
  const joined: string[] = [];
  for (const arg of args) {
    const before = joined.at(-1) ?? '';
    const isValue =
      (/^-[a-zA-Z]*n$/.test(before) && /^(\d+|all)$/.test(arg)) ||
      (/^-[a-zA-Z]*b$/.test(before) && /^[-+]?\d+$/.test(arg));
    if (isValue) joined[joined.length - 1] = before + arg;
    else if (before === '--lines' && /^(\d+|all)$/.test(arg)) {
      joined[joined.length - 1] = `${before}=${arg}`;
    } else joined.push(arg);
  }
  return joined;
}

/** Returns journalctl's error message if an option is invalid. */
function makeQuery(machine: Machine, parsed: ParsedOptions): Query | string {
  const { bootCount, kernel } = machine;
  const output = lastOption(parsed, 'output') ?? 'short';
  const format = entryFormats[output];
  if (unsupportedFormats.has(output))
    return `journalctl: "-o ${output}" is not modelled in this lab`;
  if (format === undefined) return `Unknown output format '${output}'.`;
  const boot = bootOf(lastOption(parsed, 'boot'), bootCount);
  if (boot === 'invalid') return `Failed to parse boot offset '${lastOption(parsed, 'boot')}'`;
  if (boot === 'none') {
    const which = `Data from the specified boot (${lastOption(parsed, 'boot')})`;
    return `${which} is not available: No such boot ID in journal`;
  }
  const range: Record<'since' | 'until', number> = { since: -Infinity, until: Infinity };
  for (const end of ['since', 'until'] as const) {
    const text = lastOption(parsed, end);
    if (text === undefined) continue;
    const atUs = parseTimeArgument(text, kernel.wallUs);
    if (atUs === undefined) return `Failed to parse timestamp: ${text}`;
    range[end] = atUs;
  }
  const lines = linesOf(parsed);
  if (lines === undefined) return `Failed to parse lines '${lastOption(parsed, 'lines')}'`;
  const matchesNames = matcherOf(parsed);
  if (matchesNames === undefined) return `Bad pattern "${lastOption(parsed, 'grep')}"`;
  const priority = lastOption(parsed, 'priority');
  const matchesPriority = priority === undefined ? undefined : parsePriorities(priority);
  if (typeof matchesPriority === 'string') return matchesPriority;
  return {
    machine,
    format,
    lines,
    isReverse: hasOption(parsed, 'reverse'),
    isQuiet: hasOption(parsed, 'quiet'),
    matches: (entry) =>
      (boot === undefined || entry.boot === boot) &&
      entry.wallUs >= range.since &&
      entry.wallUs <= range.until &&
      matchesNames(entry) &&
      (matchesPriority?.(entry) ?? true),
  };
}

/** Resolves a `-b` offset: 0 is the current boot, -1 the previous one, and 1 the first. */
function bootOf(
  text: string | undefined,
  present: number,
): number | undefined | 'invalid' | 'none' {
  if (text === undefined) return undefined;
  const offset = Number(text === '' ? 0 : text);
  if (!Number.isInteger(offset)) return 'invalid';
  const boot = offset > 0 ? offset : present + offset;
  return boot >= 1 && boot <= present ? boot : 'none';
}

/** Returns undefined if the value of `-n` is invalid. */
function linesOf(parsed: ParsedOptions): number | undefined {
  const text = lastOption(parsed, 'lines');
  if (text === 'all' || (text === undefined && hasOption(parsed, 'no-tail'))) return Infinity;
  if (text !== undefined && text !== '') return /^\d+$/.test(text) ? Number(text) : undefined;
  if (text === '' || hasOption(parsed, 'follow')) return 10;
  return hasOption(parsed, 'pager-end') ? 1_000 : Infinity;
}

/** Returns undefined if the `-g` pattern is invalid. */
function matcherOf(parsed: ParsedOptions): ((entry: JournalEntry) => boolean) | undefined {
  const valuesOf = (name: string): string[] =>
    parsed.options.filter(([other]) => other === name).map(([, value]) => value);
  // A pattern gets no `.service` suffix.
  const units = valuesOf('unit').map((name) => (/[*?[]/.test(name) ? name : unitName(name)));
  // A journal has few units and many entries, so each unit is matched only once.
  const matches = new Map<string, boolean>();
  const isWanted = (unit: string): boolean => {
    const found = matches.get(unit) ?? units.some((name) => matchesPattern(unit, name));
    matches.set(unit, found);
    return found;
  };
  const identifiers = valuesOf('identifier');
  const pattern = lastOption(parsed, 'grep');
  // As in systemd, an all-lowercase pattern ignores case.
  const flags = pattern === pattern?.toLowerCase() ? 'i' : '';
  const grep = pattern === undefined ? undefined : compileRegex(pattern, 'lenient', flags);
  if (grep && 'error' in grep) return undefined;
  const isOfKernel = hasOption(parsed, 'dmesg');
  return ({ identifier, message, unit }) =>
    (units.length === 0 || (unit !== undefined && isWanted(unit))) &&
    // Kernel messages aren't modelled, so `-k` matches nothing.
    !isOfKernel &&
    (identifiers.length === 0 || identifiers.includes(identifier)) &&
    (grep?.test(message) ?? true);
}

function* printOnce(process: Process, query: Query): Task<number> {
  const { format, isReverse, lines, machine } = query;
  let entries = machine.journal.since().filter(query.matches);
  if (lines < entries.length) entries = lines === 0 ? [] : entries.slice(-lines);
  if (isReverse) entries = entries.toReversed();
  if (entries.length === 0 && !query.isQuiet) yield* process.print('-- No entries --\n');
  let boot: number | undefined;
  for (const entry of entries) {
    if (boot !== undefined && boot !== entry.boot && !query.isQuiet) {
      yield* process.print(`-- Boot ${machine.journal.bootId(entry.boot)} --\n`);
    }
    boot = entry.boot;
    yield* process.print(`${format(entry, machine)}\n`);
  }
  return 0;
}

/** Prints the latest entries, then each new one until interrupted. */
function* follow(process: Process, query: Query): Task<number> {
  const { format, lines, machine } = query;
  const { journal } = machine;
  let next = journal.end;
  const earlier = journal.since().filter(query.matches);
  for (const entry of lines === 0 ? [] : earlier.slice(-lines)) {
    yield* process.print(`${format(entry, machine)}\n`);
  }
  for (;;) {
    const entries = journal.since(next);
    next = journal.end;
    for (const entry of entries.filter(query.matches)) {
      yield* process.print(`${format(entry, machine)}\n`);
    }
    if (journal.end === next) yield* wait(journal.changed);
  }
}

/** Source: systemd 252, src/journal/journalctl.c: `list_boots` */
function* listBoots(process: Process, machine: Machine): Task<number> {
  const entries = machine.journal.since();
  const boots = [...new Set(entries.map(({ boot }) => boot))];
  const full = entryFormats['short-full']!;
  const timeOf = (entry: JournalEntry): string => full(entry, machine).slice(0, 27);
  yield* process.print(
    `IDX BOOT ID                          FIRST ENTRY                 LAST ENTRY\n`,
  );
  for (const boot of boots) {
    const own = entries.filter((entry) => entry.boot === boot);
    const index = String(boot - machine.bootCount).padStart(3);
    const times = `${timeOf(own[0]!)} ${timeOf(own.at(-1)!)}`;
    yield* process.print(`${index} ${machine.journal.bootId(boot)} ${times}\n`);
  }
  return 0;
}
