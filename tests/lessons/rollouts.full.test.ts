import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { lesson } from '../../labs/lessons/rollouts/lesson.ts';
import { followText } from './chapter-reader.ts';
import { explainUnpassedStep } from './selected-lessons.ts';

const DRAIN = 'kubectl drain worker-1 --ignore-daemonsets --force';

test('the rollouts lab explains each mistake, and Solve recovers from it', async () => {
  const session = await openSession({ lesson });
  const adviceAfter = (command: string): string => {
    expect(followText(session, [{ run: { command, fails: '' } }], 0)).toEqual([]);
    return session.checkSteps().find(({ state }) => state === 'current')?.why ?? '';
  };
  const solve = (step: string): void => {
    playStep(session, step);
    expect(explainUnpassedStep(session, step)).toBe('');
  };

  const create = 'kubectl create deployment shop --image=nginx:1.27 --replicas=4; sleep 10';
  expect(adviceAfter(create)).toContain('change its image');
  solve('update');

  const good = 'kubectl set image deployment/shop nginx=nginx:1.27; sleep 10; kubectl get pods';
  expect(adviceAfter(good)).toContain('No pod has failed');
  solve('stuck');

  // After a second bad release, a plain undo only returns to the first one.
  adviceAfter('kubectl set image deployment/shop nginx=nginx:1.83; sleep 10');
  expect(adviceAfter('kubectl rollout undo deployment shop; sleep 10')).toContain('be pulled');
  solve('undo');

  expect(adviceAfter(`${DRAIN} --dry-run=client`)).toContain('No PodDisruptionBudget');
  const strict = 'kubectl create pdb shop --selector=app=shop --min-available=4';
  expect(adviceAfter(`kubectl cordon worker-1; ${strict}`)).toContain('Now drain');
  expect(adviceAfter(`${DRAIN} --timeout=10s`)).toContain('allows no disruptions');
  expect(adviceAfter(`${DRAIN} --disable-eviction`)).not.toContain('still exists');
  solve('drain');

  expect(adviceAfter('kubectl delete deployment shop; kubectl get rs')).toContain('so are its');
  solve('orphan');

  expect(adviceAfter('kubectl delete ns staging --force --timeout=20s')).toContain('Terminating');
  solve('finalizer');
});
