import { expect, test } from 'vitest';
import type { ComponentState, Scene } from '../../../labs/host/protocol/protocol.ts';
import { externalTopology, stackedTopology, virtualTopology } from '../../../labs/topology/spec.ts';
import { drawView } from '../../../src/diagram/index.ts';
import type { Drawing } from '../../../src/diagram/shapes/shapes.ts';
import { fakeScene } from './fake-scene.ts';
import { geometryFlaws, touches } from './geometry-flaws.ts';
import { SIZES } from './sizes.ts';

/** Finds the load balancer's lines that start beside it, or end beside their API server. */
function findLooseBackends({ boxes, lines }: Drawing, count: number): string[] {
  const balancer =
    boxes.find(({ id }) => id === 'Load balancer IP') ??
    boxes.find(({ target }) => target?.type === 'component' && target.name === 'haproxy')!;
  const backends = lines.filter(
    ({ target }) => target?.type === 'connection' && target.from.name === 'haproxy',
  );
  expect(backends).toHaveLength(count);
  return backends.flatMap(({ id, points }) => {
    const isAtServer = boxes.some(
      (box) => box.id.endsWith('/kube-apiserver') && touches(box, points.at(-1)!),
    );
    return touches(balancer, points[0]!) && isAtServer ? [] : [`${id} is loose`];
  });
}

function withStatus(name: string, hosts: readonly string[], status: ComponentState['status']) {
  const scene = fakeScene(stackedTopology(3, 2), 'healthy', 2);
  const components = scene.cluster!.components.map((one) =>
    one.name === name && hosts.includes(one.host) ? { ...one, status } : one,
  );
  return { ...scene, cluster: { ...scene.cluster!, components } };
}

test.each(Object.entries(SIZES))('an outdated status is worded as a belief at %s', (_, size) => {
  const shown = (scene: Scene, id: string): string =>
    drawView('architecture', scene, size)
      .boxes.find((box) => box.id === id)!
      .texts.map(({ text }) => text)
      .join(' | ');
  const balancer = (hosts: readonly string[]): string =>
    shown(withStatus('kube-apiserver', hosts, 'off'), 'component/lb/haproxy');
  expect(balancer([])).toMatch(/[|·] 3 .*up$/);
  expect(balancer(['cp-1', 'cp-2'])).toMatch(/[|·] thinks 3 .*up$/);
  const healthy = withStatus('kube-apiserver', [], 'off');
  const etcd = { ...healthy.cluster.etcd, available: 1, hasQuorum: false };
  const components = healthy.cluster.components.map((one) =>
    one.name === 'kube-apiserver' && one.host === 'cp-1' ? { ...one, problem: 'not ready' } : one,
  ) as ComponentState[];
  const unnoticed: Scene[] = [
    { ...healthy, cluster: { ...healthy.cluster, etcd } },
    { ...healthy, cluster: { ...healthy.cluster, components } },
  ];
  for (const scene of unnoticed)
    expect(shown(scene, 'component/lb/haproxy')).toMatch(/[|·] thinks 3 .*up$/);
  const silent = withStatus('kubelet', ['worker-1'], 'stopped');
  expect(shown(silent, 'host/worker-1')).not.toMatch(/(?<!last(:| reported) )Ready/);
});

test.each([1, 2, 3, 4, 5, 6, 7])('the load balancer reaches each of %i API servers', (count) => {
  const topologies = [0, 2, 6].flatMap((workers) => [
    stackedTopology(count, workers),
    externalTopology(3, count, workers),
    virtualTopology(count, workers),
  ]);
  const flaws = topologies.flatMap((topology) => {
    const scene = fakeScene(topology, 'healthy', 2);
    return Object.entries(SIZES).flatMap(([name, size]) => {
      const drawing = drawView('architecture', scene, size);
      const found = [...findLooseBackends(drawing, count), ...geometryFlaws(drawing)];
      return found.map((flaw) => `${topology.name}, ${name}: ${flaw}`);
    });
  });
  expect(flaws).toEqual([]);
});
