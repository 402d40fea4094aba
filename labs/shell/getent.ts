/**
 * getent: resolves names as an application does, in /etc/hosts first and then in DNS.
 *
 * Simplifications: IPv4 only, reverse lookups use only /etc/hosts, and a CNAME's target isn't
 * shown.
 *
 * Source: glibc 2.36 nss/getent.c
 */
import type { Process, Program, Task } from '../cluster/kernel/index.ts';
import { processEnvironmentOf } from '../cluster/machine/index.ts';
import { candidatesFor, lookUpHost, readResolverConfig } from '../cluster/net/dns/index.ts';
import { warnOfResolverFiles } from './resolver-notices.ts';

const TRY = "Try `getent --help' or `getent --usage' for more information.\n";
const NOT_FOUND = 2;

interface Host {
  readonly address: string;
  readonly names: readonly string[];
}

/** Returns the entries for a key, or all entries if there's no key. */
type Database = (process: Process, key?: string) => Task<string[]>;

const databases: ReadonlyMap<string, Database> = new Map([
  ['hosts', hosts],
  ['ahosts', socketAddresses],
  ['ahostsv4', socketAddresses],
  ['passwd', accounts('/etc/passwd', 'root:x:0:0:root:/root:/bin/bash')],
  ['group', accounts('/etc/group', 'root:x:0:')],
]);

const absent = `ahostsv6 aliases ethers gshadow initgroups netgroup networks protocols rpc services
  shadow`.split(/\s+/);

export const getent: Program = function* (process, [, name, ...keys]) {
  if (name === '--help') {
    const names = [...databases.keys()].join(' ');
    yield* process.print(`Usage: getent database [key ...]\n\nDatabases in this lab:\n${names}\n`);
    return 0;
  }
  const database = databases.get(name ?? '');
  if (!database) {
    yield* process.warn(refusal(name));
    return 1;
  }
  if (name?.includes('hosts')) yield* warnOfResolverFiles(process, 'getent');
  let status = 0;
  for (const key of keys.length === 0 ? [undefined] : keys) {
    const lines = yield* database(process, key);
    if (lines.length === 0) status = NOT_FOUND;
    yield* process.print(lines.map((line) => `${line}\n`).join(''));
  }
  return status;
};

function refusal(name: string | undefined): string {
  if (name === undefined) return `getent: wrong number of arguments\n${TRY}`;
  const isReal = absent.includes(name) || name.startsWith('-');
  return isReal ? `getent: ${name} is not part of this lab\n` : `Unknown database: ${name}\n${TRY}`;
}

function* hosts(process: Process, key?: string): Task<string[]> {
  const found = yield* findHosts(process, key);
  return found.map(({ address, names }) => `${address.padEnd(15)} ${names.join(' ')}`);
}

function* socketAddresses(process: Process, key?: string): Task<string[]> {
  if (key === undefined) return yield* hosts(process);
  return (yield* findHosts(process, key)).flatMap(({ address, names }, index) =>
    [`STREAM ${index === 0 ? names[0]! : ''}`, 'DGRAM  ', 'RAW    '].map(
      (rest) => `${address.padEnd(15)} ${rest}`,
    ),
  );
}

function* findHosts(process: Process, key: string | undefined): Task<Host[]> {
  const listed = linesOf(process, '/etc/hosts')
    .map((line) => line.split(/\s+/))
    .map(([address = '', ...names]) => ({ address, names }))
    .filter(({ address }) => !address.includes(':'))
    .filter(({ address, names }) => key === undefined || key === address || names.includes(key));
  const config = readResolverConfig(process);
  if (key === undefined || listed.length > 0 || !config || /^[\d.]+$/.test(key)) return listed;
  // Try the search domains one by one, because the output must show which full name resolved.
  for (const candidate of candidatesFor(key, config)) {
    const found = yield* lookUpHost(process, candidate, config);
    if (found === 'EAI_AGAIN') break;
    if (typeof found === 'string') continue;
    return found.map((address) => ({ address, names: [candidate.slice(0, -1)] }));
  }
  return [];
}

/** Looks up accounts by name or ID. If the file is missing, only root exists. */
function accounts(path: string, root: string): Database {
  return function* (process, key) {
    const lines = linesOf(process, path);
    return (lines.length === 0 ? [root] : lines).filter((line) => {
      const [name, , number] = line.split(':');
      return key === undefined || key === name || key === number;
    });
  };
}

function linesOf(process: Process, path: string): string[] {
  const lines = (processEnvironmentOf(process).files.read(path) ?? '').split('\n');
  return lines.map((line) => line.replace(/#.*/, '').trim()).filter((line) => line !== '');
}
