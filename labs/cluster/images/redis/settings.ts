export const DEFAULT_PORT = 6379;

export interface Settings {
  readonly port: number;
  readonly directory: string;
  readonly password: string;
  readonly isAppendOnly: boolean;
  readonly savesOnExit: boolean;
  /** The directives that have no effect in the lab. */
  readonly ignored: readonly string[];
}

const MODELLED = new Set(['port', 'dir', 'requirepass', 'appendonly', 'save']);

/** Splits a line of redis.conf or of redis-cli's prompt into words. */
export function splitWords(line: string): string[] {
  return [...line.matchAll(/"([^"]*)"|'([^']*)'|\S+/g)].map(
    ([word, double, single]) => double ?? single ?? word,
  );
}

/** Options such as `--appendonly yes` override the configuration file. */
export function parseSettings(file: string, options: readonly string[], cwd: string): Settings {
  const lines = file.split('\n').map(splitWords);
  for (const word of options) {
    if (word.startsWith('--')) lines.push(splitWords(word.slice(2)));
    else lines.at(-1)!.push(word);
  }
  const values = new Map<string, string>();
  for (const [name, ...rest] of lines) {
    if (name && !name.startsWith('#')) values.set(name.toLowerCase(), rest.join(' '));
  }
  return {
    port: Number(values.get('port') ?? DEFAULT_PORT),
    directory: values.get('dir') ?? cwd,
    password: values.get('requirepass') ?? '',
    isAppendOnly: values.get('appendonly') === 'yes',
    savesOnExit: values.get('save') !== '',
    ignored: [...values.keys()].filter((name) => !MODELLED.has(name)),
  };
}
