import { expect, test } from 'vitest';
import {
  createDeployment,
  patchPodSpec,
  stopComponent,
  TYPO_ADVICE,
} from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import {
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
import { openSession } from '../../host/open-session.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { objectAt, objectsAt } from '../../observers/objects.ts';
import { lesson } from './lesson.ts';

const PINNED_SPEC = 'spec: { nodeName: worker-1, containers: [{ name: p, image: nginx }] }';

testValidSolutions(lesson, [
  {
    what: 'a pod manifest that sets nodeName',
    step: 'by-hand',
    runs: type(
      stopComponent('scheduler'),
      `printf 'apiVersion: v1\\nkind: Pod\\nmetadata: { name: placed }\\n${PINNED_SPEC}\\n' ` +
        '> p.yaml',
      'kubectl apply -f p.yaml; sleep 5',
      'kubectl get pods',
    ),
  },
  {
    what: 'a CPU limit, which also sets the request',
    step: 'full',
    runs: type(
      'kubectl create deployment big --image=nginx --replicas=5',
      'kubectl set resources deployment big --limits=cpu=1000m; sleep 15',
      'kubectl get pods',
    ),
  },
]);

const runOnNode = (machine: string, image: string): string =>
  `kubectl run placed --image=${image} --overrides='{"spec":{"nodeName":"${machine}"}}'`;
const RESTART = [
  stopComponent('scheduler'),
  'ssh cp-1 mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/; sleep 40',
];
const SSD_SELECTOR = '{"spec":{"nodeSelector":{"disk":"ssd"}}}';
const RUN_PICKY = `kubectl run picky --image=nginx --overrides='${SSD_SELECTOR}'`;

testWrongSolutions(lesson, [
  {
    what: 'a pod bound to a node that doesn’t exist',
    step: 'by-hand',
    runs: type(
      stopComponent('scheduler'),
      `${runOnNode('worker1', 'nginx')}; sleep 5; kubectl get pods`,
    ),
  },
  {
    what: 'a pod whose image doesn’t exist',
    step: 'by-hand',
    runs: type(
      stopComponent('scheduler'),
      `${runOnNode('worker-1', 'ngnix')}; sleep 5; kubectl get pods`,
    ),
  },
  {
    what: 'a misspelled node label',
    step: 'picky',
    runs: type(
      ...RESTART,
      `${RUN_PICKY}; sleep 2; kubectl describe pod picky`,
      'kubectl label node worker-2 disc=ssd; sleep 5; kubectl get pods',
    ),
  },
  {
    what: 'replicas that all fit',
    step: 'full',
    runs: type(
      'kubectl create deployment big --image=nginx --replicas=3',
      'kubectl set resources deployment big --requests=cpu=1; sleep 9; kubectl get pods',
    ),
  },
  {
    what: 'a request of half a CPU',
    step: 'full',
    runs: type(
      'kubectl create deployment big --image=nginx --replicas=5',
      'kubectl set resources deployment big --requests=cpu=500m; kubectl get pods',
    ),
  },
  {
    what: 'a cordon during which no pod was created',
    step: 'stays',
    runs: type('kubectl cordon worker-1; kubectl uncordon worker-1; kubectl get pods'),
  },
]);

testSolveAfter(lesson, [
  {
    what: 'creating the pods before the cordon',
    step: 'stays',
    runs: type('kubectl create deployment small --image=nginx', 'kubectl cordon worker-1'),
  },
]);

testMistakes(lesson, [
  { step: 'by-hand', command: 'kubectl run placed --image=ngnix', advice: TYPO_ADVICE },
  { step: 'full', command: 'kubectl create deployment big --image=ngnix', advice: TYPO_ADVICE },
]);

testNearMisses(lesson, [
  {
    step: 'nobody-looks',
    command:
      'kubectl run lonely --image=nginx; sleep 2; ' +
      'ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/; sleep 5; ' +
      'kubectl describe pod lonely',
    advice: 'already has a node',
  },
]);

sampled(test)('steps "stays" and "full" name each thing that their task still needs', async () => {
  const { run } = await openLab(lesson);
  expect(run('stays', 'kubectl cordon worker-1')).toContain('Create a Deployment `small`');
  const uncordon = 'kubectl uncordon worker-1';
  const one = run('stays', createDeployment('small'), uncordon, 'kubectl get pods -o wide');
  expect(one).toContain('needs four replicas, and has 1. Cordon `worker-1`, then');
  const scale = 'kubectl scale deployment small --replicas=4';
  expect(run('stays', scale, 'kubectl get pods -o wide')).toContain('wasn’t cordoned');
  const again = ['kubectl cordon worker-1', 'kubectl rollout restart deployment small'];
  expect(run('stays', ...again)).toContain('Uncordon `worker-1`');
  expect(run('stays', 'kubectl get pods')).toContain('Now run `kubectl uncordon worker-1`');
  expect(run('stays', uncordon, 'kubectl get pods')).toContain('Add `-o wide`');
  expect(run('stays', 'kubectl describe pods -l app=small')).toContain('on both workers');
  const resize = 'kubectl scale deployment small --replicas=';
  expect(run('stays', `${resize}0`)).toContain('has no replicas');
  expect(run('stays', `${resize}2`)).toBe('passed');
  const request = 'kubectl set resources deployment small --requests=cpu=1; kubectl get pods';
  expect(run('full', request)).toContain('not the Deployment `big`');
});

sampled(test)('step "stays" passes only once both workers are uncordoned', async () => {
  const { run } = await openLab(lesson);
  expect(run('stays', 'kubectl cordon worker-1 worker-2')).toContain('Both workers are cordoned');
  run(
    'stays',
    'kubectl uncordon worker-2',
    createDeployment('small', 4),
    'kubectl cordon worker-2',
  );
  const reopen = (node: string) => run('stays', `kubectl uncordon ${node}; kubectl get po -owide`);
  expect(reopen('worker-1')).toContain('still cordoned. Now run `kubectl uncordon worker-2`');
  expect(reopen('worker-2')).toContain('on both workers');
  expect(run('stays', 'kubectl delete pods -l app=small')).toBe('passed');
});

sampled(test)(
  'the selector and request steps explain a near miss, and accept other ways',
  async () => {
    const { run } = await openLab(lesson);
    const label = (node: string): string => `kubectl label node ${node} disk=ssd`;
    expect(run('picky', ...RESTART, 'kubectl run picky --image=nginx')).toContain(
      'no node selector',
    );
    const again = ['kubectl delete pod picky', RUN_PICKY, 'sleep 2; kubectl get events'];
    expect(run('picky', ...again, label('cp-1'))).toContain('its taint');
    const patch = `kubectl patch node worker-1 -p '{"metadata":{"labels":{"disk":"ssd"}}}'`;
    expect(run('picky', patch)).toBe('passed');

    const request = (cpu: string): string =>
      `kubectl set resources deploy big --requests=cpu=${cpu}`;
    expect(run('fit', createDeployment('big', 5))).toContain('previous step');
    expect(run('full', `${request('1')}; kubectl get pods`)).toContain('still being replaced');
    expect(run('fit', request('500'))).toContain('with the `m`');
    expect(run('fit', request('800m'))).toContain('only two');
    expect(run('fit', request('0.5'), 'kubectl get pods')).toContain('It’s stuck');
    expect(run('fit', 'kubectl rollout restart deployment big')).toContain('freed no CPU');
    expect(run('fit', request('400m'))).not.toContain('List the pods');
    const scale = 'kubectl scale deployment big --replicas=';
    expect(run('fit', `${scale}0`)).toContain('five replicas');
    expect(run('fit', `${scale}5`)).toBe('passed');
  },
);

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
const tolerations = [{ key: CONTROL_PLANE, operator: 'Exists' }];
const nodeSelectorTerms = [{ matchExpressions: [{ key: CONTROL_PLANE, operator: 'Exists' }] }];
const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };

testAttempts(lesson, [
  {
    what: 'node affinity',
    lines: [
      createDeployment('audit'),
      patchPodSpec('audit', { tolerations, affinity: { nodeAffinity } }),
    ],
  },
  {
    what: 'nodeName',
    lines: [createDeployment('audit'), patchPodSpec('audit', { nodeName: 'cp-1' })],
    refusal: 'bypasses the scheduler',
  },
  {
    what: 'removing the taint',
    lines: [
      `kubectl taint node cp-1 ${CONTROL_PLANE}-`,
      createDeployment('audit'),
      patchPodSpec('audit', { affinity: { nodeAffinity } }),
    ],
    refusal: 'open to every pod',
    needsCleanup: true,
  },
  {
    what: 'cordoning the workers',
    lines: [
      'kubectl cordon worker-1 worker-2',
      createDeployment('audit'),
      patchPodSpec('audit', { tolerations }),
    ],
    refusal: 'off the workers',
  },
]);

testKeyMoment(lesson, {
  step: 'full',
  view: 'workloads',
  cause: /worker-1: Insufficient cpu/,
  effect: /CPU requests 2 of 2/,
});

test('solving the cordon step first deletes `big`, as the chapter does', async () => {
  const session = await openSession({ lesson });
  playStep(session, 'full');
  // The chapter says that four fit, which needs CoreDNS and its CPU requests to be on `cp-1`.
  const big = objectsAt(session.cluster, '/registry/pods/default/big-');
  expect(big.filter(({ spec }) => spec?.['nodeName'])).toHaveLength(4);
  playStep(session, 'stays');
  expect(objectAt(session.cluster, '/registry/deployments/default/big')).toBeUndefined();
});
