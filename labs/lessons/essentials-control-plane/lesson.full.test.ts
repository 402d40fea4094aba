import { expect, test } from 'vitest';
import { perform, resultOf } from '../../../tests/lessons/essentials-tasks.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { openSession } from '../../host/open-session.ts';
import { CURL_SHOP } from '../essentials/steps.ts';
import { lesson } from './lesson.ts';

test('a reader who skips ahead is told what blocks the step, and can still pass it', async () => {
  const session = await openSession({ lesson });
  const stop = (unit: string) => ({ kind: 'stop', machine: 'cp-1', unit }) as const;
  perform(session, [stop('kube-scheduler'), 'sleep 5']);
  expect(resultOf(session, 'controllers').why).toContain('`kube-scheduler` on `cp-1` is stopped');
  perform(session, [{ ...stop('kube-scheduler'), kind: 'start' }, 'kubectl delete deploy shop']);
  expect(resultOf(session, 'outage').why).toContain('kubectl apply -f shop.yaml');
  perform(session, ['kubectl apply -f shop.yaml', 'sleep 30']);

  // A mistyped command fails too, but must not count as seeing the API server's outage.
  perform(session, [stop('kube-apiserver'), 'sleep 10', 'kubeclt get pods', CURL_SHOP]);
  expect(resultOf(session, 'outage').tasksDone).toBe(1);
  perform(session, ['kubectl get pods', CURL_SHOP, { ...stop('kube-apiserver'), kind: 'start' }]);
  session.runTo(session.nowUs + 40 * SECOND);
  expect(resultOf(session, 'outage').state).toBe('passed');
  expect(resultOf(session, 'nodes').state).toBe('current');
});
