/*
 * Tests how the reader's programs appear in the diagram and in traces. The tests share one cluster
 * and run in order.
 */
import { beforeAll, expect, test } from 'vitest';
import type { Scene } from '../../labs/host/protocol/protocol.ts';
import { detailsOf } from '../../src/lab/inspector/details/index.ts';
import { followEvents } from '../../labs/observers/history/events/index.ts';
import { drawView } from '../../src/diagram/index.ts';
import { targetId } from '../../src/diagram/target.ts';
import { geometryFlaws } from '../site/diagram/geometry-flaws.ts';
import { SIZES } from '../site/diagram/sizes.ts';
import { TracedLab } from './reporter/traced-lab.ts';

const lab = new TracedLab();
const PODS = '/api/v1/namespaces/default/pods';
const runPod = (name: string): string =>
  `kubectl run ${name} --image=nginx --overrides='{"spec":{"schedulerName":"mine"}}'`;

function scene(of = lab): Scene {
  const replies = of.all('scene');
  const cluster = Object.assign({}, ...replies.map((reply) => reply.cluster));
  return { ...replies.at(-1)!.scene, cluster };
}

function labels(view: 'architecture' | 'workloads', of = lab): string[] {
  return drawView(view, scene(of), SIZES['1366×768']).boxes.map(({ label }) => label);
}

/** A request from a program outside the lab, as a WebContainer forwards it. */
function request(id: number, method: string, path: string, body?: object): void {
  const headers = {
    host: 'localhost:8001',
    'user-agent': 'outside.ts/v1 (exercise)',
    'content-type': 'application/json',
  };
  lab.send({
    type: 'http',
    id,
    method,
    path,
    headers,
    ...(body && { body: JSON.stringify(body) }),
  });
  lab.pass(4_000);
}

beforeAll(() => lab.open({ lesson: 'names' }));

test('a pod for another scheduler is shown waiting for it', () => {
  expect(lab.trace(runPod('a')).at(-1)).toMatch(/^✕ No scheduler named mine responds/);
  expect(labels('workloads').join('\n')).toMatch(/^mine.*no response/m);
});

test('an outside program is drawn once it watches, and the trace waits on it', () => {
  request(1, 'GET', '/api/v1/pods?watch=true');
  expect(scene().cluster!.programs).toMatchObject([
    { name: 'outside.ts', status: 'running', isExternal: true, watches: ['pods'], writes: 0 },
  ]);
  for (const view of ['architecture', 'workloads'] as const)
    expect(labels(view).join('\n')).toContain('Your program outside.ts');
  expect(lab.sentences.at(-1)).toBe(
    '✕ Your outside.ts has written nothing, so the pod stays Pending with no node.',
  );
});

test('the program’s binding continues the trace, and is counted once', () => {
  const binding = { metadata: { name: 'a' }, target: { kind: 'Node', name: 'worker-2' } };
  request(2, 'POST', `${PODS}/a/binding`, { apiVersion: 'v1', kind: 'Binding', ...binding });
  expect(lab.sentences[2]).toBe('Your outside.ts assigns a pod to worker-2.');
  expect(lab.latest!.hops[2]!.path.map(targetId)).toEqual([
    'program/outside.ts',
    'component/lb/haproxy',
    'component/cp-1/kube-apiserver',
  ]);
  request(3, 'POST', `${PODS}/a/binding`, { apiVersion: 'v1', kind: 'Binding', ...binding });
  const { facts } = detailsOf(scene(), { type: 'program', name: 'outside.ts' })!;
  const shown = Object.fromEntries(facts.map(({ label, values }) => [label, values[0]?.text]));
  expect(shown['Writes']).toBe('1');
  expect(shown['Last error']).toMatch(/binding → 409/);
});

test('the program is shown as stopped once its watch ends', () => {
  lab.send({ type: 'http-cancel', id: 1 });
  lab.pass(12_000);
  expect(scene().cluster!.programs).toMatchObject([{ status: 'stopped', watches: [] }]);
  expect(lab.trace(runPod('b')).at(-1)).toMatch(/^✕ Your outside.ts is stopped/);
});

test('a trace stuck at a custom resource continues when an operator starts', async () => {
  const own = new TracedLab();
  await own.open({ lesson: 'write-operator' });
  own.run('kubectl apply -f website-crd.yaml');
  expect(own.trace('kubectl apply -f website.yaml').at(-1)).toBe(
    '✕ No controller responds, so nothing acts on the Website.',
  );
  const sentences = own.run('node solutions/operator.ts &', 15);
  expect(sentences).toContain('Your operator.ts sees the change and creates a Deployment.');
  expect(sentences).toContain('The ReplicaSet controller sees the change and creates 2 pods.');
  expect(sentences).toContain('Your operator.ts updates the status of a Website.');
  const [running] = scene(own).cluster!.programs!;
  expect(running).toMatchObject({ isExternal: false, watches: ['websites', 'deployments'] });
  expect(labels('workloads', own)).toContainEqual(expect.stringContaining('program operator.ts'));
  for (const size of Object.values(SIZES))
    expect(geometryFlaws(drawView('workloads', scene(own), size))).toEqual([]);
  const before = scene(own);
  own.run('pkill node', 1);
  expect(followEvents()(before, scene(own)).map(({ text }) => text)).toContain(
    'Your operator.ts is stopped.',
  );

  own.run('cp solutions/operator.ts mine.ts; node --watch mine.ts &', 3);
  expect(scene(own).cluster!.programs).toMatchObject([{ name: 'mine.ts', status: 'running' }]);
  own.run("echo 'oops(' >> mine.ts", 3);
  expect(scene(own).cluster!.programs).toMatchObject([{ status: 'stopped' }]);
  own.run('cp solutions/operator.ts mine.ts', 3);
  expect(scene(own).cluster!.programs).toMatchObject([{ status: 'running' }]);
});
