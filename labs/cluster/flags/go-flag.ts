import { listFlags, type FlagTable } from './flag-table.ts';
import { checkValue, type FlagType } from './pflag.ts';

export interface GoFlags {
  /** The last value of each flag that was given. */
  readonly values: ReadonlyMap<string, string>;
  /** Every flag and its value, in order. */
  readonly all: readonly (readonly [name: string, value: string])[];
  /** Everything from the first non-flag argument on. */
  readonly args: readonly string[];
}

/**
 * Parses flags like Go's `flag.FlagSet.Parse`: `-name` equals `--name`, and parsing stops at the
 * first non-flag argument.
 *
 * @returns The flags, or Go's error message.
 */
export function parseGoFlags(words: readonly string[], table: FlagTable): GoFlags | string {
  const types = new Map(listFlags(table).map(({ name, type }) => [name, type]));
  const all: [string, string][] = [];
  const until = (end: number): GoFlags => ({ values: new Map(all), all, args: words.slice(end) });
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word === '--') return until(at + 1);
    if (!/^-./.test(word)) return until(at);
    const match = /^--?([^-=][^=]*)(?:=(.*))?$/s.exec(word);
    if (!match) return `bad flag syntax: ${word}`;
    const [, name = '', value] = match;
    const type = types.get(name === 'h' ? 'help' : name);
    if (type === undefined) return `flag provided but not defined: -${name}`;
    const given = value ?? (type === 'bool' ? 'true' : words[++at]);
    if (given === undefined) return `flag needs an argument: -${name}`;
    if (checkValue(type, given) !== undefined) return formatValueError(type, name, given);
    all.push([name === 'h' ? 'help' : name, given]);
  }
  return until(words.length);
}

function formatValueError(type: FlagType, name: string, value: string): string {
  const quoted = JSON.stringify(value);
  return type === 'bool'
    ? `invalid boolean value ${quoted} for -${name}: parse error`
    : `invalid value ${quoted} for flag -${name}: parse error`;
}

/**
 * Reads flags from environment variables. For example, `ETCD_DATA_DIR` sets `--data-dir`.
 *
 * Source: etcd pkg/flags/flag.go `SetFlagsFromEnv`
 *
 * @returns The values by flag name, or etcd's error message.
 */
export function readEnvironment(
  env: Readonly<Record<string, string>>,
  prefix: string,
  table: FlagTable,
): ReadonlyMap<string, string> | string {
  const values = new Map<string, string>();
  for (const { name, type } of listFlags(table)) {
    const variable = `${prefix}_${name.toUpperCase().replaceAll('-', '_')}`;
    const value = env[variable];
    if (value === undefined || value === '') continue;
    if (checkValue(type, value) !== undefined) {
      return `invalid value ${JSON.stringify(value)} for ${variable}: parse error`;
    }
    values.set(name, value);
  }
  return values;
}
