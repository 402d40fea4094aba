import { expect, test } from 'vitest';
import { openPlayground } from './playground.ts';

test('the first readiness probe runs at once, unless it has an initial delay', () => {
  const { run, type } = openPlayground();
  // A kubelet that started less than one probe period ago staggers its first probes.
  type('sleep 30');
  const probe = { httpGet: { path: '/', port: 80 }, periodSeconds: 30 };
  run('quick', { readinessProbe: probe });
  run('late', { readinessProbe: { ...probe, initialDelaySeconds: 5 } });
  expect(type('sleep 4; kubectl get pod quick')).toContain('1/1');
  expect(type('sleep 20; kubectl get pod late')).toContain('0/1');
  expect(type('sleep 10; kubectl get pod late')).toContain('1/1');
});
