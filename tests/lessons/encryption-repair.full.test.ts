import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { lesson } from '../../labs/lessons/etcd/lesson.ts';
import { shell } from '../topology/observed-lab.ts';
import { explainUnpassedStep } from './selected-lessons.ts';

test('solving a step deletes a Secret that the restored API server can’t decrypt', async () => {
  const session = await openSession({ lesson });
  shell(session, 'ssh cp-1 etcdctl put /registry/secrets/default/a k8s:enc:aescbc:v1:lost:AAAA');
  shell(session, 'ssh cp-1 pkill -KILL kube-apiserver; sleep 30');
  expect(shell(session, 'kubectl get secret a 2>&1').join()).toContain(
    'tried to read encrypted data',
  );
  playStep(session, 'find');
  expect(explainUnpassedStep(session, 'find')).toBe('');
  expect(shell(session, 'kubectl get secret a 2>&1').join()).toContain('not found');
});
