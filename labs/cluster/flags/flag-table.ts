import { flag, type Flag, type FlagType } from './pflag.ts';

/** A program's flags: for each type, the flag names separated by whitespace. */
export type FlagTable = Readonly<Partial<Record<FlagType, string>>>;

/** Single-letter shorthands, by flag name. */
const shorts: Readonly<Record<string, string>> = { help: 'h', v: 'v' };

export function joinFlags(...tables: readonly FlagTable[]): FlagTable {
  const all: Partial<Record<FlagType, string>> = {};
  for (const table of tables) {
    for (const type of Object.keys(table) as FlagType[]) {
      all[type] = `${all[type] ?? ''} ${table[type]!}`;
    }
  }
  return all;
}

export function listFlags(table: FlagTable): Flag[] {
  return (Object.keys(table) as FlagType[]).flatMap((type) =>
    table[type]!.trim()
      .split(/\s+/)
      .map((name) => flag(name, type, '', '', shorts[name])),
  );
}

/**
 * Formats the flags section of a daemon's help. Unlike the real one, it lists only names and types,
 * and links to the reference page for descriptions.
 */
export function formatNames(table: FlagTable, page: string): string {
  const lines = listFlags(table)
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, short, type }) => {
      const start = short === undefined ? '      ' : `  -${short}, `;
      return `${start}--${name}${type === 'bool' ? '' : ` ${type}`}\n`;
    });
  return `Flags (this lab lists names only; for details see ${page}):\n${lines.join('')}`;
}
