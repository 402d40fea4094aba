import { expect, test } from 'vitest';
import { externalTopology, stackedTopology } from '../../../labs/topology/spec.ts';
import { drawView } from '../../../src/diagram/index.ts';
import { drawBox } from '../../../src/diagram/shapes/boxes.ts';
import { rect, right } from '../../../src/diagram/shapes/geometry.ts';
import { textWidth } from '../../../src/diagram/shapes/text.ts';
import { drawTrace } from '../../../src/diagram/trace-overlay.ts';
import { geometryFlaws, touches } from './geometry-flaws.ts';
import { fakeScene } from './fake-scene.ts';
import { SIZES, VIEWS } from './sizes.ts';

const scene = fakeScene(stackedTopology(1, 2), 'healthy', 3);

test('the Network view fits a phone below a notice, with its cards aligned', () => {
  const { boxes, height } = drawView('network', scene, { width: 358, height: 556 });
  expect(height).toBeLessThanOrEqual(556);
  expect(new Set(boxes.filter(({ kind }) => kind === 'card').map(right)).size).toBe(1);
});

test.each(['1366×768', '390×844'] as const)('progress arrows join two boxes at %s', (size) => {
  const { boxes, lines } = drawView('workloads', scene, SIZES[size]);
  const ends = lines.filter(({ kind }) => kind === 'progress').flatMap(({ points }) => points);
  expect(ends.filter((end) => boxes.some((box) => touches(box, end)))).toHaveLength(4);
});

test('a powered-off external etcd host is drawn as the cause of a failure', () => {
  const off = fakeScene(externalTopology(3, 3, 2), 'off', 0);
  const { boxes } = drawView('architecture', off, SIZES['1366×768']);
  expect(boxes.find(({ id }) => id === 'host/etcd-1')?.tone).toBe('fault');
  expect(boxes.find(({ id }) => id === 'component/etcd-1/etcd')?.tone).toBe('off');
});

test('a status text is shortened so that it doesn’t touch its box’s border', () => {
  const statusWith = (margin: number): string | undefined =>
    drawBox('component', rect(0, 0, textWidth('leader · 2 of 3', 'detail') + 2 * margin, 34), {
      name: ['etcd'],
      details: [['leader · 2 of 3', 'leader']],
      tone: 'leader',
    }).texts[1]?.text;
  expect([statusWith(4), statusWith(6)]).toEqual(['leader', 'leader · 2 of 3']);
});

test.each(['narrow figure', '390×844'] as const)(
  'a rollout shows both ReplicaSets at the size %s',
  (size) => {
    const replicaSets = [
      { name: 'shop-c6c4f84d6', desired: 2, current: 2, ready: 0 },
      { name: 'shop-5c6f69dfdd', desired: 3, current: 3, ready: 3 },
    ];
    const shop = { ...scene.cluster!.workloads[0]!, desired: 4, ready: 3, updated: 2, replicaSets };
    const stuck = { ...scene, cluster: { ...scene.cluster!, workloads: [shop] } };
    const drawing = drawView('workloads', stuck, SIZES[size]);
    const objects = drawing.boxes.filter(({ kind }) => kind === 'object');
    expect(objects.map(({ texts }) => texts[1]?.text)).toEqual([
      expect.stringMatching(/^2 (of 4 )?updated$/),
      '0 of 2 ready',
      expect.stringMatching(/3 of 3 pods$/),
    ]);
    expect(objects.map(({ texts }) => texts[0]?.text)).toEqual([
      'shop',
      expect.stringMatching(/^(New )?ReplicaSet$/),
      'Old ReplicaSet',
    ]);
    expect(geometryFlaws(drawing)).toEqual([]);
  },
);

test('a pod’s name and status are shown in full, or visibly truncated', () => {
  const broken = fakeScene(stackedTopology(1, 2), 'stopped', 5);
  const texts = VIEWS.flatMap((view) =>
    Object.values(SIZES).flatMap((size) =>
      drawView(view, broken, size).boxes.flatMap(({ target, texts: [first, second] }) => {
        const pod =
          target?.type === 'pod' && broken.cluster!.pods.find(({ name }) => name === target.name);
        if (!pod || view === 'network') return [];
        const [name, status = second?.text] = first!.text.split(' · ');
        const hasStatus = status !== undefined && pod.status !== 'Running';
        return [[name!, pod.name], ...(hasStatus ? [[status, pod.status]] : [])];
      }),
    ),
  );
  expect(texts.length).toBeGreaterThan(100);
  const isFaithful = ([shown, real]: string[]): boolean =>
    new RegExp(`^${shown!.replaceAll('…', '.+')}$`).test(real!);
  expect(texts.filter((pair) => !isFaithful(pair))).toEqual([]);
});

test.each([4, 5, 6, 9])(
  'the Workloads view fits %i workers on a laptop, with their names',
  (workers) => {
    const size = SIZES['1366×768'];
    const wide = fakeScene(stackedTopology(3, workers), 'healthy', 3);
    const { boxes, height } = drawView('workloads', wide, size);
    expect(height).toBeLessThanOrEqual(size.height);
    expect(
      boxes.filter(({ id }) => id.startsWith('host/')).map(({ texts }) => texts[0]!.text),
    ).toEqual(Array.from({ length: workers }, (_, at) => `worker-${at + 1}`));
  },
);

test.each([stackedTopology(5, 2), externalTopology(5, 3, 2)])(
  'the three members of $name that survive any two failures are drawn as one group',
  (topology) => {
    const healthy = fakeScene(topology, 'healthy', 1);
    const hosts = healthy.cluster!.components.flatMap(({ host, name }) =>
      name === 'etcd' ? host : [],
    );
    const failures = hosts.flatMap((one, at) => hosts.slice(at + 1).map((other) => [one, other]));
    expect(failures).toHaveLength(10);
    for (const off of failures) {
      const connections = healthy.cluster!.connections.map((one) =>
        [one.from, one.to].some(({ host }) => off.includes(host))
          ? { ...one, status: 'failing' as const }
          : one,
      );
      const broken = { ...healthy, cluster: { ...healthy.cluster!, connections } };
      for (const [name, size] of Object.entries(SIZES)) {
        const drawing = drawView('architecture', broken, size);
        const links = drawing.lines.flatMap(({ kind, status, target }) =>
          kind === 'peer' && status === 'ok' && target?.type === 'connection'
            ? [[target.from.host, target.to.host]]
            : [],
        );
        // Two links are enough to join three members, and one never is.
        expect(links.length, `${name} without ${off.join()}`).toBeGreaterThanOrEqual(2);
        expect(geometryFlaws(drawing)).toEqual([]);
      }
    }
  },
);

test('the controller manager has one name, and one shortening of it', () => {
  const names = [1, 3, 5].flatMap((nodes) =>
    Object.values(SIZES).flatMap((size) =>
      drawView('architecture', fakeScene(stackedTopology(nodes, 2), 'healthy', 1), size)
        .boxes.filter(({ id }) => id.endsWith('/kube-controller-manager'))
        .map(({ texts }) =>
          texts.flatMap(({ style, text }) => (style === 'name' ? text : [])).join(' '),
        ),
    ),
  );
  expect(new Set(names)).toEqual(new Set(['controller manager', 'ctrl mgr']));
});

test.each([stackedTopology(3, 2), externalTopology(3, 3, 2)])(
  'in a chapter’s pane, all of $name has its icons, its switches and the API’s stale view',
  (topology) => {
    const healthy = fakeScene(topology, 'healthy', 1);
    const machines = healthy.machines.map((one) => ({ ...one, isOn: one.name !== 'cp-2' }));
    const { boxes } = drawView('architecture', { ...healthy, machines }, SIZES['1366×768']);
    const components = boxes.filter(({ target }) => target?.type === 'component');
    expect(components.map(({ tile }) => tile?.icon)).toEqual(
      components.map(({ id }) => id.split('/')[2]),
    );
    const switches = boxes.flatMap(({ power }) => power ?? []);
    expect(switches.map(({ host, isOn }) => `${host} ${isOn}`).sort()).toEqual(
      machines
        .flatMap(({ isOn, name }) => (name === 'workstation' ? [] : `${name} ${isOn}`))
        .sort(),
    );
    expect(switches.filter(({ height, width }) => Math.min(height, width) < 24)).toEqual([]);
    const { texts } = boxes.find(({ id }) => id === 'host/cp-2')!;
    expect(texts.map(({ text }) => text)).toEqual(['cp-2', 'powered off', 'last: Ready']);
    const phone = drawView('architecture', { ...healthy, machines }, { width: 390, height: 640 });
    expect(phone.boxes.find(({ id }) => id === 'host/cp-2')!.texts[2]?.text).toBe('last: Ready');
  },
);

test('a trace’s number leaves its box’s icon and name in view', () => {
  const actor = { type: 'component', host: 'cp-1', name: 'kube-apiserver' } as const;
  const drawing = drawView('architecture', scene, SIZES['1366×768']);
  const traced = drawTrace(drawing, { current: 0, hops: [{ actor, path: [] }] });
  expect(traced.badges[0]!.center[0]).toBeGreaterThan(Math.max(...traced.actor!.texts.map(right)));
});

test('kubectl agrees with the strips before the load balancer has noticed an outage', () => {
  const health = { api: { level: 'down' } } as const;
  const down = { ...fakeScene(stackedTopology(3, 2), 'healthy', 1), health };
  const { boxes } = drawView('architecture', down, SIZES['1366×768']);
  expect(boxes.find(({ id }) => id.endsWith('/kubectl'))!.label).toContain('no API');
});
