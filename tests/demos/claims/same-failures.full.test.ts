// The comparison on /external/, judged by the requests that its clients really send.
import { expect, test } from 'vitest';
import { playControls } from '../../../labs/host/demo/figure.ts';
import type { DemoRun } from '../../../labs/host/demo/index.ts';
import { sampled } from '../../sampling.ts';
import { claimsOfPage, open, shell, use, watch } from './play.ts';

const claims = claimsOfPage('external');
const WORKS = { api: 0, write: 0 };
const FAILS = { api: 1, write: 1 };

async function openBoth(): Promise<[stacked: DemoRun, external: DemoRun]> {
  const runs = [await open('stacked-failures'), await open('external-failures')] as const;
  for (const run of runs) expect(watch(run, 5)).toEqual(WORKS);
  return [...runs];
}

/** Uses the controls, and returns how many of the next minute's 60 reads fail. */
function countErrors(run: DemoRun, ...controls: readonly string[]): number {
  for (const control of controls) use(run, control);
  return Math.round(watch(run, 60).api! * 60);
}

const etcdOf = ({ state }: DemoRun) => state.scene.cluster!.etcd;
const listBroken = ({ state }: DemoRun): string[] =>
  state.scene
    .cluster!.components.filter(({ problem, status }) => status !== 'running' || problem)
    .map(({ host, name }) => `${host}/${name}`);

test('one stopped member costs only the stacked cluster an API server, and two stop both', async () => {
  claims('each with a client that reads and writes continuously');
  const [stacked, external] = await openBoth();
  expect(countErrors(stacked, 'member-1')).toBeGreaterThan(0);
  expect(listBroken(stacked)).toEqual(expect.arrayContaining(['cp-1/etcd', 'cp-1/kube-apiserver']));
  expect(countErrors(external, 'member-1')).toBe(0);
  expect(listBroken(external)).toEqual(['etcd-1/etcd']);

  for (const run of [stacked, external]) {
    expect(watch(run, 10)).toEqual(WORKS);
    countErrors(run, 'member-2');
    expect(watch(run, 10)).toEqual(FAILS);
  }
});

sampled(test)(
  'losing two control-plane nodes breaks stacked etcd, but not external etcd',
  async () => {
    const [stacked, external] = await openBoth();
    expect(countErrors(stacked, 'node-1', 'node-2')).toBe(60);
    expect(watch(stacked, 10)).toEqual(FAILS);
    expect(etcdOf(stacked)).toEqual({ members: 3, available: 1, needed: 2, hasQuorum: false });

    const errors = countErrors(external, 'node-1', 'node-2');
    expect(errors).toBeGreaterThan(0);
    expect(errors).toBeLessThan(20);
    expect(watch(external, 45)).toEqual(WORKS);
    expect(etcdOf(external)).toEqual({ members: 3, available: 3, needed: 2, hasQuorum: true });
    const notReady = external.state.scene.cluster!.nodes.filter(({ isReady }) => !isReady);
    expect(notReady.map(({ name }) => name)).toEqual(['cp-1', 'cp-2']);
  },
);

sampled(test)('both survive one node or two API servers, but not their load balancer', async () => {
  for (const run of await openBoth()) {
    for (const controls of [['node-1'], ['api-1', 'api-2']]) {
      expect(countErrors(run, ...controls)).toBeGreaterThan(0);
      expect(watch(run, 10)).toEqual(WORKS);
      countErrors(run, ...controls);
    }
    playControls(run, 'load-balancer');
    expect(watch(run, 10)).toEqual(FAILS);
  }
});

test('less frequent health checks make an outage longer', async () => {
  claims('With a check every 2 seconds, a stopped API server causes errors for about 5 seconds.');
  claims('With one every 10 seconds, they last up to 30.');
  claims('These counts are without option redispatch');
  claims('(inter in /etc/haproxy/haproxy.cfg on lb)');
  const run = await open('stacked-failures');
  const stopServer = (seconds: number): number => {
    use(run, 'api-1');
    const errors = watch(run, seconds).api! * seconds;
    expect(watch(run, 10)).toEqual(WORKS);
    countErrors(run, 'api-1');
    return errors;
  };
  const often = stopServer(7);
  use(run, 'checks-10');
  expect(shell(run, 'ssh lb cat /etc/haproxy/haproxy.cfg').output).toContain('inter 10s fall 3');
  expect(often).toBeGreaterThan(0);
  expect(stopServer(31)).toBeGreaterThan(3 * often);
  expect(shell(run, 'ssh lb cat /etc/haproxy/haproxy.cfg').output).not.toMatch(
    /^\s*option\s+redispatch/m,
  );
});
