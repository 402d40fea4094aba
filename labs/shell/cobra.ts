/**
 * Subcommand lookup and usage text, following cobra, the Go library that etcdctl and etcdutl use on
 * top of pflag.
 *
 * The non-flag arguments select the subcommand, which can be abbreviated to a unique prefix.
 *
 * Source: github.com/spf13/cobra v1.8
 */
import type { Flag, FlagType } from '../cluster/flags/index.ts';
import { takesValue } from './flag-value.ts';
import { editDistance } from './near-miss.ts';

export interface Usage {
  /** The full command path, such as `etcdutl snapshot`. */
  readonly path: string;
  /** The usage line. Omitted if the command only groups subcommands. */
  readonly line?: string;
  readonly commands?: readonly { readonly name: string; readonly short: string }[];
  readonly flags: readonly Flag[];
  /** Flags inherited from parent commands. */
  readonly inherited?: readonly Flag[];
}

/** Minimum width of the name column in a list of commands. */
const NAME_WIDTH = 11;

/** Source: cobra's `UsageTemplate` */
export function formatUsage({ path, line, commands = [], flags, inherited = [] }: Usage): string {
  const hasCommands = commands.length > 0;
  const width = Math.max(NAME_WIDTH, ...commands.map(({ name }) => name.length));
  const list = commands.map(({ name, short }) => `  ${name.padEnd(width)} ${short}\n`);
  return [
    'Usage:\n',
    line === undefined ? '' : `  ${line}\n`,
    hasCommands ? `  ${path} [command]\n\nAvailable Commands:\n${list.join('')}` : '',
    flags.length > 0 ? `\nFlags:\n${formatFlags(flags)}` : '',
    inherited.length > 0 ? `\nGlobal Flags:\n${formatFlags(inherited)}` : '',
    hasCommands ? `\nUse "${path} [command] --help" for more information about a command.\n` : '',
  ].join('');
}

export function helpFlag(name: string): Flag {
  return {
    name: 'help',
    short: 'h',
    type: 'bool',
    initial: 'false',
    usage: `help for ${name}`,
    implied: 'true',
  };
}

/** Flag types that help text shows under a different name. */
const typeNames: Partial<Readonly<Record<FlagType, string>>> = { int64: 'int', uint64: 'uint' };

/** Formats one line per flag, sorted by name. Source: pflag's `FlagUsages` */
function formatFlags(flags: readonly Flag[]): string {
  const rows = [...flags]
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, short, type, typeName = typeNames[type] ?? type, initial, usage }) => {
      const start = short === undefined ? '      ' : `  -${short}, `;
      const isZero = ['', '0', '0s', 'false'].includes(initial);
      const shown = type === 'string' ? `"${initial}"` : initial;
      return [
        `${start}--${name}${type === 'bool' ? '' : ` ${typeName}`}`,
        isZero ? usage : `${usage} (default ${shown})`,
      ] as const;
    });
  const width = Math.max(...rows.map(([left]) => left.length)) + 3;
  return rows.map(([left, right]) => `${left.padEnd(width)}${right}\n`).join('');
}

/** Removes and returns the first word that is neither a flag nor a flag's value. */
export function takeWord(words: string[], flags: readonly Flag[]): string | undefined {
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word === '--') return undefined;
    if (!word.startsWith('-')) return words.splice(at, 1)[0];
    if (takesValue(word, flags)) at++;
  }
  return undefined;
}

/** Resolves an exact name or a unique prefix. */
export function matchName(word: string, names: readonly string[]): string | undefined {
  if (names.includes(word)) return word;
  const longer = names.filter((other) => other.startsWith(word));
  return longer.length === 1 ? longer[0] : undefined;
}

/** Formats the "unknown command" error, with suggestions. */
export function unknownCommand(word: string, path: string, names: readonly string[]): string {
  return `unknown command "${word}" for "${path}"${suggest(word, names)}`;
}

/**
 * Suggests names that start with `word` or are within two edits of it, like cobra's
 * `SuggestionsFor`.
 */
function suggest(word: string, names: readonly string[]): string {
  const near = [...names]
    .sort()
    .filter((other) => editDistance(word, other) <= 2 || other.startsWith(word.toLowerCase()));
  if (near.length === 0) return '';
  return `\n\nDid you mean this?\n${near.map((other) => `\t${other}\n`).join('')}`;
}
