// What a pod's volume does to its replacement when its node is lost.
import { expect, test } from 'vitest';
import { DEFAULT_DESIGN, resize } from '../../labs/designer/design.ts';
import { failuresOf } from '../../labs/designer/failures.ts';
import { runFailureInNode } from '../../labs/drill/run-in-node.ts';
import { app, HOST, object, read } from './inputs.ts';

function onWorker(name: string, node: string, memory: string, claim?: object): object[] {
  const preference = { matchExpressions: [{ key: HOST, operator: 'In', values: [node] }] };
  const terms = [{ weight: 100, preference }];
  const pod = {
    affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: terms } },
    containers: [{ name: 'app', image: 'app', resources: { requests: { memory } } }],
    volumes: claim ? [{ name: 'd', persistentVolumeClaim: { claimName: name } }] : [],
  };
  return [
    { ...app(pod, { replicas: 1 }, name), kind: 'Deployment' },
    ...(claim ? [object('v1', 'PersistentVolumeClaim', name, { spec: claim })] : []),
  ];
}

test('a disk keeps its pod waiting, whether or not there is room, and a share moves', async () => {
  const workloads = read([
    object('storage.k8s.io/v1', 'StorageClass', 'nfs', { provisioner: 'nfs.csi.k8s.io' }),
    ...onWorker('disk', 'worker-1', '2500Mi', {}),
    ...onWorker('share', 'worker-1', '0', { storageClassName: 'nfs' }),
    ...onWorker('filler', 'worker-2', '2500Mi'),
  ]);
  const design = resize(DEFAULT_DESIGN, { controlPlanes: 1, workers: 2 });
  const failure = failuresOf(design, workloads).find(({ id }) => id === 'host/worker-1')!;
  const result = await runFailureInNode({ design, failure, workloads });
  expect(result.workloads).toEqual([
    {
      workload: expect.objectContaining({ name: 'disk' }),
      effect: 'down',
      why: expect.stringContaining('Its volume ties it to worker-1, so'),
    },
    {
      workload: expect.objectContaining({ name: 'share' }),
      effect: 'down',
      seconds: expect.closeTo(350, -2),
      why: expect.stringContaining('started a replacement'),
    },
  ]);
});
