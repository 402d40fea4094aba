import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../labs/cluster/kernel/index.ts';
import { ApiLab } from './harness.ts';

describe('a starting API server', () => {
  it('serves immediately, and turns ready a second later, after its hooks run', () => {
    const lab = new ApiLab('start');
    lab.startEtcd();
    lab.startApiserver();
    const { machine } = lab.node;
    lab.runUntil(() => machine.netns.listeners.has(6_443));
    const servesUs = lab.kernel.nowUs;
    expect(lab.request('GET', '/livez/ping').status).toBe(200);
    lab.runUntil(() => lab.view(lab.node)?.isReady === true);
    expect(lab.kernel.nowUs - servesUs).toBeGreaterThanOrEqual(SECOND);
    expect(lab.kernel.nowUs - servesUs).toBeLessThan(1.5 * SECOND);
  });
});

describe('the etcd and etcd-readiness checks', () => {
  /** Restarts etcd, and returns the microseconds between the two checks passing again. */
  const measureApart = (seed: string): number => {
    const lab = new ApiLab(seed).start();
    lab.node.etcd!.signal('SIGKILL');
    lab.run(31);
    lab.startEtcd();
    const passes = { etcd: 0, 'etcd-readiness': 0 };
    lab.runUntil(() => {
      for (const check of ['etcd', 'etcd-readiness'] as const) {
        const { status } = lab.request('GET', `/readyz/${check}`, { timeoutUs: 10 * SECOND });
        if (status === 200) passes[check] ||= lab.kernel.nowUs;
      }
      return Object.values(passes).every((atUs) => atUs > 0);
    });
    return Math.abs(passes.etcd - passes['etcd-readiness']);
  };

  it('use separate connections, so one can recover before the other', () => {
    const apartUs = ['one', 'two', 'three', 'four', 'five'].map(measureApart);
    expect(Math.max(...apartUs)).toBeGreaterThan(100 * MILLISECOND);
  });
});
