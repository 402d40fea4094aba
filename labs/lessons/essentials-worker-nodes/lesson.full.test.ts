import { expect, test } from 'vitest';
import { perform, resultOf } from '../../../tests/lessons/essentials-tasks.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { openSession } from '../../host/open-session.ts';
import { CURL_SHOP } from '../kit/essentials/steps.ts';
import { lesson } from './lesson.ts';

test('a task stays done when the next one undoes it, with no command in between', async () => {
  const session = await openSession({ lesson });
  const power = (kind: 'power-off' | 'power-on', machine: string, waitS: number): void => {
    perform(session, [{ kind, machine }]);
    session.runTo(session.nowUs + waitS * SECOND);
  };
  perform(session, ['k get svc', `${CURL_SHOP} worker-2:30080`]);
  expect(resultOf(session, 'service').why).toContain('That’s 1 of 3');
  perform(session, [`for i in 1 2 3 4; do ${CURL_SHOP}; done`]);
  expect(resultOf(session, 'service').state).toBe('passed');

  expect(resultOf(session, 'eviction').isWaiting).toBeUndefined();
  power('power-off', 'worker-1', 1);
  expect(resultOf(session, 'eviction').isWaiting).toBe(true);
  session.runTo(session.nowUs + 370 * SECOND);
  power('power-on', 'worker-1', 30);
  expect(resultOf(session, 'eviction').tasksDone).toBe(1);
  perform(session, ['kubectl get pods']);
  expect(resultOf(session, 'eviction')).toMatchObject({
    tasksDone: 1,
    why: expect.stringContaining('Add `-o wide`'),
  });
  perform(session, [
    'kubectl get pods -o wide',
    'kubectl get pods -o custom-columns=NODE:.spec.nodeName',
    'kubectl scale deploy shop --replicas=3',
  ]);
  session.runTo(session.nowUs + 10 * SECOND);
  power('power-off', 'worker-2', 60);
  expect(resultOf(session, 'your-turn').tasksDone).toBe(3);
  expect(perform(session, [CURL_SHOP])).toContain('on worker-1');
  expect(resultOf(session, 'your-turn').state).toBe('passed');
});
