// Plays the operator article's demo, and checks that the operator causes what it shows.
import { expect, test } from 'vitest';
import { playControls } from '../../../labs/host/demo/figure.ts';
import { claimsOfPage, expectSameInPlayground, open, podsIn, shell, solve, watch } from './play.ts';

const says = claimsOfPage('write-operator');
const OWNER = "kubectl get deployment hello -o jsonpath='{.metadata.ownerReferences[0].kind}'";

test('the operator keeps a Deployment for a Website, and nothing else does', async () => {
  const run = await open('operator');
  const listPods = (): string[] => podsIn(run).map(({ name }) => name);
  expect(run.state.scene.cluster!.programs).toMatchObject([
    { name: 'operator.ts', status: 'running' },
  ]);
  solve(run);
  says('For each Website, the operator creates and manages a Deployment');
  const first = listPods();
  expect(first).toHaveLength(2);

  playControls(run, 'delete');
  expect(run.status.text).toContain('put the Deployment back');
  expect(listPods().filter((name) => !first.includes(name))).toHaveLength(2);
  await expectSameInPlayground(run);
  expect(shell(run, OWNER).output).toContain('Website');

  shell(run, 'kill %1');
  playControls(run, 'delete');
  watch(run, 10);
  expect(listPods()).toEqual([]);
});
