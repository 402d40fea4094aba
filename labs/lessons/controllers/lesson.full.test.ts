import { expect, test } from 'vitest';
import {
  CREATE_SHOP,
  DEPLOY_SHOP,
  MANIFESTS,
  runningPod,
  stopComponent,
} from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import {
  openLab,
  testMistakes,
  testSolveAfter,
  testWrongSolutions,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';

testWrongSolutions(lesson, [
  {
    what: 'a node that became NotReady during the same command line',
    step: 'unnoticed',
    runs: type(
      `ssh worker-1 poweroff || sleep 60; ${stopComponent('controller-manager')}`,
      'sleep 300; kubectl get nodes',
    ),
  },
  {
    what: 'deleting the Deployment instead of a pod',
    step: 'replaced',
    runs: type(DEPLOY_SHOP, 'kubectl delete deployment/shop; kubectl get pods'),
  },
  {
    what: 'a node that is already NotReady',
    step: 'unnoticed',
    runs: type(
      'ssh worker-1 poweroff || sleep 60; kubectl get nodes',
      stopComponent('controller-manager'),
      'sleep 300; kubectl get nodes',
    ),
  },
]);

testSolveAfter(lesson, [
  {
    what: 'a node that is already NotReady',
    step: 'unnoticed',
    runs: type('ssh worker-1 poweroff || sleep 60; kubectl get nodes'),
  },
]);

testMistakes(lesson, [
  {
    step: 'contradict',
    command: `${CREATE_SHOP}; kubectl scale deploy shop --replicas=0`,
    advice: 'no replicas',
  },
]);

sampled(test)(
  'deleting with a selector that matches no pod doesn’t pass the replacement step',
  async () => {
    const { run } = await openLab(lesson);
    const deleteAndList = (app: string): string =>
      `kubectl delete pods -l app=${app}; kubectl get po`;
    expect(run('replaced', DEPLOY_SHOP, deleteAndList('shpo'))).toContain(
      'That matched none of the `shop` pods',
    );
    expect(run('replaced', deleteAndList('shop'))).toBe('passed');
    const manifest = `${MANIFESTS}/kube-controller-manager.yaml`;
    const outage = `ssh cp-1 mv ${manifest} /root/; sleep 5; ssh worker-1 poweroff; sleep 1`;
    const evicted = 'sleep 400; kubectl describe pod web-1; kubectl get pods -o wide';
    expect(run('noticed', outage, `ssh cp-1 mv /root/kube-*.yaml ${manifest}; ${evicted}`)).toBe(
      'passed',
    );
  },
);

testAttempts(lesson, [
  {
    what: 'removing the template hash label',
    lines: [`kubectl label pod ${runningPod('shop')} pod-template-hash-`],
  },
  {
    what: 'removing the owner reference',
    lines: [`kubectl patch pod ${runningPod('shop')} -p '{"metadata":{"ownerReferences":null}}'`],
    refusal: 'still belongs',
  },
  {
    what: 'a new pod instead of one of the originals',
    lines: ['kubectl run shop-copy --image=nginx'],
    refusal: 'the originals',
  },
]);

testKeyMoment(lesson, {
  step: 'unnoticed',
  cause: /kube-controller-manager on cp-1: stopped/,
  effect: /last reported Ready/,
});
