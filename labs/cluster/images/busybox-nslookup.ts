import {
  queryServer,
  DNS_PORT,
  readResolverConfig,
  type DnsQuestion,
  type DnsRecord,
  type DnsResponse,
  type RecordType,
} from '../net/dns/index.ts';
import { loadModule, type Process, type Program, type Task } from '../kernel/index.ts';

const USAGE = `BusyBox v1.37.0 multi-call binary.

Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]

Query DNS about HOST

QUERY_TYPE: soa,ns,a,aaaa,cname,mx,txt,ptr,srv,any
`;

/** The total time allowed for all attempts on one server, in seconds. */
const TIMEOUT = 5;
const TRIES = 2;

const ADDRESS = /^\d+(\.\d+){3}$/;
const recordTypes: readonly RecordType[] = ['A', 'AAAA', 'CNAME', 'PTR', 'SOA', 'SRV'];

/**
 * BusyBox's `nslookup`, which has two well-known quirks. It queries a short name in all search
 * domains at once, and fails if any of them returns NXDOMAIN. It also never applies search domains
 * to a name that contains a dot, whatever `ndots` says. Other programs in the image use the C
 * library's resolver, which has neither quirk.
 *
 * Here, `-debug`, `-port`, `-retry` and `-timeout` have no effect, and the server must be an IP
 * address.
 *
 * @see busybox 1.37 networking/nslookup.c, built with `FEATURE_NSLOOKUP_BIG`
 */
export const nslookup: Program = function* (process, argv) {
  const words = argv.slice(1);
  const options = words.filter((word) => word.startsWith('-'));
  const [name, server, ...others] = words.filter((word) => !word.startsWith('-'));
  const asked = options.flatMap((option) => /^-(?:query)?type=(.*)$/.exec(option)?.slice(1) ?? []);
  const types = recordTypes.filter((type) => asked.some((word) => word.toUpperCase() === type));
  if (name === undefined || others.length > 0) {
    yield* process.warn(USAGE);
    return 1;
  }
  if (types.length < asked.length) {
    yield* process.warn(`nslookup: invalid query type "${asked.at(-1)}"\n`);
    return 1;
  }
  if (server !== undefined && !ADDRESS.test(server)) {
    yield* process.warn(`nslookup: bad address '${server}'\n`);
    return 1;
  }
  yield* (yield* loadModule('linux-tools')).warnOfResolverFiles(process, 'nslookup');
  const { search = [], servers = ['127.0.0.1'] } = readResolverConfig(process) ?? {};
  const questions = questionsFor(name, types, server === undefined ? search : []);
  return yield* askAll(process, server === undefined ? servers : [server], questions);
};

function questionsFor(
  name: string,
  types: readonly RecordType[],
  search: readonly string[],
): DnsQuestion[] {
  if (types.length === 0 && ADDRESS.test(name)) {
    return [{ name: `${name.split('.').toReversed().join('.')}.in-addr.arpa.`, type: 'PTR' }];
  }
  const isWhole = name.includes('.') || search.length === 0;
  const names = isWhole ? [name.replace(/\.?$/, '.')] : search.map((end) => `${name}.${end}.`);
  const wanted: readonly RecordType[] = types.length > 0 ? types : ['A', 'AAAA'];
  return wanted.flatMap((type) => names.map((one) => ({ name: one, type })));
}

/** Tries the servers in order, and stops at the first one that responds. */
function* askAll(
  process: Process,
  servers: readonly string[],
  questions: readonly DnsQuestion[],
): Task<number> {
  for (const server of servers) {
    for (let attempt = 0; attempt < TRIES; attempt++) {
      const found = yield* queryServer(process, server, questions, { timeout: TIMEOUT / TRIES });
      if (found === 'ECONNREFUSED') {
        yield* process.warn(`nslookup: write to '${server}': Connection refused\n`);
        break;
      }
      if (found === 'ETIMEDOUT') continue;
      yield* process.print(`Server:\t\t${server}\nAddress:\t${server}:${DNS_PORT}\n\n`);
      yield* process.print(found.map((response) => `${formatResponse(response)}\n`).join(''));
      return found.every(({ code }) => code === 'NOERROR') ? 0 : 1;
    }
  }
  yield* process.print(';; connection timed out; no servers could be reached\n\n');
  return 1;
}

function formatResponse({ answers, code, isAuthoritative, question }: DnsResponse): string {
  if (code !== 'NOERROR') return `** server can't find ${withoutDot(question.name)}: ${code}\n`;
  const source = isAuthoritative ? '' : 'Non-authoritative answer:\n';
  return source + answers.map(formatRecord).join('');
}

function formatRecord({ data, name, type }: DnsRecord): string {
  const owner = withoutDot(name);
  if (type === 'A' || type === 'AAAA') return `Name:\t${owner}\nAddress: ${data}\n`;
  const labels = { CNAME: 'canonical name = ', PTR: 'name = ', SRV: 'service = ' };
  const words = type === 'SOA' || type === 'HINFO' ? '' : labels[type];
  return `${owner}\t${words}${withoutDot(data)}\n`;
}

function withoutDot(name: string): string {
  return name.replace(/\.$/, '');
}
