import { describe, expect, it } from 'vitest';
import type { Lease, Node } from '../../../labs/cluster/api/index.ts';
import type { RestClient } from '../../../labs/cluster/client/rest/rest.ts';
import { MINUTE, SECOND, sleep, type Process } from '../../../labs/cluster/kernel/index.ts';
import { NodeLease } from '../../../labs/cluster/kubelet/node-lease.ts';
import { NodeStatusReporter } from '../../../labs/cluster/kubelet/node-status.ts';
import { RuntimeHealth } from '../../../labs/cluster/kubelet/runtime-health.ts';
import { machineOf } from '../../../labs/cluster/machine/index.ts';
import { runKubeletTask } from './fakes.ts';

const settings = {
  nodeName: 'worker-1',
  nodeIp: '10.0.0.31',
  port: 10_250,
  foreignIp: '',
  providerId: '',
  labels: { disk: 'ssd' },
  taints: [{ key: 'new', effect: 'NoSchedule' }],
  socketPath: '/run/cri.sock',
  shouldRegister: true,
  leaseSeconds: 40,
  statusUpdateUs: 10 * SECOND,
  statusReportUs: 5 * MINUTE,
};

/** A fake API server that stores one object. A request fails if `refuse` returns a status code. */
class OneObjectServer<T extends object> {
  stored: T | undefined;
  refuse: (method: string, seconds: number) => number | false = () => false;
  readonly #calls: { method: string; seconds: number }[] = [];

  times(wanted: string): number[] {
    return this.#calls.filter(({ method }) => method === wanted).map(({ seconds }) => seconds);
  }

  pauses(method: string): number[] {
    const times = this.times(method);
    return times.slice(1).map((time, index) => Math.round((time - times[index]!) * 10) / 10);
  }

  client(process: Process): RestClient {
    const answer = (method: string, body?: T) => {
      const seconds = (process.nowUs - process.startedAtUs) / SECOND;
      this.#calls.push({ method, seconds });
      const code = this.refuse(method, seconds) || (!this.stored && method !== 'POST' && 404);
      if (!code && body) this.stored = { ...this.stored, ...body };
      const reason = code === 409 ? 'Conflict' : '';
      const failure = { kind: 'Status', status: 'Failure', code, reason };
      return {
        status: code || 200,
        headers: {},
        body: JSON.stringify(code ? failure : this.stored),
      };
    };
    return {
      *closeIfSilent() {},
      *request(method: string, _path: string, options?: { body?: T }) {
        return answer(method, options?.body);
      },
    } as unknown as RestClient;
  }
}

describe('the node lease', () => {
  function run(seconds: number, own: Partial<OneObjectServer<Lease>> = {}, leaseSeconds = 40) {
    const server = Object.assign(new OneObjectServer<Lease>(), own);
    const node = { metadata: { uid: 'node-uid' } } as Node;
    runKubeletTask(seconds, { ...settings, leaseSeconds }, (context) =>
      new NodeLease(context, server.client(context.process), () => node).run(),
    );
    return server;
  }

  it.each([40, 20])(
    'is renewed every quarter of its %i s duration, plus up to 4 percent jitter',
    (duration) => {
      const server = run(100, {}, duration);
      expect(Math.min(...server.pauses('PUT'))).toBeGreaterThanOrEqual(duration / 4);
      expect(Math.max(...server.pauses('PUT'))).toBeLessThanOrEqual(duration * 0.261);
      expect(server.times('GET')).toHaveLength(1);
      expect(server.stored).toMatchObject({
        metadata: {
          namespace: 'kube-node-lease',
          ownerReferences: [{ kind: 'Node', name: 'worker-1', uid: 'node-uid' }],
        },
        spec: { holderIdentity: 'worker-1', leaseDurationSeconds: duration },
      });
    },
  );

  it('is retried after 200 ms, doubling up to 7 s', () => {
    expect(run(28, { refuse: () => 500 }).pauses('GET')).toEqual([
      0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 7, 7,
    ]);
  });

  it.each([
    [500, 2],
    [409, 12],
  ])(
    'is updated in two rounds of five attempts on HTTP %i, with %i reads in total',
    (code, reads) => {
      const server = run(15, { refuse: (method) => method === 'PUT' && code });
      expect([server.times('PUT').length, server.times('GET').length]).toEqual([10, reads]);
    },
  );
});

describe('the node status', () => {
  function run(seconds: number, own: Partial<OneObjectServer<Node>> = {}, faultAt = Infinity) {
    const server = Object.assign(new OneObjectServer<Node>(), own);
    const events = runKubeletTask(seconds, settings, (context) => {
      const { process } = context;
      const fault = () => (process.nowUs >= faultAt * SECOND ? 'broken' : undefined);
      return new NodeStatusReporter(context, server.client(process), fault).run();
    });
    const condition = (type: string) =>
      server.stored!.status!.conditions!.find((one) => one.type === type)!;
    return { condition, events, server };
  }

  it('is registered with the configured labels and taints', () => {
    expect(run(1).server.stored).toMatchObject({
      metadata: { labels: { disk: 'ssd', 'kubernetes.io/hostname': 'worker-1' } },
      spec: { taints: settings.taints },
    });
  });

  it('retries a failed registration after 200 ms, doubling up to 7 s', () => {
    const { server } = run(21, { refuse: () => 500 });
    expect(server.pauses('POST')).toEqual([0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 7]);
  });

  it('gets five update attempts in each round', () => {
    const { server } = run(0.5, { refuse: (method) => method === 'GET' && 500 });
    expect(server.times('GET')).toHaveLength(5);
  });

  it('is written only every five minutes while nothing changes', () => {
    const { condition, server } = run(650);
    expect(server.times('PATCH').map((time) => Math.floor(time / 60))).toEqual([5, 10]);
    expect(condition('Ready').lastTransitionTime).not.toBe(condition('Ready').lastHeartbeatTime);
  });

  it('is written within one period of a change, and only that condition gets a new time', () => {
    const { condition, events, server } = run(211, {}, 200);
    expect(server.times('PATCH')).toHaveLength(1);
    const { lastHeartbeatTime: now } = condition('Ready');
    const notReady = { status: 'False', reason: 'KubeletNotReady', message: 'broken' };
    expect(condition('Ready')).toMatchObject({ ...notReady, lastTransitionTime: now });
    expect(condition('DiskPressure').lastTransitionTime).not.toBe(now);
    expect(events.slice(3)).toEqual([
      'Normal NodeNotReady Node worker-1 status is now: NodeNotReady',
    ]);
  });
});

it.each([
  [29, undefined],
  [31, 'container runtime is down'],
  [179, 'container runtime is down'],
  [181, expect.stringContaining('PLEG is not healthy')],
])('%i s after the runtime last answered, the node reports %s', (seconds, expected) => {
  const faults: unknown[] = [];
  runKubeletTask(200, settings, function* (context) {
    const { sockets } = machineOf(context.process);
    const health = new RuntimeHealth(context);
    Object.assign(sockets, { connect: () => ({}) });
    context.process.go(health.run(() => Object.assign(sockets, { connect: () => 'ENOENT' })));
    yield* sleep(seconds * SECOND);
    faults.push(health.fault());
  });
  expect(faults).toEqual([expected]);
});
