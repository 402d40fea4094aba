import { expect, test } from 'vitest';
import { run } from '../../../tests/host/records/terminal.ts';
import { followText } from '../../../tests/lessons/chapter-reader.ts';
import { MANIFESTS, powerOff, powerOn } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { explainUnpassedStep } from '../../../tests/lessons/selected-lessons.ts';
import { openAt, stateOf, testNearMisses, type } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { startTask } from '../../../tests/lessons/your-turn.ts';
import { sampled } from '../../../tests/sampling.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep, playUpTo } from '../../host/steps/play-step.ts';
import { lesson } from './lesson.ts';

sampled(test)(
  'step "forgotten" can be solved after a kubelet kills the untracked pod',
  async () => {
    const session = await openSession({ lesson });
    playUpTo(session, 'forgotten', () => undefined);
    const restart = type('ssh worker-2 systemctl restart kubelet; sleep 30')[0]!;
    expect(followText(session, [{ run: restart }], 0)).toEqual([]);
    expect(stateOf(session, 'forgotten')).toBe('current');
    playStep(session, 'forgotten');
    expect(stateOf(session, 'forgotten')).toBe('passed');
  },
);

testNearMisses(lesson, [
  {
    step: 'snapshot',
    command: 'kubectl delete pod web-2; ssh cp-1 etcdctl snapshot save backup.db',
    advice: 'for a later task',
  },
  {
    step: 'snapshot',
    command:
      'ssh cp-1 etcdctl snapshot save backup.db; kubectl create cm customers; kubectl ' +
      'delete pod web-2',
    advice: 'too early',
  },
]);

const STOP = `ssh cp-1 'mkdir -p off; mv ${MANIFESTS}/*.yaml off/; sleep 10; rm -r /var/lib/etcd'`;
const START = `ssh cp-1 'mv off/*.yaml ${MANIFESTS}/'; sleep 40`;
const restore = (file: string, ...nodes: number[]): string =>
  `ssh cp-1 etcdutl snapshot restore ${file} --data-dir /var/lib/etcd --name cp-1 ` +
  '--initial-advertise-peer-urls https://10.0.0.21:2380 --initial-cluster ' +
  nodes.map((n) => `cp-${n}=https://10.0.0.2${n}:2380`).join(',');
const save = (file: string): string => `ssh cp-1 etcdctl snapshot save ${file}`;

/** Lets the revision advance so far that a member restored from the backup can't catch up. */
const AGE_SNAPSHOT = [powerOn('cp-2'), 'sleep 150', powerOff('cp-2')];

test('the last task refuses the old backup and accepts the surviving node’s data', async () => {
  const submit = await startTask(lesson);
  const bumped = `${restore('backup.db', 1)} --bump-revision 1000000000 --mark-compacted`;
  expect(submit(...AGE_SNAPSHOT, save('new.db'), STOP, bumped, START)).toContain('is older than');
  expect(submit(STOP, restore('new.db', 1), START)).toBe('passed');
});

sampled(test)(
  'after a restore lowers the revision, the task passes once the kubelets restart',
  async () => {
    const submit = await startTask(lesson);
    // Act as a reader who has lost the surviving node's data and has to use the old backup.
    const fromBackup = [STOP, restore('backup.db', 1), START, save('new.db')];
    const verdict = submit(...AGE_SNAPSHOT, ...fromBackup, STOP, restore('new.db', 1), START);
    expect(verdict).toContain('kubelets are missing changes');
    expect(submit('for n in 1 2; do ssh worker-$n systemctl restart kubelet; done')).toBe('passed');
  },
);

testAttempts(lesson, [
  {
    what: 'restoring the old backup',
    lines: [...AGE_SNAPSHOT, STOP, restore('backup.db', 1), START],
    refusal: 'is older than',
    needsCleanup: true,
  },
  {
    what: 'forcing a new cluster from the surviving data',
    lines: [
      `ssh cp-1 "sed -i 's/- etcd$/&\\n    - --force-new-cluster/' ${MANIFESTS}/etcd.yaml"`,
      'sleep 60',
    ],
  },
  {
    what: 'listing all three members',
    lines: [STOP, restore('backup.db', 1, 2, 3), START],
    refusal: 'one of 3 members',
    needsCleanup: true,
  },
  {
    what: 'deleting the survivor’s data',
    lines: [STOP],
    refusal: 'etcd isn’t running',
    needsCleanup: true,
  },
]);

test('the last task’s solution keeps what was written after the backup', async () => {
  const session = await openAt(lesson, 'your-turn');
  run(session, 'kubectl create configmap customers');
  run(session, 'ssh cp-1 etcdctl snapshot save backup.db');
  run(session, 'kubectl create secret generic newer');
  playStep(session, 'your-turn');
  expect(explainUnpassedStep(session, 'your-turn')).toBe('');
  expect(run(session, 'kubectl get secret newer -o name')).toBe('secret/newer');
});

testKeyMoment(lesson, {
  step: 'one-alone',
  cause: /etcd on cp-1: split off/,
  effect: /leader.*2 of 3/,
});
