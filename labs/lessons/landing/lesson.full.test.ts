import { expect, test } from 'vitest';
import { planExperiment } from '../../../src/landing/live/experiments.ts';
import { openLanding } from '../../../tests/lessons/landing-lab.ts';

test('the pods of a lost worker are replaced after two fast-forwarded waits', async () => {
  const { run, nodes } = await openLanding();
  const loss = run('worker');
  expect(loss.slice(0, 2).map((one) => [one.title, one.fastForward?.speed])).toEqual([
    ['worker-1 lost power', 10],
    ['worker-1 is NotReady: it’s powered off', 60],
  ]);
  expect(loss.at(-1)).toMatchObject({
    title: 'The pods on worker-1 were evicted',
    text: expect.stringContaining('Replacements run on worker-2'),
    tone: 'good',
  });
  expect(loss.at(-1)?.fastForward).toBeUndefined();
  expect(nodes()).toEqual(Array(4).fill('worker-2'));
  expect(run('pod').at(-1)?.title).toMatch(/was replaced$/);
  expect(run('restore').at(-1)?.text).toContain('Every replica stays on worker-2');
});

test('the cluster survives losing one control-plane node, but not two', async () => {
  const { run, scene } = await openLanding();
  expect(run('control-plane').at(-1)?.title).toMatch(/^The API still works without cp-\d$/);
  expect(run('pod').at(-1)?.title).toMatch(/was replaced$/);
  expect(run('control-plane').at(-1)).toMatchObject({
    title: 'The API is down: etcd has 1 of 3 members, and needs 2',
    text: expect.stringMatching(/^The shop is still running.*nothing can be created/),
  });
  expect(run('pod').at(-1)?.title).toBe('The pod can’t be deleted without an etcd quorum');
  expect(run('restore').at(-1)?.title).toMatch(/^cp-\d and cp-\d are back$/);
  expect(planExperiment('restore', scene(), {})).toBeUndefined();
  expect(run('pod').at(-1)?.title).toMatch(/was replaced$/);
});

test('experiments can be started without waiting for the previous one', async () => {
  const { start, run, scene } = await openLanding();
  start('control-plane');
  start('pod');
  start('worker');
  expect(run('worker').at(-1)?.title).toBe('3 of 5 nodes are NotReady');
  expect(planExperiment('worker', scene(), {})).toBeUndefined();
  expect(run('restore').at(-1)?.tone).toBe('good');
  start('worker');
  expect(run('worker').at(-1)?.title).toBe('No worker is left');
});
