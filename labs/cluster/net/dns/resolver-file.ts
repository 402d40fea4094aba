import { fileReaderOf } from '../../machine/index.ts';
import type { Process } from '../../kernel/index.ts';

/** Source: glibc resolv.h `MAXNS`, `RES_MAXNDOTS`, `RES_TIMEOUT`, `RES_DFLRETRY` */
const SERVERS_MAX = 3;
const NDOTS_MAX = 15;
const DEFAULTS = { ndots: 1, timeout: 5, attempts: 2 };

/** The parsed `/etc/resolv.conf`. */
export interface ResolverConfig {
  readonly servers: readonly string[];
  /** Search domains, which are appended to relative names. */
  readonly search: readonly string[];
  /** A name with fewer dots than this is tried with the search domains first. */
  readonly ndots: number;
  /** The timeout per server, in seconds. */
  readonly timeout: number;
  /** How many times the server list is tried. */
  readonly attempts: number;
}

/**
 * Reads resolv.conf(5) from the process's file system. Without a `nameserver` line, the server is
 * localhost. `rotate`, `sortlist` and other options are ignored.
 */
export function readResolverConfig(
  process: Process,
  path = '/etc/resolv.conf',
): ResolverConfig | undefined {
  const text = fileReaderOf(process).files.read(path);
  return text === undefined ? undefined : parseResolverConfig(text);
}

export function parseResolverConfig(text: string): ResolverConfig {
  const servers: string[] = [];
  const numbers = { ...DEFAULTS };
  let search: string[] = [];
  for (const line of text.split('\n')) {
    const [keyword, ...words] = line
      .replace(/^[#;].*/, '')
      .trim()
      .split(/\s+/);
    if (keyword === 'nameserver' && words[0] !== undefined) servers.push(words[0]);
    if (keyword === 'search' || keyword === 'domain') search = words;
    if (keyword !== 'options') continue;
    for (const word of words) {
      const [, name, value] = /^(ndots|timeout|attempts):(\d+)$/.exec(word) ?? [];
      if (name !== undefined) numbers[name as keyof typeof numbers] = Number(value);
    }
  }
  return {
    servers: servers.length > 0 ? servers.slice(0, SERVERS_MAX) : ['127.0.0.1'],
    search: search.map((ending) => ending.replace(/\.$/, '')),
    ndots: Math.min(numbers.ndots, NDOTS_MAX),
    timeout: Math.min(Math.max(numbers.timeout, 1), 30),
    attempts: Math.min(Math.max(numbers.attempts, 1), 5),
  };
}

/**
 * Returns the fully qualified names to query for a name, in order.
 *
 * Source: glibc resolv/res_query.c `__res_context_search`
 */
export function candidatesFor(name: string, { ndots, search }: ResolverConfig): string[] {
  if (name.endsWith('.')) return [name];
  const dots = name.split('.').length - 1;
  const longer = search.map((ending) => `${name}.${ending}.`);
  return dots >= ndots ? [`${name}.`, ...longer] : [...longer, `${name}.`];
}
