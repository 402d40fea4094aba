import { expect, test } from 'vitest';
import { openPlayground } from './playground.ts';

test('a memory limit under one byte fails the start, and zero means no limit', () => {
  const { run, type } = openPlayground();
  const tiny = { name: 'tiny', image: 'nginx', resources: { limits: { memory: '128m' } } };
  run('all', tiny);
  run('one', {}, { containers: [tiny, { name: 'free', image: 'nginx' }] });
  run('zero', { resources: { limits: { memory: '0' } } });
  expect(type('sleep 5; kubectl events --for pod/all')).toMatch(/SandBox.*memory limit too low/);
  expect(type('kubectl events --for pod/one')).toMatch(/Error: .*memory limit too low/);
  expect(type('kubectl get pod zero')).toContain('Running');
});
