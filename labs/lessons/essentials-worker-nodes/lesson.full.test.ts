import { expect, test } from 'vitest';
import { perform, resultOf } from '../../../tests/lessons/essentials-tasks.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { openSession } from '../../host/open-session.ts';
import { CURL_SHOP } from '../essentials/steps.ts';
import { lesson } from './lesson.ts';

test('a task stays done when the next one undoes it, with no command in between', async () => {
  const session = await openSession({ lesson });
  const power = (kind: 'power-off' | 'power-on', machine: string, waitS: number): void => {
    perform(session, [{ kind, machine }]);
    session.runTo(session.nowUs + waitS * SECOND);
  };
  power('power-off', 'worker-1', 370);
  power('power-on', 'worker-1', 30);
  expect(resultOf(session, 'eviction').tasksDone).toBe(1);
  perform(session, [
    'kubectl get pods',
    'kubectl get pods',
    'kubectl scale deploy shop --replicas=3',
  ]);
  session.runTo(session.nowUs + 10 * SECOND);
  power('power-off', 'worker-2', 60);
  expect(resultOf(session, 'your-turn').tasksDone).toBe(3);
  expect(perform(session, [CURL_SHOP])).toContain('on worker-1');
  expect(resultOf(session, 'your-turn').state).toBe('passed');
});
