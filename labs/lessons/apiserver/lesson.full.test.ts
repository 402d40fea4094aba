import { expect, test } from 'vitest';
import { stopComponent } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import {
  fail,
  openLab,
  testMistakes,
  testSolveAfter,
  testValidSolutions,
  testWrongSolutions,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';

const STOP_NGINX = "ssh worker-1 'crictl stop $(crictl ps --name nginx -q)'";

testValidSolutions(lesson, [
  {
    what: 'a container that restarts late because of its back-off',
    step: 'shut',
    runs: [
      ...type(`${STOP_NGINX}; sleep 15`, `${STOP_NGINX}; sleep 30`, stopComponent('apiserver')),
      fail(`${STOP_NGINX}; sleep 15; curl worker-1`, 'Failed to connect'),
      ...type('sleep 30; curl worker-1'),
    ],
  },
]);

testWrongSolutions(lesson, [
  {
    what: 'a watch that ended before the object was created',
    step: 'watch',
    runs: type('timeout 5 kubectl get configmaps --watch &', 'sleep 9', 'kubectl create cm menu'),
  },
]);

testSolveAfter(lesson, [
  {
    what: 'deleting the website’s pods',
    step: 'shut',
    runs: type('kubectl delete pod web-1 web-2; sleep 5'),
  },
]);

testMistakes(lesson, [
  {
    step: 'right',
    command:
      'kubectl create clusterrole node-reader --verb=get --resource=pods; ' +
      'kubectl create clusterrolebinding alice-reads-nodes --clusterrole=node-reader --user=alcie',
    advice: 'both `get` and `list` on `nodes`',
  },
]);

sampled(test)(
  'a create that fails on a duplicate name doesn’t pass the validation step',
  async () => {
    const { run } = await openLab(lesson);
    const create = (name: string): string =>
      `kubectl create configmap ${name} --from-literal=A_B=c`;
    const read = 'ssh cp-1 etcdctl get /registry/configmaps --prefix --keys-only';
    expect(run('checked', create('menu'), create('menu'))).toContain('one that is invalid');
    expect(run('checked', read)).not.toBe('passed');
    expect(run('checked', create('Menu'), create('lunch'), create('lunch'))).toBe('passed');
  },
);

const role = (verbs: string): string =>
  `kubectl create clusterrole pods --verb=${verbs} --resource=pods`;
const bind = (flags: string): string => `kubectl create rolebinding b -n kube-system ${flags}`;
const bindBob = bind('--clusterrole=pods --user=bob');

testAttempts(lesson, [
  { what: 'a ClusterRole bound in the namespace', lines: [role('get,list,watch'), bindBob] },
  { what: 'no watch verb', lines: [role('get,list'), bindBob], refusal: 'still forbidden' },
  { what: 'a role with every verb', lines: [role("'*'"), bindBob], refusal: 'more than read' },
  { what: 'the view role', lines: [bind('--clusterrole=view --user=bob')], refusal: 'than pods' },
  {
    what: 'a ClusterRoleBinding',
    lines: [
      role('list,watch'),
      'kubectl create clusterrolebinding b --clusterrole=pods --user=bob',
    ],
    refusal: 'every namespace',
    needsCleanup: true,
  },
  {
    what: 'a grant to all users',
    lines: [role('list,watch'), bind('--clusterrole=pods --group=system:authenticated')],
    refusal: 'every user',
    needsCleanup: true,
  },
]);

testKeyMoment(lesson, {
  step: 'shut',
  cause: /kube-apiserver on cp-1: stopped/,
  effect: /kubectl on workstation: no API/,
});
