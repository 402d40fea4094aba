import {
  queryServer,
  readResolverConfig,
  type DnsResponse,
  type RecordType,
  type ResolverConfig,
} from '../../cluster/net/dns/index.ts';
import type { Process, Task } from '../../cluster/kernel/index.ts';

/** Source: bind9 bin/dig/dighost.c `UDP_TIMEOUT`, `tries` */
const TIMEOUT_S = 5;
const TRIES = 3;

export const recordTypes: readonly RecordType[] = ['A', 'AAAA', 'CNAME', 'PTR', 'SOA', 'SRV'];

export interface ServerResponse {
  readonly server: string;
  readonly response: DnsResponse;
  readonly tookUs: number;
}

/** The resolver configuration. Without /etc/resolv.conf, the name server is localhost. */
export function resolverOf(process: Process): ResolverConfig {
  const nothing = { search: [], ndots: 1, timeout: TIMEOUT_S, attempts: TRIES };
  return readResolverConfig(process) ?? { servers: ['127.0.0.1'], ...nothing };
}

/**
 * Queries each server in turn, and prints an error for each that doesn't respond.
 *
 * @param name A fully qualified name, with its trailing dot.
 * @returns Undefined if no server responds.
 */
export function* queryServers(
  process: Process,
  servers: readonly string[],
  name: string,
  type: RecordType,
  port = 53,
): Task<ServerResponse | undefined> {
  for (let attempt = 0; attempt < TRIES; attempt++) {
    for (const server of servers) {
      const startUs = process.nowUs;
      const found = yield* queryServer(process, server, [{ name, type }], {
        port,
        timeout: TIMEOUT_S,
      });
      if (typeof found !== 'string') {
        return { server, response: found[0]!, tookUs: process.nowUs - startUs };
      }
      const why = found === 'ETIMEDOUT' ? 'timed out' : 'connection refused';
      yield* process.print(`;; communications error to ${server}#${port}: ${why}\n`);
    }
  }
  yield* process.print(`;; no servers could be reached\n`);
  return undefined;
}

/** `10.96.0.1` → `1.0.96.10.in-addr.arpa.` */
export function reverseName(address: string): string {
  return `${address.split('.').toReversed().join('.')}.in-addr.arpa.`;
}

export function isAddress(text: string): boolean {
  return /^\d+(\.\d+){3}$/.test(text);
}
