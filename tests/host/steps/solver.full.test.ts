import { expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { findPod } from '../../../labs/lessons/kit/checks/api-objects.ts';
import type { LabView } from '../../../labs/lessons/kit/definition/lesson.ts';

test('solutions run in turn, and a passed step can be set up without its solution', async () => {
  const lesson = findLesson('quorum')!;
  const session = await openSession({ lesson });
  const ids = lesson.words.steps.slice(0, 2).map(({ id }) => id);
  for (const id of ids) session.solve(id);
  const finish = (): void => {
    for (let second = 0; session.isSolving && second < 60; second++) {
      session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);
    }
  };
  finish();
  const passed = session.checkSteps().filter(({ state }) => state === 'passed');
  expect(passed.map(({ id }) => id)).toEqual(ids);

  const member = session.takeScene().machines.find(({ name }) => name.startsWith('etcd'))!.name;
  session.input({ type: 'fault', fault: { kind: 'power-off', machine: member } });
  const before = session.commands.length;
  session.setUp(ids[0]!);
  expect(session.checkSteps()[0]).toEqual({ id: ids[0], state: 'passed', setup: 'running' });
  // This is all that a reload or another host gets.
  const recording = structuredClone(session.recording(0));
  expect(recording.solving).toMatchObject({ step: ids[0], isSetup: true, lines: [] });
  session.resumeProgress(recording);
  finish();
  expect(session.cluster.machine(member).isOn).toBe(true);
  const typed = session.commands.slice(before).map(({ line }) => line);
  expect(typed.filter((line) => !line.startsWith('sleep '))).toEqual([
    `# Setting up the step '${ids[0]}'`,
    `# Ready for the step '${ids[0]}'`,
  ]);
  expect(session.checkSteps()[0]!.setup).toBe('done');
  expect(session.recording(0).solving.isSetup).toBeUndefined();
  session.input({ type: 'type', terminal: 'workstation', text: 'l' });
  expect(session.checkSteps()[0]!.setup).toBeUndefined();
});

test('a failed line of a solution is retried before the final line runs', async () => {
  // This lesson has a check of its own, so the solver mustn't follow the declared tasks.
  const { declared: _, ...quorum } = findLesson('quorum')!;
  const [first] = quorum.words.steps;
  const solution = ['cp /etc/ready /etc/done', 'cat /etc/done'];
  const lesson = {
    ...quorum,
    words: { ...quorum.words, steps: [{ ...first!, solution }] },
    checks: {
      [first!.id]: ({ commands }: LabView) =>
        commands.some(({ line, code }) => line === solution[1] && code === 0) ? undefined : 'no',
    },
    starts: {},
  };
  const session = await openSession({ lesson });
  session.solve(first!.id);
  session.advance(session.nowUs + 2 * SECOND, Number.MAX_SAFE_INTEGER);
  expect(session.isDone(first!.id)).toBe(false);
  session.cluster.machine(lesson.words.firstTerminal).files.write('/etc/ready', 'yes');
  session.advance(session.nowUs + 20 * SECOND, Number.MAX_SAFE_INTEGER);
  expect(session.isDone(first!.id)).toBe(true);
});

test('a solution turns IP forwarding back on, and leaves other kernel settings alone', async () => {
  const lesson = findLesson('quorum')!;
  const session = await openSession({ lesson });
  const host = session.cluster.machine('etcd-1');
  const line = 'sysctl -w net.ipv4.ip_forward=0 vm.swappiness=0; modprobe -r br_netfilter';
  session.cluster.runLine(host, line);
  session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);

  const { id } = lesson.words.steps[0]!;
  playStep(session, id);
  expect(session.isDone(id)).toBe(true);
  expect(host.files.read('/proc/sys/net/ipv4/ip_forward')).toBe('1\n');
  expect(host.files.read('/proc/sys/vm/swappiness')).toBe('0\n');
});

test('setting up a step without a scheduler leaves the earlier step’s pod Pending', async () => {
  const session = await openSession({ lesson: findLesson('scheduler')! });
  // The second time, the scheduler has since placed the pod, so the setup has to replace it.
  for (const before of [[], ['mv kube-scheduler.yaml /etc/kubernetes/manifests/']]) {
    for (const line of before) {
      session.input({ type: 'type', terminal: 'workstation', text: `ssh cp-1 ${line}\r` });
    }
    session.advance(session.nowUs + 40 * SECOND, Number.MAX_SAFE_INTEGER);
    session.setUp('by-hand');
    for (let second = 0; session.isSolving && second < 300; second++) {
      session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);
    }
    session.advance(session.nowUs + 5 * SECOND, Number.MAX_SAFE_INTEGER);
    const pod = findPod(session.repairContextOf('by-hand').view, 'lonely');
    expect(pod?.status?.phase).toBe('Pending');
  }
});
