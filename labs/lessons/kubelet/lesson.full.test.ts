import { expect, test } from 'vitest';
import {
  CREATE_WITH_TYPO,
  createDeployment,
  DEPLOY_SHOP,
  MANIFESTS,
  patchPodSpec,
  TYPO_ADVICE,
} from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { explainUnpassedStep } from '../../../tests/lessons/selected-lessons.ts';
import {
  on,
  openLab,
  testMistakes,
  testNearMisses,
  testSolveAfter,
  testValidSolutions,
  testWrongSolutions,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { shell } from '../../../tests/observers/observed-lab.ts';
import { sampled } from '../../../tests/sampling.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { lesson } from './lesson.ts';

const curlPodOn = (node: string): string =>
  `curl -s $(kubectl get pods -l app=shop --field-selector=spec.nodeName=${node} ` +
  "-o jsonpath='{.items[0].status.podIP}')";

testValidSolutions(lesson, [
  {
    what: 'a Deployment that’s applied from a file and scaled up',
    step: 'pods',
    runs: type(
      'kubectl create deploy shop --image=nginx --dry-run=client -o yaml > shop.yaml',
      'kubectl apply -f shop.yaml',
      'kubectl scale deployment shop --replicas=3',
      'sleep 5; kubectl get po',
      'ssh worker-1 journalctl -u kubelet -n 3',
    ),
  },
  {
    what: 'a request sent from the worker itself',
    step: 'silent',
    runs: [
      ...on('worker-1', 'systemctl stop kubelet; sleep 60'),
      ...type('kubectl get nodes', 'ssh worker-1 curl localhost'),
    ],
  },
  {
    what: 'stopping the kubelet and waiting six minutes in one line',
    step: 'given-up',
    runs: type(
      `${DEPLOY_SHOP}; sleep 10`,
      'ssh worker-1 systemctl stop kubelet; sleep 380',
      curlPodOn('worker-1'),
    ),
  },
]);

testWrongSolutions(lesson, [
  {
    what: 'a single replica',
    step: 'pods',
    runs: type('kubectl create deployment shop --image=nginx; sleep 5; kubectl get pods'),
  },
  {
    what: 'listing the nodes before the node is NotReady',
    step: 'silent',
    runs: type('ssh worker-1 systemctl stop kubelet', 'kubectl get nodes', 'curl http://worker-1/'),
  },
  {
    what: 'a request to the healthy node',
    step: 'given-up',
    runs: type('ssh worker-1 systemctl stop kubelet', 'sleep 380', 'curl worker-2'),
  },
]);

testSolveAfter(lesson, [
  {
    what: 'deleting the website’s pods',
    step: 'silent',
    runs: type('kubectl delete pod web-1 web-2; sleep 5'),
  },
  {
    what: 'deleting the website’s pods',
    step: 'given-up',
    runs: type('kubectl delete pod web-1 web-2; sleep 5'),
  },
  {
    what: 'a stopped kubelet left all replicas on one node',
    step: 'pods',
    runs: type(`ssh worker-1 systemctl stop kubelet; sleep 60; ${DEPLOY_SHOP}`),
  },
]);

testMistakes(lesson, [{ step: 'pods', command: CREATE_WITH_TYPO, advice: TYPO_ADVICE }]);

testNearMisses(lesson, [
  {
    step: 'given-up',
    command: 'kubectl delete deployment shop; sleep 5',
    advice: 'starts with `shop` replicas on both workers',
  },
  {
    step: 'pods',
    command:
      'ssh worker-1 systemctl stop kubelet; sleep 60; ' +
      'kubectl create deployment shop --image=nginx --replicas=3; sleep 5; ' +
      'ssh worker-1 systemctl start kubelet; sleep 20; kubectl get pods',
    advice: 'Delete the pods so that they spread over both',
  },
]);

sampled(test)('each task says what is missing when the reader comes close', async () => {
  const { run } = await openLab(lesson);
  expect(run('pods', DEPLOY_SHOP, 'systemctl status kubelet', 'kubectl get pods')).toContain(
    'Run it on `worker-1`',
  );
  expect(run('crash', 'kubectl run crash --image=nginx')).toContain('won’t crash');
  const stop = 'ssh worker-1 systemctl stop kubelet';
  expect(run('silent', stop, 'curl worker-1', 'kubectl get nodes')).toContain('hasn’t noticed');
  expect(run('silent', 'sleep 40')).toBe('List them again.');
  expect(run('silent', 'kubectl describe node worker-1')).toContain('Send a request');
  expect(run('silent', 'curl worker-1')).toBe('passed');
  expect(run('given-up', 'sleep 330', 'kubectl get pods')).toContain('Add `-o wide`');
  expect(run('given-up', 'kubectl get pods -o wide', 'curl worker-1')).toContain(
    'went to `worker-1:80`',
  );
  expect(run('given-up', 'kubectl get pods -o wide', curlPodOn('worker-2'))).toContain(
    'not the IP of a `Terminating`',
  );
  expect(run('given-up', curlPodOn('worker-1'))).toBe('passed');
});

test('solving a step undoes drop-ins, containerd settings and disk pressure', async () => {
  const session = await openSession({ lesson });
  const folder = '/etc/systemd/system/kubelet.service.d';
  const breakNode = [
    `mkdir ${folder}; printf '[Service]\\nExecStart=/x\\n' > ${folder}/a.conf`,
    'seq 20 > /etc/containerd/config.toml',
    'systemctl daemon-reload; systemctl stop kubelet; systemctl restart containerd',
  ];
  shell(session, breakNode.join('; '), 'worker-1');
  shell(session, 'fallocate -l 18G /big; sleep 12; rm /big', 'worker-2');
  const { id } = lesson.words.steps[0]!;
  playStep(session, id);
  expect(explainUnpassedStep(session, id)).toBe('');
  expect(shell(session, 'systemctl is-active containerd', 'worker-1')).toEqual(['active']);
  expect(shell(session, `ls ${folder}`, 'worker-1')).toEqual([]);
  expect(shell(session, 'kubectl describe nodes | grep disk-pressure')).toEqual([]);
});

const staticPodOn = (node: string, verb = 'run'): string =>
  `kubectl ${verb} status --image=nginx --dry-run=client -o json | ` +
  `ssh ${node} 'cat > ${MANIFESTS}/page.json'; sleep 10`;

testAttempts(lesson, [
  {
    what: 'a pod that never restarts',
    lines: [staticPodOn('worker-2', 'run --restart=Never')],
    refusal: 'would stay down',
  },
  {
    what: 'a Deployment as a static manifest',
    lines: [staticPodOn('worker-2', 'create deployment')],
    refusal: 'its journal says why',
  },
  { what: 'a JSON manifest', lines: [staticPodOn('worker-2')] },
  { what: 'the wrong node', lines: [staticPodOn('cp-1')], refusal: 'not `worker-2`' },
  {
    what: 'a Deployment',
    lines: [createDeployment('status'), patchPodSpec('status', { nodeName: 'worker-2' })],
    refusal: 'from the API server',
  },
]);

testKeyMoment(lesson, {
  step: 'silent',
  cause: /kubelet on worker-1: stopped/,
  effect: /up, but marked not ready/,
});
