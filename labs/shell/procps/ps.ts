import type { Process, Program } from '../../cluster/kernel/index.ts';
import {
  pidOf,
  processName,
  processEnvironmentOf,
  terminalOf,
} from '../../cluster/machine/index.ts';
import { notSimulated } from '../real-options.ts';
import { absentColumns, columnAliases, columns, type Column } from './ps-column.ts';
import { parseSort, type ProcessOrder } from './ps-sort.ts';

const layouts = {
  short: ['pid', 'tty', 'time', 'name'],
  full: ['uid', 'pid', 'ppid', 'c', 'stime', 'tty', 'time', 'cmd'],
  bsd: ['pid', 'tty', 'stat', 'cputime', 'args'],
  user: [
    ...['user', 'pid', 'pcpu', 'pmem', 'vsz', 'rss', 'tty', 'stat', 'start', 'cputime', 'args'],
  ],
} as const;

const USAGE = `
Usage:
 ps [options]

 Try 'ps --help <simple|list|output|threads|misc|all>'
  or 'ps --help <s|l|o|t|m|a>'
 for additional help text.

For more details see ps(1).
`;

interface Request {
  names: readonly string[];
  /** Custom headers from `-o`, as in `pid=NUMBER`. */
  headers: (string | undefined)[];
  selects: (process: Process, reader: Process) => boolean;
  order?: ProcessOrder;
  hasHeader: boolean;
  isWide: boolean;
}

export const ps: Program = function* (process, argv) {
  const request = parse(argv.slice(1));
  if (typeof request === 'string') {
    yield* process.warn(`error: ${request}\n${USAGE}`);
    return 1;
  }
  const shown = [...processEnvironmentOf(process).processes.values()].filter((other) =>
    request.selects(other, process),
  );
  const { order } = request;
  if (order) shown.sort((left, right) => order(left, right, process));
  const table = request.names.map((name) => columns[name]!);
  const titles = table.map(({ header }, at) => request.headers[at] ?? header);
  const rows = shown.map((other) => table.map(({ value }) => value(other, process)));
  const width = request.isWide ? undefined : process.streams[1]?.terminal?.size.columns;
  const isTitled = request.hasHeader && titles.some((title) => title !== '');
  for (const row of isTitled ? [titles, ...rows] : rows) {
    yield* process.print(`${layOut(row, table).slice(0, width)}\n`);
  }
  return shown.length > 0 ? 0 : 1;
};

function layOut(row: readonly string[], table: readonly Column[]): string {
  const cells = row.map((cell, at) => {
    const { isRight, width } = table[at]!;
    if (isRight) return cell.padStart(width);
    return at === row.length - 1 ? cell : cell.padEnd(width);
  });
  return cells.join(' ');
}

const isOnSameTerminal = (process: Process, reader: Process): boolean =>
  terminalOf(process) === terminalOf(reader);

/** Returns ps's error message for an invalid option. */
function parse(words: readonly string[]): Request | string {
  const request: Request = {
    names: layouts.short,
    headers: [],
    selects: isOnSameTerminal,
    hasHeader: true,
    isWide: false,
  };
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const error = word.startsWith('-')
      ? takeUnixOption(word, rest, request)
      : takeBsdOptions(word, request);
    if (error !== undefined) return error;
  }
  return request;
}

function takeUnixOption(word: string, rest: string[], request: Request): string | undefined {
  if (word.startsWith('--')) return takeLongOption(word, rest, request);
  // Like the real ps, treat `-aux` as `aux`.
  if (/^-a?ux/.test(word)) return takeBsdOptions(word.slice(1), request);
  const letters = word.slice(1);
  for (let at = 0; at < letters.length; at++) {
    const letter = letters[at]!;
    if (letter === 'e' || letter === 'A') request.selects = () => true;
    else if (letter === 'f') request.names = layouts.full;
    else if (letter === 'w') request.isWide = true;
    else if (letter === 'p' || letter === 'C' || letter === 'o') {
      const value = letters.slice(at + 1) || rest.shift();
      if (value === undefined) return 'option requires an argument';
      return takeValue(letter, value, request);
    } else if ('acdFGgHhjLlMmNnOPqrSsTtUuVvXxyZ'.includes(letter))
      return notSimulated(`-${letter}`);
    else return 'unsupported SysV option';
  }
  return undefined;
}

/** Real options that aren't modelled, such as the tree view and selecting by user. */
const absentOptions = `cols columns context cumulative deselect forest group Group help info lines
  quick-pid rows sid tty user User version width`.split(/\s+/);

/** Source: procps ps/parser.c `parse_gnu_option` */
function takeLongOption(word: string, rest: string[], request: Request): string | undefined {
  const [, name = '', given] = /^--([^=]*)(?:=(.*))?$/s.exec(word)!;
  if (/^no-?head(?:er|ing)s?$/.test(name)) {
    request.hasHeader = false;
    return undefined;
  }
  if (/^head(?:er|ing)s?$/.test(name)) return undefined;
  if (name === 'sort') return takeSort(given ?? rest.shift(), request);
  if (absentOptions.includes(name)) return `--${name} is not part of this lab`;
  const letter = { pid: 'p', format: 'o', ppid: 'P' }[name] as 'p' | 'o' | 'P' | undefined;
  if (letter === undefined) return 'unknown gnu long option';
  const value = given ?? rest.shift();
  return value === undefined ? 'option requires an argument' : takeValue(letter, value, request);
}

function takeSort(keys: string | undefined, request: Request): string | undefined {
  if (!keys) return 'long sort specification must follow --sort';
  if (request.order) return 'multiple sort options';
  const order = parseSort(keys);
  const absent = keys.split(/[-+, ]/).find((key) => absentColumns.includes(key));
  if (absent !== undefined) return notSimulated(`sorting by ${absent}`);
  if (order === undefined) return 'unknown sort specifier';
  request.order = order;
  return undefined;
}

function takeValue(
  letter: 'p' | 'P' | 'C' | 'o',
  value: string,
  request: Request,
): string | undefined {
  const items = value.split(/[, ]+/);
  if (letter === 'p' || letter === 'P') {
    if (!items.every((item) => /^\d+$/.test(item))) return 'process ID list syntax error';
    request.selects = (other, reader) =>
      items.includes(String(letter === 'p' ? pidOf(other, reader) : other.parentPid));
  } else if (letter === 'C') {
    request.selects = (process) => items.includes(processName(process));
  } else {
    const named = items.map((item) => item.split('=') as [string, string?]);
    const names = named.map(([name]) => columnAliases[name] ?? name);
    const unknown = names.findIndex((name) => columns[name] === undefined);
    if (unknown >= 0) return describeUnknownColumn(named[unknown]![0]);
    // Each `-o` adds to the earlier ones.
    const earlier = request.headers.length > 0 ? request.names : [];
    request.names = [...earlier, ...names];
    request.headers.push(...named.map(([, header]) => header));
  }
  return undefined;
}

function describeUnknownColumn(text: string): string {
  // The real ps also takes a width, as in `pid:10`, and AIX's codes, such as `%p`.
  const name = text.replace(/:\d+$/, '');
  const isReal = name in columns || name in columnAliases || absentColumns.includes(name);
  return isReal || /^%[CGPUacgnprtuxyz]$/.test(text)
    ? notSimulated(`the format "${text}"`)
    : `unknown user-defined format specifier "${text}"`;
}

function takeBsdOptions(word: string, request: Request): string | undefined {
  if (/^\d+$/.test(word)) return takeValue('p', word, request);
  const letters = new Set(word);
  for (const letter of letters) {
    if ('cgHhjkLlMmnOopqrSsTtUVvWXZ'.includes(letter)) return notSimulated(`option ${letter}`);
    if (!'auxwfe'.includes(letter)) return 'unsupported option (BSD syntax)';
  }
  if (letters.has('u')) request.names = layouts.user;
  else if (request.names === layouts.short) request.names = layouts.bsd;
  if (letters.has('a') && letters.has('x')) request.selects = () => true;
  else if (letters.has('x')) request.selects = () => true;
  else if (letters.has('a')) request.selects = (process) => terminalOf(process) !== undefined;
  if (letters.has('w')) request.isWide = true;
  return undefined;
}
