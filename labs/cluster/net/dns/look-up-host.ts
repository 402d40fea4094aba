import type { Process, Task } from '../../kernel/index.ts';
import { fileReaderOf } from '../../machine/index.ts';
import { queryServer } from './query-server.ts';
import type { DnsQuestion, DnsResponse } from './dns-message.ts';
import { candidatesFor, readResolverConfig, type ResolverConfig } from './resolver-file.ts';

/**
 * getaddrinfo(3) errors: EAI_NONAME if the name doesn't exist, EAI_AGAIN for a temporary failure.
 */
export type LookUpError = 'EAI_NONAME' | 'EAI_AGAIN';

/**
 * Resolves a hostname as glibc does: first in `/etc/hosts`, then in DNS with the search domains
 * from `/etc/resolv.conf`. It queries both A and AAAA records but returns only IPv4 addresses.
 *
 * Source: glibc nss `files dns`; resolv/res_query.c, which ends the search if no server responds
 */
export function* lookUpHost(
  process: Process,
  name: string,
  resolver?: ResolverConfig,
): Task<readonly string[] | LookUpError> {
  const found = yield* search(process, name, resolver);
  if (typeof found === 'string')
    process.kernel.changes?.noteClient(process, () => ({ unresolved: name }));
  return found;
}

function* search(
  process: Process,
  name: string,
  resolver: ResolverConfig | undefined,
): Task<readonly string[] | LookUpError> {
  if (/^\d+\.\d+\.\d+\.\d+$/.test(name)) return [name];
  const known = readHosts(process, name);
  if (known.length > 0) return known;
  const config = resolver ?? readResolverConfig(process);
  if (config === undefined) return 'EAI_NONAME';
  let wasUnable = false;
  for (const candidate of candidatesFor(name, config)) {
    const found = yield* askAll(process, candidate, config);
    if (found === undefined) return 'EAI_AGAIN';
    const addresses = found.flatMap(({ answers }) =>
      answers.filter(({ type }) => type === 'A').map(({ data }) => data),
    );
    if (addresses.length > 0) return addresses;
    wasUnable ||= found.some(({ code }) => code === 'SERVFAIL');
  }
  return wasUnable ? 'EAI_AGAIN' : 'EAI_NONAME';
}

function readHosts(process: Process, name: string): string[] {
  if (name === 'localhost') return ['127.0.0.1'];
  const text = fileReaderOf(process).files.read('/etc/hosts') ?? '';
  return text.split('\n').flatMap((line) => {
    const [address, ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    return address && names.includes(name) ? [address] : [];
  });
}

/** Tries each server in turn, for `attempts` rounds. Returns undefined if none responds. */
function* askAll(
  process: Process,
  name: string,
  { attempts, servers, timeout }: ResolverConfig,
): Task<readonly DnsResponse[] | undefined> {
  const questions: DnsQuestion[] = [
    { name, type: 'A' },
    { name, type: 'AAAA' },
  ];
  for (let attempt = 0; attempt < attempts; attempt++) {
    for (const server of servers) {
      const answers = yield* queryServer(process, server, questions, { timeout });
      if (typeof answers !== 'string') return answers;
    }
  }
  return undefined;
}
