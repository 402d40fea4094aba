// Where the reader chooses the hosts or the design, a task's text and help assume no choice.
import { expect, test } from 'vitest';
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import { checksOf } from '../../../labs/lessons/kit/tasks/declare.ts';
import { designs } from '../../../labs/lessons/essentials-five-nodes/steps.ts';
import { labs } from '../../../labs/lessons/index.ts';
import { findTarget } from '../../../src/chapter/stepper/task-subjects.ts';

const NODES = ['cp-1', 'cp-2', 'cp-3'];

const tasks = labs.flatMap(({ declared = [], words }) =>
  declared.flatMap((step) =>
    step.tasks.map((task) => ({ ...task, name: `${words.id} ${step.id} ${task.id}` })),
  ),
);
const selectOf = (name: string): string =>
  tasks.find((task) => task.name === `essentials-stacked ${name}`)!.select!;

test('a hint names no host if that depends on what the reader chose', () => {
  const chosen = tasks.filter(({ name, ...task }) =>
    checksOf(task).some(({ target }) => {
      if (target?.kind === 'component') return !target.hosts.length && target.state === 'running';
      return target?.kind === 'power' && !target.hosts.length && name.startsWith('essentials-');
    }),
  );
  expect(chosen.length).toBeGreaterThan(5);
  const fixed = chosen.filter(({ hint }) => /\b(cp|etcd|worker)-\d/.test(hint));
  expect(fixed.map(({ name }) => name)).toEqual([]);
});

test.each(NODES)('“Select it” finds the component that was stopped on %s', (stopped) => {
  const steps = { 'api-servers': 'kube-apiserver', 'leader-election': 'kube-controller-manager' };
  for (const [step, name] of Object.entries(steps)) {
    const components = NODES.map((host) => ({
      host,
      name,
      status: host === stopped ? 'stopped' : 'running',
    }));
    const scene = { cluster: { components } } as unknown as Scene;
    expect(findTarget(selectOf(`${step} start`), scene)).toMatchObject({ host: stopped, name });
  }
});

test.each(NODES)('“Select it” finds a second node that’s still on after %s', (off) => {
  const machines = NODES.map((name) => ({ name, isOn: name !== off }));
  const target = findTarget(selectOf('stacked two-off'), { machines } as unknown as Scene);
  expect(
    NODES.filter((name) => name !== off).map((host) => ({ type: 'host', host })),
  ).toContainEqual(target);
});

test('no task gives away that a design is wrong before the reader has tested it', () => {
  const texts = designs.flatMap(({ steps }) => steps[0]!.tasks!.map(({ text }) => text));
  expect(texts).toHaveLength(9);
  expect(texts.filter((text) => /move on|(a|another|better|right) design/i.test(text))).toEqual([]);
});
