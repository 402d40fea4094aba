// The designer's diagram shows what the simulated cluster was left with.
import { expect, test } from 'vitest';
import { DEFAULT_DESIGN, resize, spread } from '../../../labs/designer/design.ts';
import { failuresOf } from '../../../labs/designer/failures.ts';
import { runFailureInNode } from '../../../labs/drill/run-in-node.ts';
import { diagramStateOf } from '../../../src/designer/diagram/host-states.ts';
import { sampled } from '../../sampling.ts';

const cases = [
  ['stacked', 'partition/zone-b', 2, ['cp-2 kube-apiserver', 'cp-2 etcd', 'worker-2 kubelet']],
  ['stacked', 'zone/zone-a', 1, ['cp-2 kube-apiserver', 'cp-2 etcd', 'worker-2 kubelet']],
  [
    'stacked',
    'maintenance/control-plane',
    1,
    ['lb haproxy', 'cp-1 kube-apiserver', 'cp-1 etcd', 'worker-1 kubelet', 'worker-2 kubelet'],
  ],
  ['stacked', 'zone/zone-b', 2, []],
  ['external', 'partition/zone-b', 2, ['cp-2 kube-apiserver', 'etcd-2 etcd', 'worker-2 kubelet']],
  ['external', 'host/etcd', 2, []],
] as const;

test.each(sampled(cases, { ci: ([etcd, id]) => etcd === 'external' || id === 'zone/zone-a' }))(
  'the diagram of %s etcd shows %s',
  async (etcd, id, connected, degraded) => {
    const design = spread(resize(DEFAULT_DESIGN, { etcd }), 2);
    const failure = failuresOf(design).find((other) => other.id === id)!;
    const { hosts, quorum } = diagramStateOf(design, await runFailureInNode({ design, failure }));
    expect(quorum).toEqual({ members: 3, needed: 2, connected });
    expect(
      hosts.flatMap(({ components, name }) =>
        components.flatMap((component) => (component.problem ? `${name} ${component.name}` : [])),
      ),
    ).toEqual(degraded);
  },
);

test('a design that hasn’t been run has nothing wrong with it', () => {
  const { hosts, quorum } = diagramStateOf(DEFAULT_DESIGN);
  expect(quorum).toEqual({ members: 3, needed: 2, connected: 3 });
  expect(hosts.flatMap(({ components }) => components).filter(({ problem }) => problem)).toEqual(
    [],
  );
});
