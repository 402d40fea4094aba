import { expect, test } from 'vitest';
import {
  externalTopology,
  stackedTopology,
  virtualTopology,
  zonedTopology,
} from '../../../labs/topology/spec.ts';
import { drawTopology, summarizeTopology } from '../../../src/diagram/topology.ts';
import { geometryFlaws } from './geometry-flaws.ts';
import { fakeScene } from './fake-scene.ts';

const topologies = Object.entries({
  single: stackedTopology(1, 2),
  stacked: stackedTopology(3, 2),
  external: externalTopology(2, 3, 2),
  virtual: virtualTopology(3, 2),
  zoned: zonedTopology(3),
});
const sizes = [
  { width: 787, height: 304 },
  { width: 366, height: 520 },
];
const STATUS = /Ready|Running|leader|follower|standby|quorum|healthy|holder|registered|\d up/;

test.each(topologies)(
  'the %s topology figure looks the same whatever is broken',
  (_name, topology) => {
    const healthy = drawTopology(fakeScene(topology, 'healthy', 0), sizes[0]!);
    for (const health of ['stopped', 'crashing', 'partitioned', 'off'] as const) {
      expect(drawTopology(fakeScene(topology, health, 4), sizes[0]!)).toEqual(healthy);
    }
  },
);

test.each(topologies)(
  'the %s topology figure names each host and shows no status',
  (_name, topology) => {
    for (const size of sizes) {
      const drawing = drawTopology(fakeScene(topology, 'healthy', 2), size);
      const summary = summarizeTopology(drawing);
      const texts = drawing.boxes.flatMap((box) => [
        box.label,
        ...box.texts.map(({ text }) => text),
      ]);
      const labels = drawing.lines.map(({ label }) => label);
      expect([summary, ...texts, ...labels].join('\n')).not.toMatch(STATUS);
      expect(drawing.boxes.filter(({ tone }) => !['normal', 'inactive'].includes(tone))).toEqual(
        [],
      );
      for (const { name, role } of topology.machines) {
        if (role !== 'workstation') expect(summary).toContain(` on ${name}`);
      }
      expect(geometryFlaws(drawing)).toEqual([]);
    }
  },
);
