import { joinLimited } from '../../cluster/kernel/index.ts';
import { compileRegex, type Match, type Regex } from '../regex/index.ts';
import { asText, oneAllocated, each, failed, iterate, one, type FilterOutcome } from './outcome.ts';
import type { Argument, JqFunction } from './outcome.ts';
import { describe, type Json } from './value.ts';

/** Calls `work` if the input is a string, and otherwise fails with the given message. */
function onText(
  input: Json,
  errorMessage: string,
  work: (text: string) => FilterOutcome,
): FilterOutcome {
  return typeof input === 'string' ? work(input) : failed(`${describe(input)} ${errorMessage}`);
}

const UNMATCHED = 'cannot be matched, as it is not a string';

function withPattern(
  input: Json,
  pattern: Json,
  flags: string,
  use: (regex: Regex) => FilterOutcome,
): FilterOutcome {
  return onText(input, UNMATCHED, () => {
    if (typeof pattern !== 'string') return failed(`${describe(pattern)} ${UNMATCHED}`);
    const regex = compileRegex(pattern, 'perl', flags.replace(/[^ims]/g, ''));
    return 'error' in regex ? failed(`${pattern} (at offset 0) is not a valid regex`) : use(regex);
  });
}

/** True if a filter mentions a function that takes a regular expression. */
export function mayUseRegex(filter: string): boolean {
  return /\b(?:test|g?sub)\b/.test(filter);
}

function test(input: Json, pattern: Argument, flags = ''): FilterOutcome {
  return each(pattern(input), (value) =>
    withPattern(input, value, flags, (regex) => one(regex.test(input as string))),
  );
}

/** Implements `sub` and `gsub`. The filter `by` receives each match's named groups. */
function replace(input: Json, pattern: Argument, by: Argument, flags: string): FilterOutcome {
  return each(pattern(input), (value) =>
    withPattern(input, value, flags, (regex) => {
      let error: Json | undefined;
      const replacer = (match: Match): string => {
        const made = by(regex.namedGroups(match));
        error ??= made.error;
        return asText(made.values[0] ?? '');
      };
      const text = regex.replace(input as string, replacer, flags.includes('g') ? Infinity : 1);
      return error === undefined ? one(text) : failed(error);
    }),
  );
}

function join(input: Json, separator: Json): FilterOutcome {
  if (!Array.isArray(input)) return iterate(input);
  const wrong = input.find((item) => typeof item === 'object' && item !== null);
  if (wrong !== undefined) {
    const before = describe(asText(separator));
    return failed(`${before} and ${describe(wrong)} cannot be added`);
  }
  return oneAllocated(
    joinLimited(
      input.map((item) => (item === null ? '' : asText(item))),
      asText(separator),
    ),
  );
}

function toNumber(input: Json): FilterOutcome {
  if (typeof input === 'number') return one(input);
  if (typeof input !== 'string') return failed(`${describe(input)} cannot be parsed as a number`);
  const value = Number(input);
  if (input.trim() !== '' && Number.isFinite(value)) return one(value);
  const where = `at EOF at line 1, column ${input.length} (while parsing '${input}')`;
  return failed(`Invalid numeric literal ${where}`);
}

function fromJson(input: Json): FilterOutcome {
  return onText(input, 'only strings can be parsed', (text) => {
    try {
      return one(JSON.parse(text) as Json);
    } catch {
      const where = `at EOF at line 1, column ${text.length} (while parsing '${text}')`;
      return failed(`Invalid literal ${where}`);
    }
  });
}

const trim =
  (cut: (text: string, part: string) => string): JqFunction =>
  (input, part) =>
    each(part!(input), (value) => {
      return typeof input === 'string' && typeof value === 'string'
        ? one(cut(input, value))
        : one(input);
    });

export const textFunctions: Readonly<Record<string, JqFunction>> = {
  'ascii_downcase/0': (input) =>
    onText(input, 'ascii_downcase input must be a string', (text) => one(text.toLowerCase())),
  'ascii_upcase/0': (input) =>
    onText(input, 'ascii_upcase input must be a string', (text) => one(text.toUpperCase())),
  'endswith/1': (input, part) =>
    each(part!(input), (value) =>
      typeof input === 'string' && typeof value === 'string'
        ? one(input.endsWith(value))
        : failed('endswith() requires string inputs'),
    ),
  'fromjson/0': fromJson,
  'gsub/2': (input, pattern, by) => replace(input, pattern!, by!, 'g'),
  'join/1': (input, separator) => each(separator!(input), (value) => join(input, value)),
  'ltrimstr/1': trim((text, part) => (text.startsWith(part) ? text.slice(part.length) : text)),
  'rtrimstr/1': trim((text, part) => (text.endsWith(part) ? text.slice(0, -part.length) : text)),
  'split/1': (input, separator) =>
    each(separator!(input), (value) =>
      typeof input === 'string' && typeof value === 'string'
        ? oneAllocated(input === '' ? [] : input.split(value))
        : failed('split input and separator must be strings'),
    ),
  'startswith/1': (input, part) =>
    each(part!(input), (value) =>
      typeof input === 'string' && typeof value === 'string'
        ? one(input.startsWith(value))
        : failed('startswith() requires string inputs'),
    ),
  'sub/2': (input, pattern, by) => replace(input, pattern!, by!, ''),
  'test/1': (input, pattern) => test(input, pattern!),
  'test/2': (input, pattern, flags) =>
    each(flags!(input), (value) => test(input, pattern!, value === null ? '' : asText(value))),
  'tonumber/0': toNumber,
};
