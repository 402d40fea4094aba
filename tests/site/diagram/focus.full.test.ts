import { describe, expect, test } from 'vitest';
import type { ComponentState, Scene } from '../../../labs/host/protocol/protocol.ts';
import { lessons } from '../../../labs/lessons/index.ts';
import { checkFocus, type Focus } from '../../../labs/lessons/kit/definition/focus.ts';
import { externalTopology, stackedTopology, virtualTopology } from '../../../labs/topology/spec.ts';
import { drawStep } from '../../../src/diagram/index.ts';
import type { Box } from '../../../src/diagram/shapes/shapes.ts';
import { leavesFocus } from '../../../src/diagram/step-drawing.ts';
import { findPointed } from '../../../src/diagram/subjects.ts';
import { sceneAfter } from '../../../src/figures/scenes/scenes.ts';
import { sampled } from '../../sampling.ts';
import { fakeScene } from './fake-scene.ts';
import { geometryFlaws } from './geometry-flaws.ts';
import { SIZES, STEP_SIZES } from './sizes.ts';

const essentials = lessons.flatMap(({ words }) =>
  words.id.startsWith('essentials') ? words.steps : [],
);
const FOCUSES: readonly Focus[] = [
  ...new Map(essentials.map(({ focus = [] }) => [focus.join(), focus])).values(),
  ['etcd', 'kube-scheduler'],
  ['kube-apiserver', 'etcd', 'haproxy', 'cp-1/kubelet'],
  ['haproxy', 'kubelet', 'containerd', 'kube-proxy'],
];
const HIGH_AVAILABILITY: Focus = ['kube-apiserver', 'etcd', 'haproxy', 'Deployment/shop'];
const stacked = fakeScene(stackedTopology(3, 2), 'healthy', 2);

function boxesOf(scene: Scene, focus: Focus): readonly Box[] {
  return drawStep('architecture', scene, SIZES['1366×768'], { focus }).boxes;
}

function withComponent(scene: Scene, changed: ComponentState): Scene {
  const components = scene.cluster!.components.map((one) =>
    one.host === changed.host && one.name === changed.name ? changed : one,
  );
  return { ...scene, cluster: { ...scene.cluster!, components } };
}

/** Whether a box is drawn as a cause, or has a badge for one. */
function isAlarming({ texts, tone }: Box): boolean {
  return tone === 'fault' || texts.some((text) => text.tone === 'fault');
}

const topologies = [
  stackedTopology(1, 2),
  stackedTopology(3, 2),
  stackedTopology(5, 4),
  externalTopology(3, 3, 2),
  externalTopology(3, 1, 1),
  virtualTopology(2, 3),
];

describe.each(sampled(topologies, { ci: (_, at) => at % 2 === 1 }))(
  'a focus on $name',
  (topology) => {
    const healthy = fakeScene(topology, 'healthy', 2);

    test('has nothing overlapping, clipped or crossed', () => {
      const flaws = (['healthy', 'stopped', 'partitioned', 'off'] as const).flatMap((health) => {
        const scene = fakeScene(topology, health, 3);
        return FOCUSES.flatMap((focus) =>
          Object.entries(SIZES).flatMap(([name, size]) =>
            geometryFlaws(drawStep('architecture', scene, size, { focus })).map(
              (flaw) => `${focus.join('+')}, ${name}, ${health}: ${flaw}`,
            ),
          ),
        );
      });
      expect(flaws).toEqual([]);
    });

    test('never hides a cause, and moves nothing to show it', () => {
      const hosts = healthy.machines.filter(({ role }) => role !== 'workstation');
      const faults = [
        ...healthy.cluster!.components.map(({ host, name }) => ({
          host,
          scene: withComponent(healthy, { host, name, status: 'stopped' }),
        })),
        ...hosts.map(({ name: host }) => ({
          host,
          scene: {
            ...healthy,
            machines: healthy.machines.map((one) => ({ ...one, isOn: one.name !== host })),
          },
        })),
      ];
      const places = (boxes: readonly Box[]): string => boxes.map(({ x, y }) => [x, y]).join();
      for (const focus of FOCUSES) {
        const before = boxesOf(healthy, focus);
        expect(before.filter(isAlarming)).toEqual([]);
        for (const { host, scene } of faults) {
          const boxes = boxesOf(scene, focus);
          expect(
            boxes
              .filter(isAlarming)
              .map(({ label }) => label)
              .join(),
            focus.join(),
          ).toContain(host);
          expect(places(boxes)).toBe(places(before));
        }
      }
    });
  },
);

test('every guided step of Essentials has a valid focus', () => {
  const guided = essentials.filter(({ id }) => id !== 'your-turn');
  expect(guided.length).toBeGreaterThan(15);
  expect(guided.filter(({ focus }) => !focus || checkFocus(focus).length > 0)).toEqual([]);
});

test('a focus draws only what it names, except in Your turn', () => {
  const names = (boxes: readonly Box[]): Set<string> =>
    new Set(boxes.filter(({ kind }) => kind !== 'card').map(({ texts }) => texts[0]!.text));
  expect(names(boxesOf(stacked, HIGH_AVAILABILITY))).toEqual(
    new Set(['etcd', 'API server', 'kubectl', 'Load balancer', 'shop']),
  );
  const step = { focus: HIGH_AVAILABILITY, isUnguided: true } as const;
  expect(names(drawStep('architecture', stacked, SIZES['1366×768'], step).boxes)).toContain(
    'kubelet',
  );
});

test('a hidden component gets a badge if it’s broken, but not if it merely suffers', () => {
  const badges = (state: Pick<ComponentState, 'problem' | 'status'>): string[] =>
    boxesOf(withComponent(stacked, { host: 'cp-2', name: 'kube-apiserver', ...state }), ['etcd'])
      .filter(({ hidesCause }) => hidesCause)
      .map(({ label }) => label);
  expect(badges({ status: 'frozen' })).toEqual(['cp-2: API server frozen, Ready']);
  expect(badges({ status: 'running', problem: 'not ready' })).toEqual([]);
});

test('a scheduler’s expired certificate is in its box, and is no badge while that’s hidden', () => {
  const scheduler = { host: 'cp-2', name: 'kube-scheduler', status: 'running' } as const;
  const scene = withComponent(stacked, { ...scheduler, role: 'standby', problem: 'cert expired' });
  const { label } = boxesOf(scene, ['kube-scheduler']).find(
    ({ id }) => id === 'component/cp-2/kube-scheduler',
  )!;
  expect(label).toContain('certificate expired');
  expect(boxesOf(scene, ['kube-apiserver']).filter(isAlarming)).toEqual([]);
});

test.each([620, 700, 790])('a node with a closed port still says Ready, at %i px', (width) => {
  const machines = stacked.machines.map((host) =>
    host.name === 'worker-1' ? { ...host, closedPorts: [10_250] } : host,
  );
  const scene = { ...stacked, machines };
  const focus: Focus = ['kube-apiserver', 'kubelet', 'tunnel', 'pods'];
  const { boxes } = drawStep('architecture', scene, { width, height: 320 }, { focus });
  const texts = boxes.flatMap((box) => box.texts.map(({ text }) => text));
  expect(texts.filter((text) => /10250|firewall/.test(text))).toEqual([
    expect.stringMatching(/ · Ready$/),
  ]);
});

test('a workload’s badge names the cause, and doesn’t make running pods look down', () => {
  const scene = withComponent(stacked, { host: 'worker-1', name: 'kubelet', status: 'stopped' });
  const { texts, tone } = boxesOf(scene, HIGH_AVAILABILITY).find(({ hidesCause }) => hidesCause)!;
  expect(texts.map(({ text }) => text).join()).toMatch(/^shop,.*kubelet stopped$/);
  expect(tone).toBe('unready');
});

test.each([
  ['cp-1/etcd', false],
  ['lb', false],
  ['cp-1/kube-scheduler', true],
  ['worker-1', true],
  ['Pod/default/hello', true],
])('a chain through %s leaves the focus: %s', (place, expected) => {
  expect(leavesFocus(stacked, HIGH_AVAILABILITY, ['cp-2', place])).toBe(expected);
});

test('a name in the text points at whatever stands for it', () => {
  const pointed = (name: string, focus: Focus): string[] =>
    findPointed(boxesOf(stacked, focus), [name]).map(({ id }) => id);
  expect(pointed('cp-2/kube-scheduler', HIGH_AVAILABILITY)).toEqual(['host/cp-2']);
  expect(pointed('workers', ['pods'])).toEqual(['host/worker-1', 'host/worker-2']);
  expect(pointed('worker-1', HIGH_AVAILABILITY)).toEqual(['workload/Deployment/default/shop']);
  expect(pointed('Deployment/shop', ['pods'])[0]).toMatch(/^pod\/default\/shop-/);
});

test.each([
  ['essentials-worker-nodes', 'pod-ips', /pod \w+ Running 10\.244\./],
  ['essentials-worker-nodes', 'not-ready', /eviction in \d:\d\d.*no heartbeats heartbeats/],
  ['essentials-control-plane', 'outage', /customer OK/],
  ['essentials-stacked', 'stacked', /no quorum.*needs 2 of 3.*shop \d pods running/],
])('%s draws the point of its step %s', async (lab, id, point) => {
  const step = essentials.find((one) => one.id === id);
  const { boxes } = drawStep(
    'architecture',
    await sceneAfter(lab, id),
    STEP_SIZES['focus at 1366×768'],
    step,
  );
  expect(boxes.flatMap(({ texts }) => texts.map(({ text }) => text)).join(' ')).toMatch(point);
});

test('an app that lacks pods says how many it should have', async () => {
  const scene = await sceneAfter('essentials-stacked', 'stacked');
  const workloads = scene.cluster!.workloads.map((one) => ({ ...one, desired: 5 }));
  const boxes = boxesOf({ ...scene, cluster: { ...scene.cluster!, workloads } }, HIGH_AVAILABILITY);
  expect(boxes.flatMap(({ texts }) => texts.map(({ text }) => text))).toContain(
    '3 of 5 pods running',
  );
});

test.each([
  ['build-stacked', 'init', '2 workers not joined yet'],
  ['upgrade', 'kubelets', 'cp-1 kubelet 1.36'],
  ['write-operator', 'status', 'operator.ts your code'],
])('the focus of %s/%s says “%s”', async (lab, id, text) => {
  const { steps } = lessons.find(({ words }) => words.id === lab)!.words;
  const boxes = boxesOf(await sceneAfter(lab, id), steps.find((one) => one.id === id)!.focus!);
  expect(boxes.map(({ texts }) => texts.map((one) => one.text).join(' '))).toContain(text);
});
