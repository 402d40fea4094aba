import { SECOND, type Process, type Task } from '../kernel/index.ts';
import { fileReaderOf } from '../machine/index.ts';
import { queryServer } from '../net/dns/index.ts';
import { optionArgs, type Directive } from './corefile.ts';
import {
  isInAnyZone,
  isIPv4,
  REFUSED,
  SERVFAIL,
  type Answer,
  type DnsRequest,
  type Plugin,
  type PluginContext,
} from './plugin.ts';

/** Source: coredns plugin/forward: forward.go `defaultTimeout`; plugin/pkg/proxy `readTimeout` */
const FORWARD_TIMEOUT_US = 5 * SECOND;
const READ_TIMEOUT_S = 2;
const SERVERS_MAX = 15;
/**
 * The lab's limit on concurrent queries. It stops a forwarding loop, which would make a real server
 * run out of memory.
 */
const LAB_CONCURRENT_MAX = 2_000;

/**
 * Forwards queries to upstream servers, listed inline or in a file, as in `forward .
 * /etc/resolv.conf`. Upstream health checks aren't simulated.
 *
 * Source: coredns plugin/forward
 *
 * @returns the plugin, or CoreDNS's error message for an invalid upstream
 */
export function forwardPlugin({ process }: PluginContext, directive: Directive): Plugin | string {
  const [zone = '.', ...targets] = directive.args;
  const servers = readUpstreams(process, targets);
  if (typeof servers === 'string') return servers;
  const except = optionArgs(directive, 'except') ?? [];
  const [policy = 'random'] = optionArgs(directive, 'policy') ?? [];
  const limit = Number(optionArgs(directive, 'max_concurrent')?.[0]) || Infinity;
  const random = process.random.fork('upstreams');
  let [inFlight, turn] = [0, 0];
  return (next) =>
    function* (request) {
      const { name } = request.question;
      if (!isInAnyZone(name, [zone]) || isInAnyZone(name, except)) return yield* next(request);
      if (inFlight >= limit)
        return { ...REFUSED, fault: `concurrent queries exceeded maximum ${limit}` };
      if (inFlight >= LAB_CONCURRENT_MAX) {
        return { ...REFUSED, fault: `the lab does not model over ${inFlight} concurrent queries` };
      }
      if (policy === 'random') turn = random.int(0, servers.length);
      if (policy === 'round_robin') turn = (turn + 1) % servers.length;
      inFlight++;
      const answer = yield* ask(
        process,
        [...servers.slice(turn), ...servers.slice(0, turn)],
        request,
      );
      inFlight--;
      return answer;
    };
}

/** Source: coredns plugin/pkg/parse `HostPortOrFile` */
function readUpstreams(process: Process, targets: readonly string[]): string[] | string {
  const servers: string[] = [];
  for (const target of targets) {
    const server = target.replace(/^(dns|tls):\/\//, '');
    if (isIPv4(server.replace(/:\d+$/, '')) || /:.*:/.test(server)) {
      servers.push(server);
      continue;
    }
    const text = fileReaderOf(process).files.read(target);
    if (text === undefined) return `not an IP address or file: "${target}"`;
    for (const [, address] of text.matchAll(/^\s*nameserver\s+(\S+)/gm)) servers.push(address!);
  }
  if (servers.length === 0) return 'no nameservers found';
  if (servers.length <= SERVERS_MAX) return servers;
  return `more than ${SERVERS_MAX} TOs configured: ${servers.length}`;
}

function* ask(process: Process, servers: readonly string[], request: DnsRequest): Task<Answer> {
  const { question, random } = request;
  const endUs = process.nowUs + FORWARD_TIMEOUT_US;
  const reachable = servers.filter((server) => !/:.*:/.test(server));
  let fault = 'the lab does not model IPv6 upstreams';
  for (let at = 0; process.nowUs < endUs && reachable.length > 0; at++) {
    const [address = '', port = '53'] = reachable[at % reachable.length]!.split(':');
    const options = { port: Number(port), timeout: READ_TIMEOUT_S, random };
    const found = yield* queryServer(process, address, [question], options);
    if (typeof found !== 'string') {
      const { answers, authority = [], code, isAuthoritative } = found[0]!;
      return { answers, authority, code, isAuthoritative };
    }
    const own = address.startsWith('127.') ? '127.0.0.1' : process.netns.addresses[0]!;
    const why = found === 'ETIMEDOUT' ? 'i/o timeout' : 'read: connection refused';
    fault = `read udp ${own}:${process.netns.takePort()}->${address}:${port}: ${why}`;
    if (found === 'ECONNREFUSED' && at + 1 >= reachable.length) break;
  }
  return { ...SERVFAIL, fault };
}
