import { expect, test } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { playUpTo } from '../../labs/host/steps/play-step.ts';
import type { Fault } from '../../labs/host/protocol/protocol.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import type { CommandRecord } from '../../labs/lessons/lesson.ts';
import { followText } from './chapter-reader.ts';

/** A near miss: the lesson, the step, hosts to power off, a command, and the expected advice. */
type WrongWay = readonly [string, string, readonly string[], string, string];

const wrongWays: readonly WrongWay[] = [
  [
    'scheduler',
    'nobody-looks',
    [],
    'kubectl run lonely --image=nginx; sleep 2; ' +
      'ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/; sleep 5; ' +
      'kubectl describe pod lonely',
    'already has a node',
  ],
  [
    'wish',
    'back',
    [],
    'ssh worker-1 systemctl stop kubelet; ssh worker-2 systemctl stop kubelet; ' +
      "ssh cp-1 'mv /root/kube-*.yaml /etc/kubernetes/manifests/'; sleep 60; kubectl get pods",
    'aren’t running yet',
  ],
  [
    'lifecycle',
    'liveness',
    [],
    'kubectl replace --force -f db-startup.yaml; sleep 60',
    'Start with `db.yaml`',
  ],
  [
    'lifecycle',
    'diagnose',
    [],
    "sed '/resources:/,$d' report.yaml | kubectl apply -f -; sleep 20",
    'Give it a limit',
  ],
  ['lifecycle', 'terminate', [], 'kubectl delete pod shop; kubectl get endpointslices', 'is gone'],
  ['leases', 'holder', [], 'kubectl get leases', 'Add `-n kube-system`'],
  ['leases', 'holder-off', ['cp-1'], 'sleep 25; kubectl get lease -A', '`cp-1` did not hold'],
  ['balancer', 'one-left', ['cp-1', 'cp-2'], 'sleep 20', 'stop only the API servers'],
  ['kubelet', 'given-up', [], 'kubectl delete deployment shop; sleep 5', 'Start its kubelet'],
  [
    'kubelet',
    'pods',
    [],
    'ssh worker-1 systemctl stop kubelet; sleep 60; ' +
      'kubectl create deployment shop --image=nginx --replicas=3; sleep 5; ' +
      'ssh worker-1 systemctl start kubelet; sleep 20; kubectl get pods',
    'Delete the pods so that they spread over both',
  ],
  ['balancer', 'dark', ['lb'], 'kubectl -s https://cp-1:6443 get nodes', 'were still `Ready`'],
  [
    'etcd',
    'delete-key',
    [],
    'ssh cp-1 etcdctl del /registry/configmap/default/shop; kubectl get configmap shop',
    'still finds it',
  ],
  [
    'backup',
    'snapshot',
    [],
    'kubectl delete pod web-2; ssh cp-1 etcdctl snapshot save backup.db',
    'no ConfigMap `customers`',
  ],
];

test.each(wrongWays)(
  '%s, %s: a near miss with %j powered off gets advice instead of passing',
  async (id, step, off, command, advice) => {
    const session = await openSession({ lesson: findLesson(id)! });
    playUpTo(session, step, () => undefined);
    const faults = off.map((machine): Fault => ({ kind: 'power-off', machine }));
    const actions = [...faults.map((fault) => ({ fault })), { run: { command } }];
    expect(followText(session, actions, 0)).toEqual([]);
    const current = session.checkSteps().find(({ state }) => state === 'current');
    expect(current).toMatchObject({ id: step, why: expect.stringContaining(advice) });
  },
);

test('balancer, returned: the step stays open while the website still responds', async () => {
  const lesson = findLesson('balancer')!;
  const session = await openSession({ lesson });
  const runAfter = (kind: 'power-on' | 'power-off', line: string): CommandRecord => {
    session.input({ type: 'fault', fault: { kind, machine: 'lb' } });
    session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);
    const scene = session.takeScene();
    return { atUs: session.nowUs, machine: 'workstation', line, code: 0, scene };
  };
  const commands = [runAfter('power-off', 'date'), runAfter('power-on', 'curl http://worker-1/')];
  const view = { scene: session.takeScene(), commands };
  expect(lesson.checks.returned?.(view)).toContain('still responds');
});
