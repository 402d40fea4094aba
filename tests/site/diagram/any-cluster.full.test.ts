/* Zones and spare hosts, in clusters of every size that a playground or a Markdown lab can have. */
import { expect, test } from 'vitest';
import { openObserved } from '../../../labs/host/scene.ts';
import { compileLab } from '../../../labs/host/markdown/index.ts';
import { parseClusterName } from '../../../labs/lessons/playground/cluster-name.ts';
import { sizedTopology } from '../../../labs/lessons/playground/lesson.ts';
import { withSpareHosts, type TopologySpec } from '../../../labs/topology/spec.ts';
import { zoneWording } from '../../../src/diagram/appearance/zones.ts';
import { drawView } from '../../../src/diagram/index.ts';
import { isProblem } from '../../../src/diagram/shapes/appearance.ts';
import type { Drawing } from '../../../src/diagram/shapes/shapes.ts';
import { drawTopology } from '../../../src/diagram/topology.ts';
import { frontmatter, read } from '../../markdown/lab-files.ts';
import { shell } from '../../observers/observed-lab.ts';
import { fakeScene } from './fake-scene.ts';
import { geometryFlaws } from './geometry-flaws.ts';
import { SIZES, VIEWS } from './sizes.ts';

const ZONES = [
  ['zone-a', 'zone-b', 'zone-c'],
  ['us-east-1a', 'europe-west4-b', 'dc1'],
  ['West', 'Mumbai', 'm'.repeat(63)],
];

function build(name: string, spares: number, zones: readonly string[]): TopologySpec {
  const topology = withSpareHosts(sizedTopology(parseClusterName(name)!), spares);
  const machines = topology.machines.map((host, at) =>
    host.role === 'workstation' ? host : { ...host, zone: zones[at % zones.length]! },
  );
  return { ...topology, machines };
}

/* Between them, these have every number of each kind of host. */
test.each([
  ['stacked-1-0', 0],
  ['stacked-7-1-vip', 1],
  ['external-1-1-0', 3],
  ['external-2-6-2', 0],
  ['external-3-5-3-vip', 2],
  ['external-4-4-4', 0],
  ['stacked-3-5', 2],
  ['external-5-3-6', 2],
  ['external-6-2-7-vip', 3],
  ['stacked-4-8', 3],
  ['external-7-7-9-vip', 0],
  ['external-7-7-9-vip', 3],
])('%s with zones and %i spare hosts has nothing overlapping or clipped', (name, spares) => {
  const flaws = (['healthy', 'off', 'partitioned'] as const).flatMap((health, at) => {
    const scene = fakeScene(build(name, spares, ZONES[at]!), health, 3);
    return VIEWS.flatMap((view) =>
      Object.entries(SIZES).flatMap(([window, size]) => {
        const drawing = drawView(view, scene, size);
        const tags = drawing.boxes.filter(({ target }) => target?.type === 'zone');
        return [
          ...geometryFlaws(drawing),
          ...(drawing.width > size.width ? ['too wide'] : []),
          ...tags
            .filter(({ texts }) => texts[0]!.text.includes('…'))
            .map(({ id }) => `${id} is cut`),
        ].map((flaw) => `${view}, ${window}, ${health}: ${flaw}`);
      }),
    );
  });
  expect(flaws).toEqual([]);
});

test('external etcd hosts show their zone', () => {
  const scene = fakeScene(sizedTopology(parseClusterName('external-3-1-0-3-zones')!), 'healthy', 0);
  const { boxes } = drawView('architecture', scene, SIZES['1366×768']);
  const tags = boxes.filter(({ id }) => /^zone.*#etcd/.test(id));
  expect(tags.map(({ texts }) => texts[0]!.text)).toEqual(ZONES[0]);
});

test.each([
  ['us-east-1a us-east-1b', 'us-east-1a east-1a 1a a'],
  ['paris-dc london-dc', 'paris-dc paris pari p'],
  ['frankfurt-dc2 eu-1a eu-1b', 'frankfurt-dc2 dc2 fran 2'],
  ['east west', 'east e'],
  ['dc1 dc2', 'dc1 1'],
  ['south southwest', 'south 1'],
])('the short names of the zones %s still differ', (names, expected) => {
  const zones = names.split(' ');
  const scene = fakeScene(build('stacked-3-0', 0, zones), 'healthy', 0);
  expect([...new Set(zoneWording(scene, zones[0]!))].join(' ')).toBe(expected);
});

test('a spare host is empty until it joins, and then appears in its new role', async () => {
  const file = read(frontmatter('cluster: { controlPlanes: 1, workers: 1, spareHosts: 2 }'), 'a');
  const { readState, session } = await openObserved(compileLab(file));
  const scene = () => ({ ...session.takeScene(), cluster: readState!() });
  const draw = (view: (typeof VIEWS)[number]) => drawView(view, scene(), SIZES['1366×768']);
  const card = ({ boxes }: Drawing, host: string) => boxes.find(({ id }) => id === `host/${host}`)!;
  const problems = () =>
    VIEWS.flatMap((view) => draw(view).boxes.filter(({ tone }) => isProblem(tone)));

  for (const drawing of [...VIEWS.map(draw), drawTopology(scene(), SIZES['1366×768'])]) {
    expect(card(drawing, 'spare-1').label).toBe('spare-1: empty host');
  }
  expect(problems()).toEqual([]);

  const [join] = shell(session, 'kubeadm token create --print-join-command', 'cp-1');
  const key = shell(session, 'kubeadm init phase upload-certs --upload-certs', 'cp-1').at(-1);
  const install = 'apt-get update && apt-get install -y kubelet kubeadm';
  shell(session, `${install} && ${join} --control-plane --certificate-key ${key}`, 'spare-1');
  shell(session, `${install} && ${join} && sleep 40`, 'spare-2');

  const joined = draw('architecture');
  expect(card(joined, 'spare-1')).toMatchObject({
    label: 'spare-1: control plane, Ready',
    y: card(joined, 'cp-1').y,
  });
  expect(card(joined, 'spare-2')).toMatchObject({
    label: 'spare-2: worker node, Ready',
    y: card(joined, 'worker-1').y,
  });
  const member = joined.boxes.find(({ id }) => id === 'component/spare-1/etcd');
  expect(member?.label).toMatch(/follower/);
  expect(problems()).toEqual([]);
  expect(VIEWS.flatMap((view) => geometryFlaws(draw(view)))).toEqual([]);
});
