import { describe, expect, test } from 'vitest';
import { playgrounds } from '../../../labs/lessons/playground/lesson.ts';
import { externalTopology, stackedTopology, virtualTopology } from '../../../labs/topology/spec.ts';
import type { TopologySpec } from '../../../labs/topology/spec.ts';
import { drawView } from '../../../src/diagram/index.ts';
import type { Drawing } from '../../../src/diagram/shapes/shapes.ts';
import { targetId } from '../../../src/diagram/target.ts';
import { sampled } from '../../sampling.ts';
import { geometryFlaws, touches } from './geometry-flaws.ts';
import { fakeScene, type Health } from './fake-scene.ts';
import { SIZES, VIEWS } from './sizes.ts';

const shipped = playgrounds
  .map(({ topology }) => topology)
  .filter(({ profile }) => profile !== 'etcd');
/** Between them, these cover every count of control-plane nodes, workers and etcd members. */
const teams = Array.from({ length: 10 }, (_, workers) => [
  stackedTopology((workers % 7) + 1, workers),
  externalTopology(((workers + 3) % 7) + 1, 7 - (workers % 7), workers),
  virtualTopology(((workers + 2) % 7) + 1, workers),
]).flat();
/** Every seventh has each kind of topology, at sizes from the smallest up. */
const sampledTeams = sampled(teams, { ci: (_, at) => at % 7 === 0 });
const CASES: readonly (readonly [Health, number])[] = [
  ['healthy', 0],
  ['healthy', 3],
  ['stopped', 4],
  ['crashing', 1],
  ['partitioned', 40],
  ['off', 2],
];

function flawsOf(topology: TopologySpec): string[] {
  return CASES.flatMap(([health, pods]) => {
    const scene = fakeScene(topology, health, pods);
    return VIEWS.flatMap((view) =>
      Object.entries(SIZES).flatMap(([name, size]) => {
        const drawing = drawView(view, scene, size);
        const flaws = [...geometryFlaws(drawing), ...looseEnds(drawing)];
        if (drawing.width > size.width) flaws.push('too wide');
        return flaws.map((flaw) => `${view}, ${name}, ${health} with ${pods} pods: ${flaw}`);
      }),
    );
  });
}

/** Finds arrows that don't end at the component they call. */
function looseEnds({ boxes, lines }: Drawing): string[] {
  return lines.flatMap(({ hasArrow, id, points, target }) => {
    if (target?.type !== 'connection' || !hasArrow) return [];
    const server = targetId({ type: 'component', ...target.to });
    const ends = boxes.filter((box) => box.id === server || box.id === 'Load balancer IP');
    return ends.some((box) => touches(box, points.at(-1)!)) ? [] : [`${id} ends nowhere`];
  });
}

describe.each([...shipped, ...sampledTeams].map((one) => [one.name, one] as const))(
  'the diagram of the %s topology',
  (_, topology) => {
    test('has nothing overlapping, clipped or crossed in any view and size', () => {
      expect(flawsOf(topology)).toEqual([]);
    });

    test('keeps hosts and components in place when they fail', () => {
      const places = (health: Health): string[] =>
        VIEWS.flatMap((view) =>
          drawView(view, fakeScene(topology, health, 2), SIZES['1366×768'])
            .boxes.filter(({ kind }) => kind === 'card' || kind === 'component')
            .map(({ height, width, x, y }) => [x, y, width, height].join()),
        );
      expect(places('off')).toEqual(places('healthy'));
      expect(places('partitioned')).toEqual(places('healthy'));
    });
  },
);

test.each(['1366×641', '1366×768', '1920×1080', '390×844'] as const)(
  'the playground clusters need no scrolling at %s',
  (name) => {
    const tooTall = shipped.flatMap((topology) =>
      VIEWS.map(
        (view) =>
          [view, drawView(view, fakeScene(topology, 'healthy', 3), SIZES[name]).height] as const,
      )
        .filter(([, height]) => height > SIZES[name].height)
        .map(([view, height]) => `${topology.name} ${view}: ${height}`),
    );
    expect(tooTall).toEqual([]);
  },
);

test.each(VIEWS)(
  'the %s view shows every worker of a large cluster, and which are down',
  (view) => {
    const topology = shipped.find(({ name }) => name === 'manifests')!;
    const scene = fakeScene(topology, 'healthy', 3);
    const machines = scene.machines.map((one) => ({ ...one, isOn: one.name !== 'worker-5' }));
    const { boxes } = drawView(view, { ...scene, machines }, SIZES['1366×768']);
    const tones = [1, 2, 3, 4, 5, 6].map(
      (n) => boxes.find(({ id }) => id === `host/worker-${n}`)?.tone,
    );
    expect(tones).toEqual(['normal', 'normal', 'normal', 'normal', 'fault', 'normal']);
  },
);

test.each([1, 2])('%i of the reader’s programs fit beside kubectl in every cluster', (count) => {
  const programs = ['scheduler.ts', 'a-program-with-a-long-name.ts'].slice(0, count).map(
    (name) =>
      ({
        name,
        status: 'running',
        isExternal: false,
        watches: [],
        writes: 1,
        bindings: 1,
      }) as const,
  );
  const flaws = [...shipped, ...sampledTeams].flatMap((topology) => {
    const scene = fakeScene(topology, 'healthy', 3);
    return Object.entries(SIZES).flatMap(([name, size]) => {
      const cluster = { ...scene.cluster!, programs };
      const drawing = drawView('architecture', { ...scene, cluster }, size);
      const drawn = drawing.boxes.filter(({ target }) => target?.type === 'program');
      return [...geometryFlaws(drawing), ...(drawn.length === count ? [] : ['not drawn'])].map(
        (flaw) => `${topology.name}, ${name}: ${flaw}`,
      );
    });
  });
  expect(flaws).toEqual([]);
});
