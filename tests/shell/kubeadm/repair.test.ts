/* Tests *Solve this step* in a cluster that the reader builds with kubeadm. */
import { expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import { ensure } from '../../../labs/lessons/kit/starts/starts.ts';
import * as build from '../../fidelity/drills/by-hand.ts';
import { shell } from '../../observers/observed-lab.ts';

const SCHEDULER = '/etc/kubernetes/manifests/kube-scheduler.yaml';
const LOOK = 'kubectl get nodes';
const empty = findLesson('playground/empty-3-2')!;
const setup = [build.configureBalancer, ...build.init(), build.installCni].join(' && ');

const lesson: Lesson = {
  ...empty,
  words: {
    ...empty.words,
    steps: [{ ...findLesson('stacked')!.words.steps[0]!, id: 'look', solution: [LOOK] }],
  },
  checks: { look: ({ commands }) => (commands.at(-1)?.code === 0 ? undefined : 'List the nodes.') },
  starts: {
    look: [ensure(({ object }) => object?.('/registry/minions/cp-1') !== undefined, setup)],
  },
};

test('solving a step keeps kubeadm’s work, and repairs only what the reader broke', async () => {
  const session = await openSession({ lesson });
  const solve = (): string[] => {
    const { length } = session.commands;
    playStep(session, 'look');
    return session.commands.slice(length).map(({ line }) => line);
  };
  expect(solve()[0], 'no waiting for components that do not exist').toBe(setup);

  shell(session, build.joinWorker('worker-1'));
  shell(session, `ssh worker-1 kubeadm reset -f; ssh cp-1 kubeadm certs renew all`);
  expect(solve().filter((line) => !line.startsWith('sleep'))).toEqual([LOOK]);

  const { files } = session.cluster.machine('cp-1');
  const written = files.read(SCHEDULER);
  shell(
    session,
    `sed -i 's/--leader-elect/--leader/' ${SCHEDULER}; systemctl stop kubelet`,
    'cp-1',
  );
  session.runTo(session.nowUs + SECOND);
  expect(solve()).toContain('ssh cp-1 systemctl start kubelet');
  expect(files.read(SCHEDULER)).toBe(written);

  files.remove('/var/lib/kubelet/pki/kubelet.key');
  solve();
  session.runTo(session.nowUs + SECOND);
  expect(files.isFile('/var/lib/kubelet/pki/kubelet.key'), 'half of a key pair').toBe(true);

  const { cluster } = session;
  const half = cluster.machine('cp-2');
  cluster.runLine(cluster.machine('workstation'), build.joinControlPlane('cp-2'));
  const endUs = session.nowUs + 60 * SECOND;
  while (!half.files.isFile(SCHEDULER) && session.nowUs < endUs)
    session.runTo(session.nowUs + SECOND / 100);
  shell(session, 'pkill kubeadm', 'cp-2');
  expect(solve(), 'an interrupted join').toContain('ssh cp-2 kubeadm reset -f');
});
