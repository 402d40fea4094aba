import { findJumpProblem } from '../../../../labs/host/protocol/calendar.ts';
import { DROP_SIZE_MAX, isFilePath } from '../../../../labs/host/protocol/files.ts';
import type { Fault, RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import { isDecision } from '../../../../labs/host/protocol/seed.ts';

type Fields = Readonly<Record<string, unknown>>;
type Check = (value: unknown) => boolean;

/** About three years in microseconds, far more than any lab runs. */
const NUMBER_MAX = 1e14;
/** The maximum number of columns or rows. */
const TERMINAL_SIZE_MAX = 10_000;

export function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export const isText: Check = (value) => typeof value === 'string';
const isAmount: Check = (value) => typeof value === 'number' && value >= 0 && value < NUMBER_MAX;
export const isCount: Check = (value) => Number.isInteger(value) && isAmount(value);
const isSize: Check = (value) => isCount(value) && (value as number) <= TERMINAL_SIZE_MAX;

export const optional =
  (check: Check): Check =>
  (value) =>
    value === undefined || check(value);
export const listOf =
  (check: Check): Check =>
  (value) =>
    Array.isArray(value) && value.every(check);
export const shape =
  (fields: Readonly<Record<string, Check>>): Check =>
  (value) =>
    isObject(value) && Object.entries(fields).every(([name, check]) => check(value[name]));

function variant(tag: string, checks: Readonly<Record<string, Check>>): Check {
  const byTag = new Map<unknown, Check>(Object.entries(checks));
  return (value) => isObject(value) && byTag.get(value[tag])?.(value) === true;
}

const machine = { machine: isText };
const service = { ...machine, unit: isText };
const link = { from: isText, to: isText };
const signals: readonly unknown[] = ['SIGKILL', 'SIGTERM', 'SIGSTOP', 'SIGCONT'];

export const isFault = variant('kind', {
  'power-off': shape(machine),
  'power-on': shape(machine),
  reboot: shape(machine),
  'remove-member': shape(machine),
  'fill-disk': shape(machine),
  'slow-disk': shape({ ...machine, syncMs: isAmount }),
  'repair-disk': shape(machine),
  'zone-off': shape({ zone: isText }),
  'zone-on': shape({ zone: isText }),
  'jump-calendar': shape({ days: (days) => findJumpProblem(days) === undefined }),
  stop: shape(service),
  start: shape(service),
  restart: shape(service),
  kill: shape({ ...service, signal: (value) => signals.includes(value) }),
  cut: shape(link),
  mend: shape(link),
  slow: shape({ ...link, delayMs: isAmount }),
  lossy: shape({ ...link, percent: isAmount }),
} satisfies Record<Fault['kind'], Check>);

const isCommand = shape({ machine: optional(isText), command: isText });
const isFile = shape({ machine: optional(isText), path: isText, text: isText });
export const isAction: Check = (value) =>
  isText(value) || isFault(value) || isCommand(value) || isFile(value);

const request = { id: Number.isSafeInteger };

const isInput = variant('type', {
  type: shape({ terminal: isText, text: isText }),
  resize: shape({ terminal: isText, columns: isSize, rows: isSize }),
  fault: shape({ fault: isFault }),
  'write-file': shape({
    ...machine,
    path: (path) => typeof path === 'string' && isFilePath(path),
    text: (text) => typeof text === 'string' && text.length <= DROP_SIZE_MAX,
  }),
  http: shape({
    ...request,
    method: isText,
    path: isText,
    headers: (value) => isObject(value) && Object.values(value).every(isText),
    body: optional(isText),
    to: optional(shape({ address: isText, port: isCount, certificate: optional(isText) })),
  }),
  'http-word': shape(request),
  'http-cancel': shape(request),
});

const isReference = shape({
  text: isText,
  output: optional(shape({ terminal: isText, input: isCount })),
  context: isText,
  nth: isCount,
});

/** Validates an input that came from storage or a link. */
export const isRecordedInput = shape({
  atUs: isCount,
  input: isInput,
  results: optional(listOf(shape({ machine: isText, line: isText, code: Number.isInteger }))),
  decisions: optional(listOf(isDecision)),
  references: optional(listOf(isReference)),
}) as (value: unknown) => value is RecordedInput;
