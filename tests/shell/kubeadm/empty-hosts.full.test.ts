/* What the page shows while a reader builds a cluster. Each describe block shares one cluster. */
import { beforeAll, describe, expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { detailsOf } from '../../../src/lab/inspector/details/index.ts';
import { say } from '../../site/lab/narration/say.ts';
import { drawView } from '../../../src/diagram/index.ts';
import { isProblem } from '../../../src/diagram/shapes/appearance.ts';
import { geometryFlaws } from '../../site/diagram/geometry-flaws.ts';
import { SIZES, VIEWS } from '../../site/diagram/sizes.ts';
import * as build from '../../fidelity/drills/by-hand.ts';
import { openObservedLab, type ObservedLab } from '../../site/lab/inspector/observed-lab.ts';

const SIZE = SIZES['1366×768'];

function labelOf(lab: ObservedLab, name: string): string | undefined {
  const { boxes } = drawView('architecture', lab.scene(), SIZE);
  return boxes.find(({ label }) => label.startsWith(`${name}:`))?.label.slice(name.length + 2);
}

function placesOf(lab: ObservedLab): unknown[] {
  return drawView('architecture', lab.scene(), SIZE)
    .boxes.filter(({ kind }) => kind === 'card' || kind === 'component')
    .map(({ id, x, y, width, height }) => [id, x, y, width, height]);
}

/** Expects that nothing in any view looks broken, overlaps or is clipped. */
function expectNoFaultsDrawn(lab: ObservedLab, views = VIEWS): void {
  const scene = lab.scene();
  for (const view of views) {
    const { boxes, lines } = drawView(view, scene, SIZE);
    expect(boxes.filter(({ tone }) => isProblem(tone)).map(({ label }) => label)).toEqual([]);
    expect(lines.filter(({ status }) => status === 'failing').map(({ id }) => id)).toEqual([]);
    for (const size of Object.values(SIZES))
      expect(geometryFlaws(drawView(view, scene, size)), `${view} ${size.width}`).toEqual([]);
  }
}

describe('building a stacked cluster', () => {
  let lab: ObservedLab;
  let places: unknown[];
  beforeAll(async () => {
    lab = await openObservedLab('playground/empty-3-2');
    places = placesOf(lab);
  });

  test('empty hosts are ready at once, and look empty rather than broken', () => {
    expect(lab.session.nowUs).toBeLessThan(SECOND);
    expect(say(lab.scene())).toContain('The hosts are empty');
    expectNoFaultsDrawn(lab);
    expect(lab.run('ssh cp-1 kubeadm version; true')).not.toContain('not part of this lab');
    // The kubelet now restarts every ten seconds, waiting for its configuration.
    for (const line of [build.configureBalancer, build.install('cp-1')]) lab.run(line);
    expect(lab.wait(12)).toEqual([
      'The load balancer lists cp-1, cp-2 and cp-3.',
      'The kubelet was installed on cp-1.',
    ]);
    expectNoFaultsDrawn(lab);
    const etcd = detailsOf(lab.scene(), { type: 'component', host: 'cp-1', name: 'etcd' });
    expect(etcd).toMatchObject({ status: { text: 'not set up' }, actions: [] });
  });

  test('the first node is NotReady and CoreDNS is Pending until the CNI plugin runs', () => {
    for (const line of build.init()) lab.run(line);
    expect(lab.wait(20)).toContain('etcd has started: 1 of 1 members available.');
    expect(lab.run('kubectl describe node cp-1')).toContain('cni plugin not initialized');
    expect(lab.run('kubectl get pods -n kube-system -l k8s-app=kube-dns')).toContain('Pending');
    expect(labelOf(lab, 'cp-1')).toBe('NotReady, no CNI yet');
    expectNoFaultsDrawn(lab, ['architecture', 'workloads']);
    lab.run(build.installCni);
    lab.run('kubectl rollout status -n kube-system deployment/coredns');
    expect(lab.run('ssh cp-1 cat /etc/cni/net.d/*')).toContain('"subnet": "10.244.0.0/24"');
  });

  test('a host shows the role that it was given, and quorum follows the membership', () => {
    const { cluster } = lab.session;
    const join = cluster.runLine(
      cluster.machine('workstation'),
      build.joinControlPlane('worker-1'),
    )!;
    const members = new Set<number | undefined>();
    while (join.state !== 'exited') {
      lab.session.runTo(lab.session.nowUs + SECOND / 20);
      const { components = [], etcd } = lab.scene().cluster ?? {};
      if (components.some(({ role }) => role === 'learner')) members.add(etcd?.members);
    }
    expect([...members], 'a learner is shown, and does not count').toEqual([1]);
    lab.run(build.joinWorker('cp-2'));
    lab.wait(30);
    expect(lab.scene().cluster?.etcd).toEqual({
      members: 2,
      available: 2,
      needed: 2,
      hasQuorum: true,
    });
    expect(labelOf(lab, 'worker-1')).toBe('control plane, Ready');
    expect(labelOf(lab, 'cp-2')).toBe('worker node, Ready');
    expectNoFaultsDrawn(lab);
    expect(placesOf(lab)).toEqual(places);
  });

  test('an empty host that is powered off has no Raft connections', () => {
    const power = (kind: 'power-off' | 'power-on'): void => {
      lab.session.input({ type: 'fault', fault: { kind, machine: 'cp-3' } });
      lab.wait(1);
    };
    power('power-off');
    const peers = lab.scene().cluster!.connections.filter(({ from }) => from.name === 'etcd');
    power('power-on');
    expect(peers.map(({ status }) => status)).toEqual(['ok']);
  });

  test('a reset host is empty again', () => {
    lab.run('ssh worker-1 kubeadm reset -f');
    expect(lab.wait(1)).toContain('worker-1 was reset and is empty again.');
    expect(labelOf(lab, 'worker-1')).toBe('empty, but its Node remains');
    lab.run('kubectl delete node worker-1');
    lab.wait(10);
    expect(labelOf(lab, 'worker-1')).toBe('empty host');
    expect(lab.scene().cluster?.etcd.members).toBe(1);
    expectNoFaultsDrawn(lab);
  });

  test('a component that ran and was then stopped is shown as a fault', () => {
    lab.perform({ type: 'component', host: 'cp-1', name: 'kube-scheduler' }, 'Stop kube-scheduler');
    lab.wait(10);
    expect(labelOf(lab, 'kube-scheduler on cp-1')).toBe('stopped');
  });
});

test('an etcd host shows its static pod, which waits for the other members', async () => {
  const lab = await openObservedLab('playground/empty-external-3-3-2');
  expectNoFaultsDrawn(lab);
  for (const line of build.startMember('etcd-1')) lab.run(line);
  lab.wait(10);
  expect(lab.scene().cluster?.etcd).toEqual({
    members: 3,
    available: 1,
    needed: 2,
    hasQuorum: false,
  });
  for (const line of build.startMember('etcd-2')) lab.run(line);
  lab.wait(15);
  expectNoFaultsDrawn(lab);
  lab.perform({ type: 'host', host: 'etcd-2' }, 'Stop etcd');
  lab.wait(10);
  expect(labelOf(lab, 'etcd on etcd-2')).toBe('stopped');
});
