import { expect, test } from 'vitest';
import type { RequestState } from '../../../labs/observers/state/state-shape.ts';
import { stackedTopology } from '../../../labs/topology/spec.ts';
import { drawStep } from '../../../src/diagram/index.ts';
import { addCustomerRequest } from '../../../src/diagram/customer-request.ts';
import { fakeScene } from './fake-scene.ts';
import { geometryFlaws, touches } from './geometry-flaws.ts';

/** The diagram's room in Present, at 1280×720 and at 1024×768. */
const SIZES = [
  { width: 824, height: 280 },
  { width: 660, height: 320 },
];
const scene = fakeScene(stackedTopology(1, 2), 'healthy', 1);
const podOn = (node: string) => scene.cluster!.pods.find((one) => one.node === node)!;

function draw(size: (typeof SIZES)[number], change: Partial<RequestState>, step = {}) {
  const request = { ...scene.cluster!.requests[0]!, host: 'workstation', result: 'ok' } as const;
  const cluster = { ...scene.cluster!, requests: [{ ...request, via: 'worker-1', ...change }] };
  const plain = drawStep('architecture', scene, size, step);
  return { plain, drawing: addCustomerRequest(plain, cluster) };
}

test.each(SIZES.flatMap((size) => ['worker-1', 'worker-2'].map((node) => ({ node, size }))))(
  'the arrow goes from the customer to the pod on $node, in $size.width px',
  ({ node, size }) => {
    const { drawing } = draw(size, { target: podOn(node).ip! });
    const { points } = drawing.lines.find(({ kind }) => kind === 'request')!;
    const at = (point: number) =>
      drawing.boxes.filter((box) => box.kind !== 'card' && touches(box, points.at(point)!));
    expect(at(0).map(({ texts }) => texts[0]!.text)).toEqual(['customer']);
    expect(at(-1).map(({ target }) => target)).toMatchObject([{ name: podOn(node).name }]);
    const balancer = drawing.boxes.find(({ id }) => id.endsWith('haproxy'))!;
    for (const [, y] of points) expect(y).toBeGreaterThan(balancer.y + balancer.height);
  },
);

test.each(SIZES)('a focus has room for the customer too, in $width px', (size) => {
  const { ip, name } = podOn('worker-1');
  const { drawing } = draw(size, { target: ip! }, { focus: ['kube-apiserver', 'etcd', 'pods'] });
  const { points } = drawing.lines.find(({ kind }) => kind === 'request')!;
  expect(
    touches(
      drawing.boxes.find(({ id }) => id.endsWith(name))!,
      points.at(-1)!,
    ),
  ).toBe(true);
  expect(geometryFlaws(drawing)).toEqual([]);
});

test('nothing is drawn for a request that failed, or where there’s no room', () => {
  const target = podOn('worker-2').ip!;
  for (const { drawing, plain } of [
    draw(SIZES[0]!, { target, result: 'failed' }),
    draw({ width: 320, height: 600 }, { target }),
  ])
    expect(drawing).toBe(plain);
});
