import { expect, test } from 'vitest';
import { stackedTopology } from '../../../labs/topology/spec.ts';
import { hideComponents } from '../../../src/diagram/hide-components.ts';
import { drawView } from '../../../src/diagram/index.ts';
import { outlineCards, outlineDrawing } from '../../../src/diagram/text-form.ts';
import { drawTopology } from '../../../src/diagram/topology.ts';
import { fakeScene } from './fake-scene.ts';
import { SIZES } from './sizes.ts';

const size = SIZES['1366×768'];
const healthy = fakeScene(stackedTopology(1, 2), 'healthy', 1);
const stopped = fakeScene(stackedTopology(1, 2), 'stopped', 1);

test('says what’s wrong first, then what runs on each host', () => {
  const [problems, ...rest] = outlineDrawing(drawView('architecture', stopped, size));
  expect(problems!.lines).toContain('kubelet on worker-1: stopped');
  const { lines } = rest.find(({ heading }) => heading.includes('worker-2'))!;
  expect(lines.join('\n')).toMatch(/kubelet on worker-2[^]*Pod /);
  expect(lines.join()).not.toContain('worker-1');
});

test.each(['architecture', 'workloads', 'network'] as const)('has every box of %s', (view) => {
  const drawing = drawView(view, healthy, size);
  const text = outlineDrawing(drawing).flatMap(({ heading, lines }) => [heading, ...lines]);
  for (const { label } of drawing.boxes) if (label) expect(text).toContain(label);
});

test('doesn’t name a component that isn’t introduced yet', () => {
  const drawing = hideComponents(drawView('architecture', healthy, size), ['kube-scheduler']);
  const text = JSON.stringify(outlineDrawing(drawing));
  expect(text).not.toMatch(/scheduler|later/);
  expect(text).toContain('kube-controller-manager');
});

test('an incident’s topology reads the same whatever is broken', () => {
  const [broken, whole] = [stopped, healthy].map((one) => outlineCards(drawTopology(one, size)));
  expect(broken).toEqual(whole);
  expect(JSON.stringify(broken)).not.toMatch(/Ready|running|healthy/i);
});
