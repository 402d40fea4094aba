import { chargeBufferedInput } from '../buffered-input.ts';
import { sortPaced } from '../merge-sort.ts';
import { COST, limitCount, pace, type Task } from '../../cluster/kernel/index.ts';
import { eachInput, readAll, splitLines } from './input.ts';
import { makeTool, type Tool } from './tool.ts';

/** A `-k` option: the part of the line to sort by, and how to compare it. */
interface SortKey {
  readonly from: { readonly field: number; readonly char: number };
  readonly to: { readonly field: number; readonly char: number } | undefined;
  readonly flags: string;
}

export const sort = makeTool(
  {
    usage: '[OPTION]... [FILE]...',
    trouble: 2,
    options: {
      'numeric-sort': 'n',
      'human-numeric-sort': 'h',
      'version-sort': 'V',
      'ignore-case': 'f',
      'ignore-leading-blanks': 'b',
      reverse: 'r',
      unique: 'u',
      stable: 's',
      key: 'k:',
      'field-separator': 't:',
      output: 'o:',
      check: 'c',
    },
  },
  function* (tool) {
    const separator = tool.value('field-separator');
    if (separator !== undefined && separator.length !== 1) {
      yield* tool.printError(`multi-character tab ‘${separator}’`);
      return 2;
    }
    const keys: SortKey[] = [];
    for (const text of tool.values('key')) {
      const key = parseKey(text);
      if (key === undefined) {
        const problem = `invalid number at field start: invalid count at start of ‘${text}’`;
        yield* tool.printError(problem);
        return 2;
      }
      keys.push(key);
    }
    const lines = yield* readLines(tool);
    if (lines === undefined) return 2;
    const compare = comparer(tool, keys, separator);
    const cost = comparisonCost(tool, lines, keys.length);
    if (tool.has('check')) return yield* check(tool, lines, compare, cost);
    // Ties are broken by byte order, except with -s and -u.
    const tieOrder = tool.has('stable', 'unique') ? 0 : tool.has('reverse') ? -1 : 1;
    const sorted = yield* sortPaced(
      lines,
      (one, other) => compare(one, other) || tieOrder * compareText(one, other),
      cost,
    );
    const isUnique = tool.has('unique');
    const kept: string[] = [];
    for (const line of sorted) {
      yield* pace(cost);
      if (!isUnique || kept.length === 0 || compare(kept.at(-1)!, line) !== 0) kept.push(line);
    }
    const text = kept.length === 0 ? '' : `${kept.join('\n')}\n`;
    const output = tool.value('output');
    if (output === undefined) yield* tool.process.print(text);
    else tool.files.write(tool.resolve(output), text);
    return 0;
  },
);

/**
 * Estimates the CPU cost of one comparison in work units. Sort keys and version numbers add to it,
 * because they are extracted from both lines every time.
 */
function comparisonCost(tool: Tool, lines: readonly string[], keys: number): number {
  const meanLength = lines.reduce((sum, line) => sum + line.length, 0) / (lines.length || 1);
  const splits = keys + (tool.has('version-sort') ? 1 : 0);
  return 0.25 + meanLength * COST.copy + splits * (0.5 + meanLength * COST.scan);
}

function* readLines(tool: Tool): Task<string[] | undefined> {
  const lines: string[] = [];
  for (const name of tool.operands) {
    if (name === '-' || !tool.files.isDirectory(tool.resolve(name))) continue;
    yield* tool.printError(`read failed: ${name}: Is a directory`);
    return undefined;
  }
  let length = 0;
  const failed = yield* eachInput(
    tool,
    tool.operands,
    function* ({ stream }) {
      const text = yield* readAll(stream, tool.process);
      length += text.length;
      yield* chargeBufferedInput(tool.process, length);
      for (const line of splitLines(text)) limitCount(lines.push(line), 'lines');
    },
    (name, error) => `cannot read: ${name}: ${error}`,
  );
  return failed ? undefined : lines;
}

function* check(
  tool: Tool,
  lines: readonly string[],
  compare: (one: string, other: string) => number,
  cost: number,
): Task<number> {
  for (const [index, line] of lines.entries()) {
    yield* pace(cost);
    if (index === 0 || compare(lines[index - 1]!, line) <= 0) continue;
    return yield* tool.printError(`${tool.operands[0] ?? '-'}:${index + 1}: disorder: ${line}`);
  }
  return 0;
}

function parseKey(text: string): SortKey | undefined {
  const match = /^(\d+)(?:\.(\d+))?([bdfhnrV]*)(?:,(\d+)(?:\.(\d+))?([bdfhnrV]*))?$/.exec(text);
  if (match === null) return undefined;
  const [, field, char, flags = '', endField, endChar, endFlags = ''] = match;
  return {
    from: { field: Number(field), char: Number(char ?? '1') },
    to:
      endField === undefined
        ? undefined
        : { field: Number(endField), char: Number(endChar ?? '0') },
    flags: flags + endFlags,
  };
}

function comparer(
  tool: Tool,
  keys: readonly SortKey[],
  separator: string | undefined,
): (one: string, other: string) => number {
  const names = {
    'numeric-sort': 'n',
    'human-numeric-sort': 'h',
    'version-sort': 'V',
    'ignore-case': 'f',
    'ignore-leading-blanks': 'b',
    reverse: 'r',
  };
  let global = '';
  for (const [name, flag] of Object.entries(names)) if (tool.has(name)) global += flag;
  if (keys.length === 0) return (one, other) => compareBy(global, one, other);
  return (one, other) => {
    for (const key of keys) {
      const flags = key.flags === '' ? global : key.flags;
      const parts = [one, other].map((line) => keyOf(line, key, separator));
      const order = compareBy(flags, parts[0]!, parts[1]!);
      if (order !== 0) return order;
    }
    return 0;
  };
}

/** Without `-t`, a field includes its leading whitespace. */
function keyOf(line: string, { from, to }: SortKey, separator: string | undefined): string {
  const fields =
    separator === undefined ? (line.match(/\s*\S+|\s+$/g) ?? []) : line.split(separator);
  const gap = separator === undefined ? 0 : 1;
  const startOf = (field: number): number =>
    fields.slice(0, field).reduce((sum, text) => sum + text.length + gap, 0);
  const start = startOf(from.field - 1) + from.char - 1;
  if (to === undefined) return line.slice(start);
  const end = to.char === 0 ? startOf(to.field) - gap : startOf(to.field - 1) + to.char;
  return line.slice(start, Math.max(start, end));
}

function compareBy(flags: string, one: string, other: string): number {
  const sign = flags.includes('r') ? -1 : 1;
  if (flags.includes('n') || flags.includes('h'))
    return sign * (numberOf(one, flags) - numberOf(other, flags));
  const trim = (text: string): string => (flags.includes('b') ? text.trimStart() : text);
  const fold = (text: string): string =>
    flags.includes('f') ? trim(text).toUpperCase() : trim(text);
  if (flags.includes('V')) return sign * compareVersions(fold(one), fold(other));
  return sign * compareText(fold(one), fold(other));
}

function compareText(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}

const unitSizes: Readonly<Record<string, number>> = {
  '': 1,
  K: 1_024,
  M: 1_048_576,
  G: 1_073_741_824,
  T: 1_099_511_627_776,
};

function numberOf(text: string, flags: string): number {
  const match = /^\s*(-?\d*\.?\d*)([KMGT]?)/.exec(text)!;
  const value = Number(match[1]) || 0;
  return flags.includes('h') ? value * unitSizes[match[2]!]! : value;
}

function compareVersions(one: string, other: string): number {
  const split = (text: string): string[] => text.split(/(\d+)/);
  const [left, right] = [split(one), split(other)];
  for (let at = 0; at < Math.min(left.length, right.length); at++) {
    const [a, b] = [left[at]!, right[at]!];
    const order = at % 2 === 1 ? Number(a) - Number(b) : compareText(a, b);
    if (order !== 0) return order;
  }
  return left.length - right.length;
}
