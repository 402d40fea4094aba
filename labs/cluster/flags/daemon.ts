import { parseDuration } from './duration.ts';
import { formatNames, listFlags, type FlagTable } from './flag-table.ts';
import { parseBool, parseFlags, type ParsedFlags } from './pflag.ts';

export interface Daemon {
  readonly program: string;
  /** All flags that the real program has. */
  readonly table: FlagTable;
  /** The flags that the lab simulates, with their defaults. */
  readonly modelled: Readonly<Record<string, string>>;
  /**
   * Flags that aren't simulated, each with the value that the lab's own nodes use. Passing that
   * value causes no warning.
   */
  readonly usual: Readonly<Record<string, string>>;
}

/** Typed accessors for a daemon's parsed command line. */
export interface DaemonFlags {
  /** Positional arguments. */
  readonly args: readonly string[];
  readonly text: (name: string) => string;
  readonly is: (name: string) => boolean;
  readonly number: (name: string) => number;
  readonly durationUs: (name: string) => number;
  /** Splits values at commas, and accumulates them if the flag is repeated. */
  readonly list: (name: string) => readonly string[];
  /** Parses `key=value,key=value`. */
  readonly pairs: (name: string) => Readonly<Record<string, string>>;
  readonly isGiven: (name: string) => boolean;
  /** The names of the flags on the command line. */
  readonly given: readonly string[];
  /** The warning to log if any of the given flags aren't simulated. */
  readonly warning: string | undefined;
}

/** Output that the program prints instead of starting: `--help`, `--version` or a usage error. */
export type EarlyExit = { readonly stdout: string } | { readonly problem: string };

/**
 * Parses a daemon's arguments, with pflag's error messages. Underscores in flag names are treated
 * as hyphens.
 *
 * Source: k8s.io/component-base cli/run.go, cli/flag/flags.go, version/verflag
 */
export function parseDaemonFlags(
  words: readonly string[],
  { program, table, modelled, usual }: Daemon,
  version = '',
): DaemonFlags | EarlyExit {
  const normal = words.map((word) =>
    word.replace(/^--[\w-]+/, (name) => name.replaceAll('_', '-')),
  );
  const parsed = parseFlags(normal, listFlags(table));
  if (typeof parsed === 'string') return { problem: parsed };
  const { args, changed, values } = parsed;
  if (isOn(values.get('help'))) return { stdout: formatUsage(program, table) };
  if (isOn(values.get('version'))) return { stdout: `Kubernetes ${version}\n` };
  const text = (name: string): string =>
    changed.has(name) ? values.get(name)! : (modelled[name] ?? '');
  const list = (name: string): string[] =>
    allOf(parsed, name, modelled[name]).flatMap((value) => value.split(',').filter(Boolean));
  const absent = [...changed].filter(
    (name) => !(name in modelled) && name !== 'version' && values.get(name) !== usual[name],
  );
  return {
    args,
    text,
    is: (name) => isOn(text(name)),
    number: (name) => Number(text(name)),
    durationUs: (name) => parseDuration(text(name)) ?? 0,
    list,
    pairs: (name) => Object.fromEntries(list(name).map(splitPair)),
    isGiven: (name) => changed.has(name),
    given: [...changed],
    warning: describeUnmodelled(absent),
  };
}

/** Source: cmd/kube-apiserver/app/server.go `Args`. The other components have the same check. */
export function rejectPositionalArgs(program: string, args: readonly string[]): string | undefined {
  if (args.every((arg) => arg === '')) return undefined;
  const given = args.map((arg) => JSON.stringify(arg)).join(' ');
  return `"${program}" does not take any arguments, got [${given}]`;
}

/** Returns the warning for flags that have no effect in the lab, or undefined if there are none. */
export function describeUnmodelled(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  const list = names.map((name) => `--${name}`).join(', ');
  return `This lab does not model ${list}: ignored`;
}

function formatUsage(program: string, table: FlagTable): string {
  const page = `https://kubernetes.io/docs/reference/command-line-tools-reference/${program}/`;
  return `Usage:\n  ${program} [flags]\n\n${formatNames(table, page)}`;
}

function isOn(text: string | undefined): boolean {
  return text === 'raw' || parseBool(text ?? '') === true;
}

function allOf({ all }: ParsedFlags, name: string, initial = ''): readonly string[] {
  return all.get(name) ?? [initial];
}

function splitPair(pair: string): [key: string, value: string] {
  const at = pair.indexOf('=');
  return at < 0 ? [pair.trim(), ''] : [pair.slice(0, at).trim(), pair.slice(at + 1).trim()];
}
