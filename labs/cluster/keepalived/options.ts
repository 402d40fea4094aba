/** Maps short options to long ones. A trailing colon marks an option that takes a value. */
const table: ReadonlyMap<string, string> = new Map(
  Object.entries({
    f: 'use-file:',
    S: 'log-facility:',
    u: 'umask:',
    p: 'pid:',
    r: 'vrrp_pid:',
    c: 'checkers_pid:',
    b: 'bfd_pid:',
    s: 'namespace:',
    A: 'snmp-agent-socket:',
    M: 'core-dump-pattern:',
    i: 'config-id:',
    P: 'vrrp',
    C: 'check',
    B: 'no_bfd',
    l: 'log-console',
    D: 'log-detail',
    G: 'no-syslog',
    X: 'release-vips',
    V: 'dont-release-vrrp',
    I: 'dont-release-ipvs',
    R: 'dont-respawn',
    n: 'dont-fork',
    d: 'dump-conf',
    a: 'address-monitoring',
    x: 'snmp',
    m: 'core-dump',
    e: 'all-config',
    t: 'config-test',
    v: 'version',
    h: 'help',
    '': 'all',
  }),
);
const entries = new Set(table.values());

/**
 * Parses keepalived's command line.
 *
 * @returns values by long option name ('' for a flag), or keepalived's error for an unknown option
 * or a missing value
 */
export function parseOptions(
  words: readonly string[],
): ReadonlyMap<string, string> | { readonly error: string } {
  const given = new Map<string, string>();
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, long, attached] = /^--([^=]+)(?:=(.*))?$/.exec(word) ?? [];
    for (const name of long === undefined ? namesOf(word) : [long]) {
      if (entries.has(name)) given.set(name, attached ?? '');
      else if (entries.has(`${name}:`)) {
        const value = attached ?? rest.shift();
        if (value === undefined) return { error: `Missing parameter for option ${word}` };
        given.set(name, value);
      } else return { error: `Unknown option ${word}` };
    }
  }
  return given;
}

/** Expands `-nD` to `dont-fork` and `log-detail`. An unknown letter becomes '?'. */
function namesOf(word: string): string[] {
  return [...word.slice(1)].map((letter) => table.get(letter)?.replace(':', '') ?? '?');
}
