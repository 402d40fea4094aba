import { beforeAll, describe, expect, test } from 'vitest';
import { SharedCpus } from '../../../../labs/cluster/apiserver/cost/shared-cpus.ts';
import { Kernel, SECOND } from '../../../../labs/cluster/kernel/index.ts';
import type { Session } from '../../../../labs/host/session.ts';
import { shell } from '../../../observers/observed-lab.ts';
import { run } from '../../../topology/playground-lab.ts';
import { apiServers, apiServerViews, apply, openFloodLab, secondsOf } from './flood-lab.ts';

test('jobs share the CPUs equally, and each uses at most one', () => {
  const kernel = new Kernel('cpus');
  const cpus = new SharedCpus(kernel, 2);
  const endedAt: number[] = [];
  const start = (seconds: number) =>
    cpus.use(seconds * SECOND).arm(() => endedAt.push(kernel.nowUs / SECOND), kernel);
  const [cancel] = [100, 5, 1, 1].map(start);
  kernel.after(3 * SECOND, cancel!);
  kernel.run(200 * SECOND);
  expect(endedAt).toEqual([2, 2, 6]);
  expect(cpus.usedUs).toBe(9 * SECOND);
});

describe('in a lab with list costs', () => {
  const LIST = 'kubectl get --raw /api/v1/pods';
  let session: Session;
  const load = () => apiServerViews(session)[0]!.load!;
  const sh = (line: string): string => shell(session, `{ ${line}; } 2>&1`).join('\n');

  beforeAll(async () => {
    session = await openFloodLab('cost', 1, 1);
  });

  test('a list takes 20 ms for each kilobyte, which stands for a megabyte', () => {
    const expected = (Number(sh(`${LIST} | wc -c`)) / 1_000) * 0.02;
    expect(Math.abs(secondsOf(session, LIST) - expected)).toBeLessThan(0.2);
  });

  test.each([
    ['fieldSelector=spec.nodeName=cp-1', true],
    ['fieldSelector=spec.nodeName!=none', false],
    ['limit=500', true],
    ['limit=500&resourceVersion=0', false],
  ])('a list with %s is cheap: %s', (query, isCheap) => {
    expect(secondsOf(session, `kubectl get --raw '/api/v1/pods?${query}'`) < 0.3).toBe(isCheap);
  });

  test('lists slow down health checks, and stop costing when their clients leave', () => {
    const { memory } = session.cluster.machine('cp-1');
    const [idle, available] = [load().memoryBytes, memory.available];
    sh(`for i in $(seq 16); do timeout 3 ${LIST} > /dev/null & done; sleep 1`);
    expect(load().cpu).toBe(1);
    expect(load().memoryBytes).toBeGreaterThan(idle + 500e6);
    expect(available - memory.available).toBe(load().memoryBytes - idle);
    expect(secondsOf(session, 'kubectl get --raw /livez')).toBeGreaterThan(0.25);
    run(session, 2);
    expect([load().memoryBytes, memory.available]).toEqual([idle, available]);
  });

  test('/metrics reports the memory, and the CPU time that a list used', () => {
    const read = (name: string): number =>
      Number(sh(`kubectl get --raw /metrics | grep ^process_${name}`).split(' ')[1]);
    expect(read('resident_memory_bytes')).toBe(240 * 1_024 * 1_024);
    const before = read('cpu_seconds_total');
    const seconds = secondsOf(session, LIST);
    expect(Math.abs(read('cpu_seconds_total') - before - seconds)).toBeLessThan(0.2);
  });

  test('a list stops at its deadline', () => {
    const line = 'kubectl get --raw "/api/v1/pods?timeout=300ms"';
    expect(secondsOf(session, line)).toBeLessThan(0.5);
    expect(sh(line)).toContain('INTERNAL_ERROR');
  });

  test('pod-reporter 1.1 triggers itself, and 1.0 does not', () => {
    const writes = (): number => {
      run(session, 10);
      return Number(sh('kubectl logs -n reports deploy/pod-reporter --since=6s | grep -c Updated'));
    };
    apply(session, 'hot-loop.yaml');
    expect(writes()).toBeGreaterThan(4);
    sh('kubectl set image -n reports deploy/pod-reporter *=registry.example.com/pod-reporter:1.0');
    run(session, 5);
    expect(writes()).toBe(0);
  });

  test('node-agent rejects a flag that would make it too costly to simulate', () => {
    sh('kubectl run bad --image=registry.example.com/node-agent:2.0 -- --interval=1ms; sleep 8');
    expect(sh('kubectl logs bad')).toContain('--interval must be between 1s and 24h');
  });

  test('a control plane node restarts a crashed container within 10 seconds', () => {
    for (let crash = 0; crash < 4; crash++) {
      apiServers(session)[0]!.signal('SIGKILL');
      run(session, 15);
    }
    expect(apiServers(session)[0]?.state).toBe('running');
  });

  test('an API server with a memory limit is OOM-killed as soon as it reaches it', () => {
    const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
    const edit = `sed -i 's/^    resources:/&\\n      limits: {memory: 400Mi}/' ${manifest}`;
    shell(session, edit, 'cp-1');
    run(session, 60);
    const [server] = apiServers(session);
    expect(load().memoryLimitBytes).toBe(400 * 1_024 * 1_024);
    sh(`for i in 1 2 3 4; do timeout 1 ${LIST} > /dev/null & done; wait`);
    expect(server!.exit?.signal).toBe('SIGKILL');
    expect(session.cluster.kernel.panics).toEqual([]);
  });
});
