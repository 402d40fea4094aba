import { expect, test } from 'vitest';
import { followText } from '../../../tests/lessons/chapter-reader.ts';
import {
  CREATE_WITH_TYPO,
  createDeployment,
  DEPLOY_SHOP,
  MANIFESTS,
  runningPod,
  stopComponent,
  TYPO_ADVICE,
} from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { explainUnpassedStep } from '../../../tests/lessons/selected-lessons.ts';
import {
  adviceOf,
  fail,
  openAfter,
  openLab,
  testMistakes,
  testNearMisses,
  testSolveAfter,
  testValidSolutions,
  testWrongSolutions,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { sampled } from '../../../tests/sampling.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { lesson } from './lesson.ts';

testValidSolutions(lesson, [
  {
    what: 'a command line that creates the Deployment, then fails',
    step: 'wish',
    runs: [
      fail(`${DEPLOY_SHOP}; cat missing`, 'No such file'),
      ...type('sleep 5; kubectl get pods'),
    ],
  },
  {
    what: '`kubectl get all` as the list of pods',
    step: 'wish',
    runs: type('kubectl create deploy shop --image nginx --replicas 3; sleep 5', 'kubectl get all'),
  },
  {
    what: 'a fourth replica created once the controller manager is back',
    step: 'no-node',
    runs: type(
      DEPLOY_SHOP,
      stopComponent('scheduler'),
      stopComponent('controller-manager'),
      'kubectl scale deploy/shop --replicas 4',
      'ssh cp-1 mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/; sleep 40',
      'kubectl get pod',
    ),
  },
]);

testWrongSolutions(lesson, [
  {
    what: 'a single replica',
    step: 'wish',
    runs: type('kubectl create deployment shop --image=nginx; sleep 5; kubectl get pods'),
  },
  {
    what: 'an image that doesn’t exist',
    step: 'wish',
    runs: type(
      'kubectl create deployment shop --image=ngnix --replicas=3; sleep 5; kubectl get pods',
    ),
  },
  {
    what: 'a ConfigMap instead of a Deployment',
    step: 'wish',
    runs: type('kubectl create configmap shop', 'kubectl get pods'),
  },
  {
    what: 'a fourth replica that was already running',
    step: 'no-node',
    runs: type(
      DEPLOY_SHOP,
      'kubectl scale deployment shop --replicas=4; sleep 5',
      stopComponent('scheduler'),
      'kubectl scale deployment shop --replicas=4; kubectl get pods',
    ),
  },
  {
    what: 'deleting the Deployment instead of a pod',
    step: 'unnoticed',
    runs: type(
      DEPLOY_SHOP,
      stopComponent('controller-manager'),
      'kubectl delete deploy shop; kubectl get pods',
    ),
  },
]);

testSolveAfter(lesson, [
  {
    what: 'deleting every pod while nothing can replace them',
    step: 'visitor',
    runs: type(
      DEPLOY_SHOP,
      stopComponent('scheduler'),
      stopComponent('controller-manager'),
      'kubectl delete pods -l app=shop',
    ),
  },
  {
    what: 'scaling to four replicas in advance',
    step: 'no-node',
    runs: type(DEPLOY_SHOP, 'kubectl scale deployment shop --replicas=4'),
  },
]);

test('a watch interrupted with ^C counts as listing the pods', async () => {
  const session = await openSession({ lesson });
  expect(followText(session, [{ run: type(DEPLOY_SHOP)[0]! }], 0)).toEqual([]);
  for (const text of ['kubectl get pods -w\r', '\u0003']) {
    expect(session.checkSteps()[0]?.state).toBe('current');
    session.input({ type: 'type', terminal: 'workstation', text });
    session.advance(session.nowUs + 5 * SECOND, Number.MAX_SAFE_INTEGER);
  }
  expect(session.checkSteps()[0]?.state).toBe('passed');
});

testMistakes(lesson, [
  { step: 'wish', command: CREATE_WITH_TYPO, advice: TYPO_ADVICE },
  {
    step: 'wish',
    command: 'kubectl create deployment shop --image=nginx',
    advice: 'asks for 1 replica, not 3',
  },
  { step: 'visitor', command: CREATE_WITH_TYPO, advice: TYPO_ADVICE },
]);

test('the command that the check suggests for a mistyped image fixes the step', async () => {
  const session = await openAfter(lesson, 'wish', CREATE_WITH_TYPO);
  const [, fix] = /Run `(.+)`/.exec(adviceOf(session)!)!;
  followText(session, [{ run: { command: `${fix}; sleep 30; kubectl get pods` } }], 0);
  expect(explainUnpassedStep(session, 'wish')).toBe('');
});

test('another image that works is accepted, and Solve keeps it', async () => {
  const command = 'kubectl create deployment shop --image=httpd --replicas=3';
  const session = await openAfter(lesson, 'no-node', command);
  playStep(session, 'no-node');
  expect(explainUnpassedStep(session, 'no-node')).toBe('');
  expect(session.commands.filter(({ line }) => line.includes('delete'))).toEqual([]);
});

test('the step’s card tells the reader when Solve has given up', async () => {
  const taint = 'kubectl taint nodes worker-1 worker-2 closed=yes:NoSchedule';
  const session = await openAfter(lesson, 'wish', taint);
  playStep(session, 'wish');
  expect(adviceOf(session)).toMatch(/^The solution didn’t work.*Some pods aren’t running/);
  followText(session, [{ run: { command: 'kubectl get pods' } }], 0);
  expect(adviceOf(session)).not.toContain('solution');
});

testNearMisses(lesson, [
  {
    step: 'back',
    command:
      'ssh worker-1 systemctl stop kubelet; ssh worker-2 systemctl stop kubelet; ' +
      "ssh cp-1 'mv /root/kube-*.yaml /etc/kubernetes/manifests/'; sleep 60; kubectl get pods",
    advice: '`kubelet` on `worker-1` is stopped',
  },
  {
    step: 'back',
    command: `ssh cp-1 mv /root/kube-apiserver.yaml ${MANIFESTS}/; sleep 60; kubectl get pods`,
    advice: '`kube-controller-manager` is still stopped',
  },
]);

sampled(test)('only a pod that is really gone counts as deleted', async () => {
  const { run } = await openLab(lesson);
  const stop = `ssh cp-1 mv ${MANIFESTS}/kube-controller-manager.yaml /root/`;
  const wait = 'kubectl wait --for=delete pod/kube-controller-manager-cp-1 -n kube-system';
  const list = 'kubectl get pods';
  const before = [DEPLOY_SHOP, stopComponent('scheduler'), stop, wait];
  expect(run('unnoticed', ...before, list)).toContain('Delete one of');
  expect(run('unnoticed', 'kubectl delete pod -l app=shpo')).toContain('matched none');
  expect(run('unnoticed', `kubectl delete pod ${runningPod('shop')}`, list)).toBe('passed');
  // The step that stops the API server was skipped.
  expect(run('back', list)).toContain('starts with `kube-apiserver` stopped');
  const start = `ssh cp-1 'mv /root/kube-*.yaml ${MANIFESTS}/'`;
  expect(run('back', stopComponent('apiserver'), start, 'sleep 60', list)).toBe('passed');
});

const stop = (pod: string): string => `ssh cp-1 mv ${MANIFESTS}/${pod}.yaml /root/; sleep 10`;

const deleteNews = `kubectl delete pod ${runningPod('news')}; sleep 2`;

testAttempts(lesson, [
  {
    what: 'cordoning and freezing instead of stopping',
    lines: [
      createDeployment('news'),
      'kubectl cordon worker-1 worker-2; kubectl scale deployment news --replicas=2; sleep 2',
      'ssh cp-1 pkill -STOP kube-controller',
      'kubectl scale deployment news --replicas=3',
    ],
  },
  {
    what: 'deleting pods instead of scaling',
    lines: [
      createDeployment('news', 3),
      stop('kube-scheduler'),
      deleteNews,
      stop('kube-controller-manager'),
      deleteNews,
    ],
  },
  {
    what: 'stopping both components at once',
    lines: [
      createDeployment('news'),
      stop('kube-scheduler'),
      stop('kube-controller-manager'),
      'kubectl scale deployment news --replicas=3',
    ],
    refusal: '1 running, 0 without a node, 2 not created',
  },
  {
    what: 'a hand-made Pending pod',
    lines: [
      createDeployment('news'),
      stop('kube-scheduler'),
      stop('kube-controller-manager'),
      'kubectl scale deployment news --replicas=3; kubectl run news-2 --image=nginx -l app=news',
    ],
    refusal: 'by hand',
    needsCleanup: true,
  },
]);

testKeyMoment(lesson, {
  step: 'no-node',
  cause: /kube-scheduler on cp-1: stopped/,
  effect: /4 desired, 3 ready/,
});
