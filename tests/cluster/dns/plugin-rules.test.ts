import { expect, it } from 'vitest';
import { cachePlugin } from '../../../labs/cluster/dns/cache.ts';
import { parseCorefile, type ServerBlock } from '../../../labs/cluster/dns/corefile.ts';
import {
  SERVFAIL,
  type Answer,
  type Handler,
  type PluginContext,
} from '../../../labs/cluster/dns/plugin.ts';
import { loadbalancePlugin } from '../../../labs/cluster/dns/plugins.ts';
import { validateBlock } from '../../../labs/cluster/dns/validation.ts';
import { Random, SECOND } from '../../../labs/cluster/kernel/index.ts';

const name = 'example.com.';
const random = new Random('plugins');

function blockOf(text: string): ServerBlock {
  return (parseCorefile(`. {\n${text}\n}`, 'Corefile') as ServerBlock[])[0]!;
}

function ask(handler: Handler): Answer {
  const from = { address: '10.244.1.9', port: 40_000 };
  return handler({ id: 1, question: { name, type: 'A' }, from, startUs: 0, random }).next()
    .value as Answer;
}

function success(...ttls: number[]): Answer {
  const answers = ttls.map((ttl, at) => ({ name, type: 'A' as const, ttl, data: `192.0.2.${at}` }));
  return { code: 'NOERROR', isAuthoritative: false, answers };
}

function denial(ttl: number): Answer {
  return { ...success(), code: 'NXDOMAIN', authority: [{ name: '.', type: 'SOA', ttl, data: '' }] };
}

it.each([
  ['a success for at most an hour', 'cache', success(9_999), 3_600],
  ['a denial for at most half an hour', 'cache', denial(9_999), 1_800],
  ['a denial for the TTL of its SOA', 'cache 30', denial(8), 8],
  ['a denial no longer than its TTL argument', 'cache 30', denial(99), 30],
  ['several records for the shortest TTL', 'cache', success(60, 20), 20],
  ['a denial within its own limit', 'cache 30 { denial 100 7 }', denial(99), 7],
  ['a success regardless of that limit', 'cache 30 { denial 100 7 }', success(99), 30],
  ['a success for the configured minimum', 'cache { success 100 60 15 }', success(1), 15],
  ['a success outside the disabled zones', 'cache 30 { disable success io }', success(99), 30],
  ['no denial if that is disabled', 'cache { disable denial }', denial(99), 0],
  ['no refusal', 'cache', { ...success(99), code: 'REFUSED' as const }, 0],
  ['no denial without an SOA', 'cache', { ...SERVFAIL, code: 'NXDOMAIN' as const }, 0],
])('the cache keeps %s', (_rule, text, answer, seconds) => {
  const process = { nowUs: 0 };
  const context = { process, zones: ['.'] } as unknown as PluginContext;
  let misses = 0;
  const handler = cachePlugin(
    context,
    blockOf(text).directives[0]!,
  )(function* () {
    misses++;
    return answer;
  });
  ask(handler);
  if (seconds > 0) {
    process.nowUs = (seconds - 1) * SECOND;
    expect(ask(handler).code).toBe(answer.code);
    expect(misses).toBe(1);
  }
  process.nowUs = seconds * SECOND;
  ask(handler);
  expect(misses).toBe(2);
});

it('loadbalance shuffles the addresses and keeps the CNAME first', () => {
  const answer = success(5, 5, 5);
  const alias = { name, type: 'CNAME' as const, ttl: 5, data: 'alias.' };
  const handler = loadbalancePlugin()(function* () {
    return { ...answer, answers: [alias, ...answer.answers] };
  });
  const orders = Array.from({ length: 40 }, () => ask(handler).answers.map(({ data }) => data));
  expect(orders.every((order) => order[0] === 'alias.' && new Set(order).size === 4)).toBe(true);
  expect(new Set(orders.map((order) => order[1])).size).toBe(3);
});

it('plugins run in the order of plugin.cfg, whatever the order in the Corefile', () => {
  const order = ['errors', 'log', 'loadbalance', 'cache', 'hosts', 'kubernetes', 'loop', 'forward'];
  expect(blockOf(order.toReversed().join('\n')).directives.map((one) => one.name)).toEqual(order);
});

it.each([
  ['kubernetes { ttl 0 }', true],
  ['kubernetes { ttl 3600 }', true],
  ['kubernetes { ttl -1 }', false],
  ['kubernetes { ttl 5s }', false],
  ['kubernetes { namespaces }', false],
  ['kubernetes { noendpoints yes }', false],
  ['forward . 10.0.0.2 { max_concurrent -1 }', false],
  ['forward . 10.0.0.2 { except }', false],
  ['forward io 10.0.0.2\nforward . 10.0.0.2', true],
  ['cache 1', true],
  ['cache { success 100 0 }', false],
  ['cache { disable all }', false],
  ['hosts { ttl 0 }', false],
  ['hosts { ttl 65535 }', true],
  ['hosts { ttl 65536 }', false],
  ['health 8080', false],
  ['health :8080', true],
  ['log { class warning }', false],
  ['loadbalance random', false],
  ['loop 5', false],
  ['reload 2s', true],
])('the Corefile line %j is valid: %s', (text, isValid) => {
  expect(validateBlock(blockOf(text)) === undefined).toBe(isValid);
});
