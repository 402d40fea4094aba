import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../labs/cluster/api/index.ts';
import {
  Host,
  Kernel,
  MILLISECOND,
  SECOND,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';
import { Nominations } from '../../../labs/cluster/scheduler/nominations.ts';
import type { ClusterEvent } from '../../../labs/cluster/scheduler/plugin.ts';
import { plugins } from '../../../labs/cluster/scheduler/plugins/index.ts';
import { SchedulingQueue, type QueuedPod } from '../../../labs/cluster/scheduler/queue.ts';
import { affectsScheduling, shouldRequeue } from '../../../labs/cluster/scheduler/requeue.ts';
import { cpuPod, cycleOf, node, pod, taint, type NodeOptions } from './fixtures.ts';

const tainted = { taints: [taint('NoSchedule')] };
const cpus = (cpu: string): NodeOptions => ({ allocatable: { cpu } });
const [TAINTS, FIT] = ['TaintToleration', 'NodeResourcesFit'];

describe('an unschedulable pod', () => {
  const picky = cpuPod('3', { nodeSelector: { disk: 'ssd' } });
  it.each<[string, string[], NodeOptions | undefined, NodeOptions, boolean]>([
    ['is requeued when a taint is removed', [TAINTS], tainted, {}, true],
    [
      'waits while another taint remains',
      [TAINTS],
      { taints: [taint('NoExecute'), taint('NoSchedule')] },
      tainted,
      false,
    ],
    ['is requeued even if another plugin will reject it', [TAINTS, FIT], tainted, {}, true],
    ['waits if taints were not its problem', [FIT], tainted, {}, false],
    ['waits when an untainted node changes', [TAINTS], {}, { labels: { a: 'b' } }, false],
    ['is requeued by an uncordon', ['NodeUnschedulable'], { unschedulable: true }, {}, true],
    ['is requeued by the label it needs', ['NodeAffinity'], {}, { labels: { disk: 'ssd' } }, true],
    ['waits after another label', ['NodeAffinity'], {}, { labels: { disk: 'hdd' } }, false],
    ['is requeued when a node grows enough', [FIT], {}, cpus('3'), true],
    [
      'is requeued when preemption becomes possible',
      [FIT],
      {},
      { ...cpus('3'), pods: [cpuPod('1')] },
      true,
    ],
    ['is requeued by a new node that fits', [FIT], undefined, cpus('3'), true],
    ['waits after a new node that is too small', [FIT], undefined, {}, false],
    ['is requeued for spreading when any node changes', ['PodTopologySpread'], {}, tainted, true],
  ])('%s', (_, refusedBy, before, after, expected) => {
    const [old, now] = [before && node('a', before), node('a', after)];
    const change = { event: old ? 'node-changed' : 'node-added', old, node: now } as const;
    const isSeen = !old || affectsScheduling(old.node, now.node);
    expect(isSeen && shouldRequeue(change, new Set(refusedBy), () => cycleOf(picky, [now]))).toBe(
      expected,
    );
  });

  const peers = ['PodTopologySpread', 'InterPodAffinity'];
  const nodeRules = ['NodeUnschedulable', TAINTS, 'NodeAffinity'];
  it.each<[ClusterEvent, string[]]>([
    ['pod-deleted', ['NodePorts', FIT, 'VolumeRestrictions', ...peers]],
    ['pod-assigned', peers],
    ['pod-changed', peers],
    ['node-deleted', ['PodTopologySpread']],
    ['node-added', [...nodeRules, 'NodePorts', FIT, 'VolumeBinding', ...peers]],
    ['node-changed', [...nodeRules, FIT, 'VolumeBinding', ...peers]],
  ])('is requeued on a %s event only if one of the plugins %j rejected it', (event, expected) => {
    const woken = plugins
      .map(({ name }) => name)
      .filter((name) => shouldRequeue({ event }, new Set([name]), () => cycleOf(picky, [])));
    expect(woken).toEqual(expected);
  });

  it('ignores node heartbeats', () => {
    const { node: old } = node('a');
    expect(affectsScheduling(old, { ...old, status: { ...old.status, conditions: [] } })).toBe(
      false,
    );
  });
});

describe('the scheduling queue', () => {
  function open(): { queue: SchedulingQueue; popped: QueuedPod[]; run(us?: number): string } {
    const kernel = new Kernel('queue');
    const host = new Host(kernel, 'host', ['10.0.0.1']);
    host.powerOn();
    const popped: QueuedPod[] = [];
    const process = host.spawn({
      argv: ['test'],
      streams: [],
      *program(): Task<number> {
        for (;;) popped.push(yield* queue.next());
      },
    });
    const queue = new SchedulingQueue(process);
    const run = (us = MILLISECOND): string => {
      popped.length = 0;
      kernel.run(kernel.nowUs + us);
      return popped.map((queued) => queued.pod.metadata.name).join();
    };
    return { queue, popped, run };
  }
  const named = (name: string, priority = 0): Pod => pod({ name, priority });

  it('pops by priority, then by arrival', () => {
    const { queue, run } = open();
    const early = named('early');
    queue.hold(early);
    queue.set(early, true);
    expect(run()).toBe('');
    for (const one of [named('late'), named('vip', 1)]) queue.set(one, true);
    queue.release(early);
    expect(run()).toBe('vip,early,late');
  });

  it('retries a rejected pod after a change to its spec, but not to its status', () => {
    const { queue, popped, run } = open();
    queue.set(named('a'), true);
    run();
    queue.refuse(popped[0]!, new Set([FIT]));
    queue.set(named('a'), false);
    expect(run()).toBe('');
    queue.set(named('a'), true);
    expect(run()).toBe('a');
  });

  it.each([
    [1, 1],
    [2, 2],
    [4, 8],
    [5, 10],
    [9, 10],
  ])('backs off after failed attempt %i for %i s', (attempts, seconds) => {
    const { queue, run } = open();
    queue.retry({ pod: named('a'), attempts, sinceUs: 0, refusedBy: new Set() });
    expect([run(seconds * SECOND - MILLISECOND), run(2 * MILLISECOND)]).toEqual(['', 'a']);
  });
});

it('a nominated pod’s reserved room is freed only if its nomination moves or ends', () => {
  const [nominations, one] = [new Nominations(), pod()];
  expect(['a', 'a', 'b', '', ''].map((name) => nominations.set(one, name))).toEqual([
    false,
    false,
    true,
    true,
    false,
  ]);
  expect(nominations.byNode.size).toBe(0);
});
