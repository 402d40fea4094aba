import {
  queryServer,
  lookUpHost,
  readResolverConfig,
  type ResolverConfig,
} from '../net/dns/index.ts';
import { loadModule, type Process, type Program, type Task } from '../kernel/index.ts';

/**
 * `nslookup` in BusyBox 1.28 and earlier. It uses the C library's resolver, so it gets the same
 * answers as any other program, which is why many Kubernetes guides pin that version. Unlike the
 * real one, its reverse lookups skip /etc/hosts.
 *
 * @see busybox networking/nslookup.c, built without `FEATURE_NSLOOKUP_BIG`
 */
export const oldNslookup: Program = function* (process, argv) {
  const [, name, server, ...others] = argv;
  if (name === undefined || name.startsWith('-') || others.length > 0) {
    yield* process.warn('Usage: nslookup [HOST] [SERVER]\n');
    return 1;
  }
  yield* (yield* loadModule('linux-tools')).warnOfResolverFiles(process, 'nslookup');
  const own = readResolverConfig(process);
  const servers = server === undefined ? own?.servers : yield* lookUpHost(process, server);
  if (typeof servers === 'string') {
    yield* process.warn(`nslookup: bad address '${server}'\n`);
    return 1;
  }
  const config = own && servers && { ...own, servers };
  yield* show(process, 'Server:', servers?.[0] ?? '127.0.0.1', config);
  yield* process.print('\n');
  return yield* show(process, 'Name:', name, config);
};

function* show(
  process: Process,
  title: string,
  host: string,
  config?: ResolverConfig,
): Task<number> {
  const addresses = yield* lookUpHost(process, host, config);
  if (typeof addresses === 'string') {
    yield* process.warn(`nslookup: can't resolve '${host}'\n`);
    return 1;
  }
  yield* process.print(`${title.padEnd(11)}${host}\n`);
  for (const [at, address] of addresses.entries()) {
    const name = config && (yield* nameOf(process, address, config));
    yield* process.print(`Address ${at + 1}: ${address}${name ? ` ${name}` : ''}\n`);
  }
  return 0;
}

function* nameOf(
  process: Process,
  address: string,
  { servers, timeout }: ResolverConfig,
): Task<string | undefined> {
  const name = `${address.split('.').toReversed().join('.')}.in-addr.arpa.`;
  for (const server of servers) {
    const found = yield* queryServer(process, server, [{ name, type: 'PTR' }], { timeout });
    if (typeof found !== 'string') return found[0]?.answers[0]?.data.replace(/\.$/, '');
  }
  return undefined;
}
