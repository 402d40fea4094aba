import { expect, test } from 'vitest';
import { followText } from '../../../tests/lessons/chapter-reader.ts';
import { DEPLOY_SHOP } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { explainUnpassedStep } from '../../../tests/lessons/selected-lessons.ts';
import { openLab } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { sampled } from '../../../tests/sampling.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { lesson } from './lesson.ts';

sampled(test)('two successful updates don’t count as a rollback', async () => {
  const { run } = await openLab(lesson);
  const update = (tag: string): string =>
    `kubectl set image deploy/shop nginx=nginx:${tag}; sleep 20`;
  expect(run('undo', DEPLOY_SHOP, update('1.27'), update('1.28'))).toContain(
    'starts with a rollout that’s stuck',
  );
});

test('Solve creates the budget once for a drain in a new cluster', async () => {
  const session = await openSession({ lesson, passed: ['update', 'stuck', 'undo', 'budget'] });
  playStep(session, 'drain');
  expect(explainUnpassedStep(session, 'drain')).toBe('');
  expect(session.commands.filter(({ line }) => line.includes('create pdb'))).toHaveLength(1);
});

test.each(['rollout restart deployment shop', 'set image deployment/shop nginx=nginx:1.27'])(
  'the adoption doesn’t start with orphans that it would replace, after %s',
  async (change) => {
    const passed = ['update', 'stuck', 'undo', 'budget', 'drain', 'orphan'];
    const session = await openSession({ lesson, passed });
    const command =
      `kubectl create deployment shop --image=nginx:1.28 --replicas=4; sleep 10; ` +
      `kubectl ${change}; sleep 30; kubectl delete deployment shop --cascade=orphan; sleep 2`;
    expect(followText(session, [{ run: { command, fails: '' } }], 0)).toEqual([]);
    expect(session.checkSteps().find(({ id }) => id === 'adopt')?.why).toContain('unmodified');
    playStep(session, 'adopt');
    expect(explainUnpassedStep(session, 'adopt')).toBe('');
    expect(session.commands.some(({ line }) => line.includes('delete deployment,rs'))).toBe(true);
  },
);

const DRAIN = 'kubectl drain worker-1 --ignore-daemonsets --force';

sampled(test)('the rollouts lab explains each mistake, and Solve recovers from it', async () => {
  const session = await openSession({ lesson });
  const adviceAfter = (command: string): string => {
    expect(followText(session, [{ run: { command, fails: '' } }], 0)).toEqual([]);
    return session.checkSteps().find(({ state }) => state === 'current')?.why ?? '';
  };
  const solve = (step: string): void => {
    playStep(session, step);
    expect(explainUnpassedStep(session, step)).toBe('');
  };

  const create = 'kubectl create deployment shop --image=nginx:1.27 --replicas=4; sleep 10';
  expect(adviceAfter(create)).toContain('Change the image');
  solve('update');

  const good = 'kubectl set image deployment/shop nginx=nginx:1.27; sleep 10; kubectl get pods';
  expect(adviceAfter(good)).toContain('not `nginx:1.82`');
  solve('stuck');

  // After a second bad release, a plain undo only returns to the first one.
  adviceAfter('kubectl set image deployment/shop nginx=nginx:1.83; sleep 10');
  expect(adviceAfter('kubectl rollout undo deployment shop; sleep 10')).toContain('be pulled');
  solve('undo');

  expect(adviceAfter(`${DRAIN} --dry-run=client`)).toContain('needs the PodDisruptionBudget');
  const strict = 'kubectl create pdb shop --selector=app=shop --min-available=4';
  expect(adviceAfter(`kubectl cordon worker-1; ${strict}`)).toContain('Drain the node');
  expect(adviceAfter(`${DRAIN} --timeout=10s`)).toContain('how many disruptions');
  solve('budget');

  expect(adviceAfter(`${DRAIN} --disable-eviction`)).toContain('Change the budget');
  expect(adviceAfter('kubectl create pdb two --selector=app=shop --min-available=3')).toContain(
    'Two budgets',
  );
  expect(adviceAfter('kubectl delete pdb --all')).toContain('No PodDisruptionBudget');
  const lax = 'kubectl create pdb shop --selector=app=shop --min-available=1; sleep 2';
  expect(adviceAfter(lax)).toContain('more than one pod');
  solve('drain');

  expect(adviceAfter('kubectl delete deployment shop; kubectl get rs')).toContain(
    'Create it again',
  );
  solve('orphan');

  expect(adviceAfter('kubectl create deployment shop --image=nginx:1.28')).toContain(
    'asks for 1 replica, not 4',
  );
  solve('adopt');

  const [hold, remove, look] = lesson.words.steps.find(({ id }) => id === 'held')!.solution;
  const empty = `kubectl patch cm held -p '{"metadata":{"finalizers":[]}}'`;
  expect(adviceAfter([hold, remove, look, empty].join('; '))).toContain('`null`');
  solve('held');

  expect(adviceAfter('kubectl delete ns staging --force --timeout=20s')).toContain('Terminating');
  solve('finalizer');
});

const removeFinalizer =
  'kubectl patch configmap dns-record -n staging --type=json ' +
  `-p '[{"op":"remove","path":"/metadata/finalizers"}]'`;

testAttempts(lesson, [
  { what: 'removing the finalizer first', lines: [removeFinalizer, 'kubectl delete ns staging'] },
  {
    what: 'deleting the namespace’s key from etcd',
    lines: [
      'kubectl delete ns staging --timeout=15s',
      'ssh cp-1 etcdctl del /registry/namespaces/staging',
    ],
    refusal: 'left an object in etcd',
    needsCleanup: true,
  },
]);

testKeyMoment(lesson, { step: 'stuck', cause: /ImagePull/, effect: /2 of 4 updated, 3 ready/ });
