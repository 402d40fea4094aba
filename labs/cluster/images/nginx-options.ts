import type { Signal } from '../kernel/index.ts';

/** The signal that each `nginx -s` command sends. */
export const signals: ReadonlyMap<string, Signal> = new Map([
  ['stop', 'SIGTERM'],
  ['quit', 'SIGQUIT'],
  ['reopen', 'SIGUSR1'],
  ['reload', 'SIGHUP'],
]);

const values: Readonly<Record<string, string>> = {
  c: 'file name',
  e: 'file name',
  g: 'parameter',
  p: 'directory name',
  s: 'parameter',
};

/** Returns values by option letter, or an error. See `ngx_get_options` in src/core/nginx.c. */
export function parseOptions(words: readonly string[]): ReadonlyMap<string, string> | string {
  const given = new Map<string, string>();
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, choices, letter, joined] = /^-([vVtq]*)(.?)(.*)$/s.exec(word) ?? [];
    if (choices === undefined) return `invalid option: "${word}"`;
    for (const choice of choices) given.set(choice, '');
    if (!letter) continue;
    if ('?hT'.includes(letter)) return `-${letter} is not part of this lab; use -v, -t or -s`;
    if (values[letter] === undefined) return `invalid option: "${letter}"`;
    const value = joined || rest.shift();
    if (value === undefined) return `option "-${letter}" requires ${values[letter]}`;
    if (letter === 's' && !signals.has(value)) return `invalid option: "-s ${value}"`;
    given.set(letter, value);
  }
  return given;
}
