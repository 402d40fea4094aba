import { expect, it } from 'vitest';
import type { Node } from '../../../labs/cluster/api/index.ts';
import { checkAdmission } from '../../../labs/cluster/kubelet/admission.ts';
import { podMemoryLimitOf } from '../../../labs/cluster/kubelet/memory-limit.ts';
import { webPod } from './fakes.ts';

const nodeWith = (taints: object[] = []) =>
  ({
    metadata: { name: 'worker-1', labels: { disk: 'ssd' } },
    spec: { taints },
    status: { allocatable: { pods: '3', cpu: '2', memory: '1000', 'example.com/gpu': '1' } },
  }) as unknown as Node;
const asking = (requests: object) =>
  webPod({ containers: [{ name: 'c', resources: { requests } }] });

it.each([
  [{}, [{}, {}], undefined],
  [{}, [{}, {}, {}], 'pods, requested: 1, used: 3, capacity: 3'],
  [{ cpu: '500m' }, [{ cpu: '1' }, { cpu: '500m' }], undefined],
  [
    { cpu: '501m' },
    [{ cpu: '1' }, { cpu: '500m' }],
    'cpu, requested: 501, used: 1500, capacity: 2000',
  ],
  [{ cpu: '0' }, [{ cpu: '3' }], undefined],
  [{ memory: '400' }, [{ memory: '600' }], undefined],
  [{ memory: '401' }, [{ memory: '600' }], 'memory, requested: 401, used: 600, capacity: 1000'],
  [{ 'example.com/gpu': '2' }, [], 'example.com/gpu, requested: 2, used: 0, capacity: 1'],
  [{ 'example.com/unlisted': '2' }, [], undefined],
])(
  'for a pod that requests %j while other pods request %j, the lacking resource is %s',
  (requests, others, short) => {
    expect(checkAdmission(asking(requests), others.map(asking), nodeWith())).toEqual(
      short && {
        reason: `OutOf${short.split(',')[0]}`,
        message: `Node didn't have enough resource: ${short}`,
      },
    );
  },
);

const tolerations = [{ key: 'a', operator: 'Exists' }];

it.each([
  [{ nodeSelector: { disk: 'ssd' } }, [], undefined],
  [{ nodeSelector: { disk: 'hdd' } }, [], 'NodeAffinity'],
  [{}, ['a:NoSchedule', 'b:PreferNoSchedule'], undefined],
  [{}, ['a:NoExecute'], 'TaintToleration'],
  [{ tolerations }, ['a:NoExecute'], undefined],
  [{ tolerations }, ['a:NoExecute', 'b:NoExecute'], 'TaintToleration'],
])(
  'for a pod with %j on a node with the taints %j, the rejection reason is %s',
  (spec, taints, reason) => {
    const node = nodeWith(taints.map((one) => ({ key: one[0], effect: one.slice(2) })));
    expect(checkAdmission(webPod(spec), [], node)?.reason).toBe(reason);
  },
);

it.each([
  [[100, 200], [], [], 300],
  [[100, 0], [], [], Infinity],
  [[100, 200], [250], [], 300],
  [[100], [250, 150], [], 250],
  [[100], [0], [], Infinity],
  [[100], [], [50], 150],
])(
  'memory limits of %j (main), %j (init) and %j (sidecar) give a pod limit of %d',
  (main, init, side, expected) => {
    const limited = (memory: number) => ({ resources: { limits: { memory: String(memory) } } });
    const sidecars = side.map((one) => ({ ...limited(one), restartPolicy: 'Always' }));
    const initContainers = [...init.map(limited), ...sidecars];
    expect(podMemoryLimitOf(webPod({ containers: main.map(limited), initContainers }))).toBe(
      expected,
    );
  },
);
