import { expect, test } from 'vitest';
import { perform, resultOf } from '../../../tests/lessons/essentials-tasks.ts';
import { openSession } from '../../host/open-session.ts';
import { lesson } from './lesson.ts';

test.each([7, 8])('in generation %i, the step waits until the API is back', async (generation) => {
  const topology = { ...lesson.topology, generation };
  const session = await openSession({ lesson: { ...lesson, topology } });
  perform(session, [
    { kind: 'power-off', machine: 'cp-1' },
    'sleep 30',
    'kubectl scale deployment shop --replicas=3',
    { kind: 'power-on', machine: 'cp-1' },
    'sleep 1',
  ]);
  expect(resultOf(session, 'single-node').state).toBe('current');
  perform(session, ['sleep 29']);
  expect(resultOf(session, 'single-node').state).toBe('passed');
});
