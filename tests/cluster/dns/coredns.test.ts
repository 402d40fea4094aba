import { describe, expect, it } from 'vitest';
import { SERVICE_ACCOUNT_DIR } from '../../../labs/cluster/client/rest/in-cluster.ts';
import { corednsImages, upstreamDnsServer } from '../../../labs/cluster/dns/index.ts';
import {
  Kernel,
  NullStream,
  SECOND,
  Stream,
  type Process,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';
import { Machine } from '../../../labs/cluster/machine/index.ts';
import { queryServer, type RecordType } from '../../../labs/cluster/net/dns/index.ts';

const program = [...corednsImages.values()][0]!.programs.get('/coredns')!;
const FORWARD = 'forward . 10.0.0.2';

class Log extends Stream {
  text = '';
  override *write(text: string): Task<undefined> {
    this.text += text;
    return undefined;
  }
}

/** CoreDNS on a simulated host, with an upstream server beside it. */
class Server {
  readonly log = new Log();
  readonly process: Process;
  readonly #kernel = new Kernel('coredns');
  readonly #machine = this.#boot('dns', '10.0.0.5');

  constructor(...lines: string[]) {
    this.#boot('upstream', '10.0.0.2').spawn({
      program: upstreamDnsServer,
      argv: ['named'],
      streams: [],
    });
    this.configure(...lines);
    this.#machine.install(`${SERVICE_ACCOUNT_DIR}/token`, 'token');
    const env = { KUBERNETES_SERVICE_HOST: '10.0.0.2', KUBERNETES_SERVICE_PORT: '443' };
    const streams = [new NullStream(), this.log, this.log];
    this.process = this.#machine.spawn({ program, argv: ['coredns', '-conf=/C'], env, streams });
    this.wait(1);
  }

  configure(...lines: string[]): void {
    this.#machine.install('/C', ['.:53 {', ...lines, '}'].join('\n'));
  }

  wait(seconds: number): void {
    this.#kernel.run(this.#kernel.nowUs + seconds * SECOND);
    expect(this.#kernel.panics).toEqual([]);
  }

  /**
   * Sends a query and waits one simulated second. Returns the records with their TTLs, or the
   * response code.
   */
  ask(query: string): string {
    const [name = '', type = 'A'] = query.split(' ');
    let result = '';
    function* client(process: Process): Task<number> {
      const found = yield* queryServer(process, '10.0.0.5', [{ name, type: type as RecordType }], {
        timeout: 1,
      });
      result =
        typeof found === 'string'
          ? found
          : found[0]!.answers.map(({ data, ttl }) => `${data} ${ttl}`).join() || found[0]!.code;
      return 0;
    }
    this.#machine.spawn({ program: client, argv: ['dig'], streams: [] });
    this.wait(1);
    return result;
  }

  #boot(name: string, address: string): Machine {
    const machine = new Machine(this.#kernel, {
      name,
      addresses: [address],
      programs: new Map(),
      files: {},
    });
    machine.boot();
    return machine;
  }
}

const hosts = (...options: string[]): string =>
  ['hosts {', '10.0.0.99 db.example', ...options, '}', FORWARD].join('\n');

it.each([
  ['forward relays the upstream answer', FORWARD, 'example.com.', '192.0.2.10 300'],
  ['forward relays NXDOMAIN', FORWARD, 'nowhere.', 'NXDOMAIN'],
  [
    'forward tries the next upstream',
    'forward . 10.0.0.2:54 10.0.0.2 { policy sequential }',
    'example.com.',
    '192.0.2.10 300',
  ],
  ['forward stays in its zone', 'forward io 10.0.0.2', 'example.com.', 'SERVFAIL'],
  ['forward skips exceptions', `${FORWARD} { except com }`, 'example.com.', 'SERVFAIL'],
  [
    'max_concurrent ends a loop',
    'forward . 127.0.0.1 { max_concurrent 5 }',
    'example.com.',
    'REFUSED',
  ],
  ['hosts answers its entries', hosts(), 'DB.example.', '10.0.0.99 3600'],
  ['hosts has a ttl', hosts('ttl 7'), 'db.example.', '10.0.0.99 7'],
  ['hosts fails other names', hosts(), 'example.com.', 'SERVFAIL'],
  ['hosts passes them on with fallthrough', hosts('fallthrough'), 'example.com.', '192.0.2.10 300'],
  ['hosts keeps other types of its own names', hosts('fallthrough'), 'db.example. AAAA', 'NOERROR'],
  ['hosts answers reverse queries', hosts(), '99.0.0.10.in-addr.arpa. PTR', 'db.example. 3600'],
  ['hosts can turn them off', hosts('no_reverse'), '99.0.0.10.in-addr.arpa. PTR', 'NXDOMAIN'],
  ['cache caps the TTL', `cache 30\n${FORWARD}`, 'example.com.', '192.0.2.10 30'],
  ['cache keeps a shorter TTL', `cache\n${FORWARD}`, 'example.com.', '192.0.2.10 300'],
  ['cache raises a TTL to 5 s', `cache\n${hosts('ttl 1')}`, 'db.example.', '10.0.0.99 5'],
  [
    'cache has a limit for successes',
    `cache 30 { success 100 9 }\n${FORWARD}`,
    'example.com.',
    '192.0.2.10 9',
  ],
  ['cache stays in its zones', `cache 30 io\n${FORWARD}`, 'example.com.', '192.0.2.10 300'],
])('in a Corefile, %s', (_, corefile, query, expected) => {
  expect(new Server(corefile).ask(query)).toBe(expected);
});

it.each([
  ['counts down', '', 9, 20],
  ['expires', '', 30, 30],
  ['stays with keepttl', 'keepttl', 9, 30],
  ['is not kept for a disabled zone', 'disable success io com', 9, 30],
  ['is kept if only denials are disabled', 'disable denial', 9, 20],
])('a cached TTL %s', (_, option, pause, ttl) => {
  const server = new Server(`cache 30 { ${option} }`, FORWARD);
  server.ask('example.com.');
  server.wait(pause);
  expect(server.ask('example.com.')).toMatch(new RegExp(` (${ttl}|${ttl < 30 ? ttl + 1 : ttl})$`));
});

it.each([
  ['is reused for the same question', 'db.example.', 'db.example.', /^10.0.0.99 2\d$/],
  ['is not reused for another type', 'db.example.', 'db.example. AAAA', /^NOERROR$/],
  ['is not reused for another name', 'db.example.', 'example.com.', /^192.0.2.10 30$/],
])('a cached answer %s', (_, first, second, expected) => {
  const server = new Server('cache 30', hosts('fallthrough'));
  server.ask(first);
  server.wait(2);
  expect(server.ask(second)).toMatch(expected);
});

it.each([
  ['the longest zone answers', 'example.com', '10.0.0.99 3600'],
  ['a block for another zone is skipped', 'io', '192.0.2.10 300'],
  ['a block on another port is skipped', 'example.com:54', '192.0.2.10 300'],
])('of several server blocks, %s', (_, zone, expected) => {
  const server = new Server(FORWARD, '}', `${zone} {`, 'hosts {', '10.0.0.99 example.com', '}');
  expect(server.ask('example.com.')).toBe(expected);
});

it.each([
  ['sequential', 0],
  ['round_robin', 2],
])('with policy %s, an unresponsive second upstream delays %i of 4 queries', (policy, count) => {
  const server = new Server(`${FORWARD} 10.0.0.3 { policy ${policy} }`);
  const answers = [1, 2, 3, 4].map(() => server.ask('example.com.'));
  expect(answers.filter((answer) => answer !== '192.0.2.10 300')).toHaveLength(count);
});

it('max_concurrent counts only the queries in flight', () => {
  const server = new Server(`${FORWARD} { max_concurrent 1 }`);
  server.ask('example.com.');
  expect(server.ask('example.com.')).toBe('192.0.2.10 300');
});

it('keeps answering for the lameduck time after SIGTERM', () => {
  const server = new Server('health { lameduck 5s }', FORWARD);
  server.process.signal('SIGTERM');
  server.wait(3);
  expect(server.ask('example.com.')).toBe('192.0.2.10 300');
  server.wait(2);
  expect(server.process.exit?.code).toBe(0);
});

it.each([
  ['reload', 10, '192.0.2.10 300'],
  ['reload', 46, '10.0.0.99 3600'],
  ['errors', 90, '192.0.2.10 300'],
])(
  'with only the %s plugin added, a query %i s after a Corefile change returns %s',
  (plugin, seconds, expected) => {
    const server = new Server(plugin, FORWARD);
    server.configure('hosts {', '10.0.0.99 example.com', '}');
    server.wait(seconds);
    expect(server.ask('example.com.')).toBe(expected);
  },
);

describe('CoreDNS', () => {
  it.each([
    ['proxy . 10.0.0.2', "/C:2 - Error during parsing: Unknown directive 'proxy'"],
    [
      'forward .',
      "/C:2 - Error during parsing: Wrong argument count or unexpected line ending after '.'",
    ],
    ['forward . dns.google', 'plugin/forward: not an IP address or file: "dns.google"'],
    ['forward . /C', 'plugin/forward: no nameservers found'],
    [`${FORWARD} { policy best }`, "unknown policy 'best'"],
    [
      'kubernetes {\nupstream\n}',
      "plugin/kubernetes: /C:3 - Error during parsing: unknown property 'upstream'",
    ],
    ['kubernetes { ttl 3601 }', 'ttl must be in range [0, 3600]: 3601'],
    ['kubernetes { pods yes }', 'wrong value for pods: yes,  must be one of'],
    ['cache 0', 'plugin/cache: cache TTL can not be zero or negative: 0'],
    ['cache\ncache', 'plugin/cache: this plugin can only be used once per Server Block'],
    [hosts('fallthrough', '10.0.0.1 late'), "unknown property '10.0.0.1'"],
    ['health { lameduck 5 }', 'time: missing unit in duration "5"'],
    ['reload 1s', 'interval value must be greater or equal to 2s'],
    ['}\n. {', 'cannot serve dns://.:53 - it is already defined'],
    [
      'loop\nforward . 127.0.0.1',
      '-> :53) detected for zone ".", see https://coredns.io/plugins/loop',
    ],
  ])('exits with an error when the Corefile has %j', (corefile, message) => {
    const { log, process } = new Server(corefile);
    expect(log.text).toContain(message);
    expect(process.exit?.code).toBe(1);
  });

  it.each([
    ['rewrite name a b', '[WARNING] plugin/rewrite: the lab does not model it'],
    ['cache { prefetch 10 }', '[WARNING] plugin/cache: the lab does not model "prefetch": ignored'],
    ['kubernetes cluster.local', '[ERROR] plugin/kubernetes: Failed to watch: failed to list *v1.'],
    ['errors\nloop', 'example.com. A: plugin/loop: no next plugin found'],
    ['errors\nforward . 10.0.0.2:54', '->10.0.0.2:54: read: connection refused'],
    [`log\nloop\n${FORWARD}`, '"HINFO IN '],
    [`log . { class success }\n${FORWARD}`, '"A IN example.com. udp'],
  ])('keeps running and logs the expected line when the Corefile has %j', (corefile, message) => {
    const server = new Server(corefile);
    server.ask('example.com.');
    expect(server.log.text).toContain(message);
    expect(server.process.state).toBe('running');
  });

  it.each(['log io', 'log . { class denial error }'])(
    'doesn’t log a query that %j doesn’t match',
    (line) => {
      const server = new Server(line, FORWARD);
      server.ask('example.com.');
      expect(server.log.text).not.toContain('example.com');
    },
  );

  it('reloads a valid Corefile, and keeps the old one after an error', () => {
    const server = new Server('reload 2s', FORWARD);
    server.configure('reload 2s', 'typo');
    server.wait(4);
    expect(server.log.text).toContain('[ERROR] Restart failed: /C:3');
    expect(server.ask('example.com.')).toBe('192.0.2.10 300');
    server.configure(hosts());
    server.wait(4);
    expect(server.ask('db.example.')).toBe('10.0.0.99 3600');
  });
});
