import { expect, test } from 'vitest';
import { SECOND } from '../../cluster/kernel/index.ts';
import { replicasOf } from '../../../src/landing/live/experiments.ts';
import { openLanding } from '../../../tests/lessons/landing-lab.ts';

test('a deleted pod is replaced', async () => {
  const { run, nodes, now, scene } = await openLanding();
  expect(nodes()).toEqual(['worker-1', 'worker-1', 'worker-2', 'worker-2']);
  expect(now()).toMatchObject({ tone: 'good', text: expect.stringContaining('4 of 4 replicas') });

  const before = replicasOf(scene()).map(({ name }) => name);
  const phases = run('pod');
  expect(phases[0]?.fastForward?.speed).toBeLessThan(1);
  const { title, text } = phases.at(-1)!;
  const added = replicasOf(scene()).find(({ name }) => !before.includes(name))!;
  expect(title).toMatch(/^shop-\w{5} was replaced$/);
  expect(text).toContain(`shop-${added.name.slice(-5)}. It’s now running on ${added.node}`);
});

test('the explanation names a fault injected from the inspector', async () => {
  const { session, now } = await openLanding();
  session.input({ type: 'fault', fault: { kind: 'stop', machine: 'worker-2', unit: 'kubelet' } });
  session.runTo(session.nowUs + SECOND);
  expect(now()).toMatchObject({ title: 'The kubelet on worker-2 is stopped', tone: 'bad' });
});
