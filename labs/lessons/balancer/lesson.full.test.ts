import { expect, test } from 'vitest';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import {
  openLab,
  testNearMisses,
  testSolveAfter,
  testValidSolutions,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';

testValidSolutions(lesson, [
  {
    what: 'shutting down the load balancer, then a request by IP address',
    step: 'given-up',
    runs: type('ssh lb poweroff; sleep 380', 'curl 10.0.0.31'),
  },
]);

testSolveAfter(lesson, [
  {
    what: 'deleting the website’s pods',
    step: 'given-up',
    runs: type('kubectl delete pod web-1 web-2; sleep 5'),
  },
]);

testNearMisses(lesson, [
  {
    step: 'one-left',
    poweredOff: ['cp-1', 'cp-2'],
    command: 'sleep 20',
    advice: 'stop only the API servers',
  },
  {
    step: 'dark',
    poweredOff: ['lb'],
    command: 'kubectl get nodes --request-timeout=5s; kubectl -s https://cp-1:6443 get nodes',
    advice: 'were still `Ready`',
  },
]);

sampled(test)('step "returned" doesn’t pass while the website still responds', async () => {
  const { run } = await openLab(lesson);
  const lb = (kind: 'power-on' | 'power-off') => ({ kind, machine: 'lb' });
  const lines = [lb('power-off'), 'sleep 380', lb('power-on'), 'curl http://worker-1/'];
  expect(run('returned', ...lines)).toContain('still responds');
});

testKeyMoment(lesson, {
  step: 'dark',
  cause: /haproxy on lb: powered off/,
  effect: /worker-1: NotReady/,
});
