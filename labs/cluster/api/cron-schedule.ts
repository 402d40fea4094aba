import { daysSince1970 } from './timestamp.ts';

/**
 * A parsed cron schedule. `next` returns the first scheduled time after the given one, or undefined
 * if there is none within five years. Times are Unix seconds, and only UTC is supported.
 *
 * Source: github.com/robfig/cron v3: parser.go, spec.go
 */
export interface CronSchedule {
  next(after: number): number | undefined;
}

interface Field {
  readonly min: number;
  readonly max: number;
  readonly names?: readonly string[];
}

const fields: readonly Field[] = [
  { min: 0, max: 59 },
  { min: 0, max: 23 },
  { min: 1, max: 31 },
  {
    min: 1,
    max: 12,
    names: ['', 'jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'],
  },
  { min: 0, max: 6, names: ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'] },
];

const descriptors: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

/**
 * Parses `minute hour day month weekday`, `@hourly` or `@every 90s`. Returns an error message if
 * the schedule is invalid.
 */
export function parseSchedule(text: string): CronSchedule | string {
  if (text.startsWith('@every ')) return parseInterval(text);
  const spec = text.startsWith('@') ? descriptors[text] : text;
  if (spec === undefined) return `unrecognized descriptor: ${text}`;
  const words = spec.split(/\s+/).filter((word) => word !== '');
  if (words.length !== fields.length) {
    return `expected exactly 5 fields, found ${words.length}: [${words.join(' ')}]`;
  }
  const sets: ReadonlySet<number>[] = [];
  for (const [at, word] of words.entries()) {
    const set = parseField(word, fields[at]!);
    if (typeof set === 'string') return set;
    sets.push(set);
  }
  const [minutes, hours, days, months, weekdays] = sets as [Set<number>, ...Set<number>[]];
  // If both day of month and day of week are restricted, cron needs only one of them to match.
  const isAny = isStar(words[2]!) || isStar(words[4]!);
  return {
    next: (after) =>
      findNext(after, hours!, minutes, ({ day, month, weekday }) => {
        const [isDay, isWeekday] = [days!.has(day), weekdays!.has(weekday)];
        return months!.has(month) && (isAny ? isDay && isWeekday : isDay || isWeekday);
      }),
  };
}

function isStar(word: string): boolean {
  return word.split(',').some((part) => /^[*?](\/1)?$/.test(part));
}

function parseInterval(text: string): CronSchedule | string {
  const words = text.slice('@every '.length);
  const parts = [...words.matchAll(/(\d+(?:\.\d+)?)(h|m|s)/g)];
  if (words === '' || parts.map(([part]) => part).join('') !== words) {
    return `failed to parse duration ${text}: time: invalid duration ${JSON.stringify(words)}`;
  }
  const units = { h: 3_600, m: 60, s: 1 };
  const sum = parts.reduce((all, [, count, unit]) => {
    return all + Number(count) * units[unit as keyof typeof units];
  }, 0);
  const seconds = Math.max(1, Math.floor(sum));
  return { next: (after) => Math.floor(after) + seconds };
}

/** Expands a field such as `1,2`, `10-20/5`, `mon-fri` or `*`, or returns an error message. */
function parseField(word: string, field: Field): ReadonlySet<number> | string {
  const all = new Set<number>();
  for (const part of word.split(',').filter((one) => one !== '')) {
    const fault = addRange(part, field, all);
    if (fault !== undefined) return fault;
  }
  return all;
}

function addRange(part: string, field: Field, all: Set<number>): string | undefined {
  const { max, min } = field;
  const [range = '', by, ...rest] = part.split('/');
  const [low = '', high, ...more] = range.split('-');
  const isOpen = low === '*' || low === '?';
  if (more.length > 0 && !isOpen) return `too many hyphens: ${part}`;
  const start = isOpen ? min : parseNumber(low, field);
  if (typeof start === 'string') return start;
  const last = isOpen ? max : high === undefined ? start : parseNumber(high, field);
  if (typeof last === 'string') return last;
  if (rest.length > 0) return `too many slashes: ${part}`;
  const step = by === undefined ? 1 : parseNumber(by, { min, max });
  if (typeof step === 'string') return step;
  const end = by !== undefined && high === undefined ? max : last;
  if (start < min) return `beginning of range (${start}) below minimum (${min}): ${part}`;
  if (end > max) return `end of range (${end}) above maximum (${max}): ${part}`;
  if (start > end) return `beginning of range (${start}) beyond end of range (${end}): ${part}`;
  if (step === 0) return `step of range should be a positive number: ${part}`;
  for (let value = start; value <= end; value += step) all.add(value);
  return undefined;
}

function parseNumber(word: string, { names = [] }: Field): number | string {
  const named = word === '' ? -1 : names.indexOf(word.toLowerCase());
  if (named >= 0) return named;
  if (/^\+?\d+$/.test(word)) return Number(word);
  if (/^-\d+$/.test(word)) return `negative number (${word}) not allowed: ${word}`;
  const why = `strconv.Atoi: parsing ${JSON.stringify(word)}: invalid syntax`;
  return `failed to parse int from ${word}: ${why}`;
}

const DAY = 86_400;
const MONTHS_MAX = 5 * 12;

function findNext(
  after: number,
  hours: ReadonlySet<number>,
  minutes: ReadonlySet<number>,
  matchesDate: (date: CalendarDate) => boolean,
): number | undefined {
  const today = Math.floor(after / DAY);
  for (const [days, date] of datesFrom(today)) {
    if (!matchesDate(date)) continue;
    for (let minute = 0; minute < DAY / 60; minute++) {
      const at = days * DAY + minute * 60;
      const isTime = minutes.has(minute % 60) && hours.has(Math.floor(minute / 60));
      if (isTime && at > after) return at;
    }
  }
  return undefined;
}

/** `month` and `day` start at 1. `weekday` is 0 for Sunday. */
interface CalendarDate {
  readonly month: number;
  readonly day: number;
  readonly weekday: number;
}

/** Yields each day from `first` onwards, as days since 1970 and as a calendar date. */
function* datesFrom(first: number): Generator<readonly [number, CalendarDate]> {
  // Dividing by 366 gives a lower bound for the year. The loop below finds the exact month.
  let at = (1970 + Math.floor(first / 366)) * 12;
  const startOf = (month: number): number => {
    return daysSince1970(Math.floor(month / 12), (month % 12) + 1, 1);
  };
  while (startOf(at + 1) <= first) at++;
  for (const end = at + MONTHS_MAX; at <= end; at++) {
    const start = startOf(at);
    for (let days = Math.max(first, start); days < startOf(at + 1); days++) {
      yield [days, { month: (at % 12) + 1, day: days - start + 1, weekday: (days + 4) % 7 }];
    }
  }
}
