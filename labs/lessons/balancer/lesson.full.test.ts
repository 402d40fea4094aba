import { expect, test } from 'vitest';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import {
  testNearMisses,
  testSolveAfter,
  testValidSolutions,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { openSession } from '../../host/open-session.ts';
import type { ProgramRun } from '../kit/definition/lesson.ts';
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
    command: 'kubectl -s https://cp-1:6443 get nodes',
    advice: 'were still `Ready`',
  },
]);

test('step "returned" doesn’t pass while the website still responds', async () => {
  const session = await openSession({ lesson });
  const runAfter = (kind: 'power-on' | 'power-off', command: string): ProgramRun => {
    session.input({ type: 'fault', fault: { kind, machine: 'lb' } });
    session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);
    const when = { startedUs: session.nowUs, atUs: session.nowUs, scene: session.takeScene() };
    const activity = { output: '', addresses: ['10.0.0.31'], requests: [] };
    return { ...when, ...activity, machine: 'workstation', command, code: 0 };
  };
  const programs = [runAfter('power-off', 'date'), runAfter('power-on', 'curl http://worker-1/')];
  const view = { scene: session.takeScene(), commands: [], programs };
  expect(lesson.checks.returned?.(view)).toContain('still responds');
});

testKeyMoment(lesson, {
  step: 'dark',
  cause: /haproxy on lb: powered off/,
  effect: /worker-1: NotReady/,
});
