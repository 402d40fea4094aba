import { expect, test } from 'vitest';
import { compileLab } from '../../../../labs/host/markdown/index.ts';
import { parseFault } from '../../../../labs/host/markdown/lab-command.ts';
import { testLab } from '../../../../labs/host/markdown/test-lab.ts';
import { openSession } from '../../../../labs/host/open-session.ts';
import type { Fault } from '../../../../labs/host/protocol/protocol.ts';
import type { Session } from '../../../../labs/host/session.ts';
import { findPlayground } from '../../../../labs/lessons/playground/lesson.ts';
import { commandForFault } from '../../../../labs/host/protocol/fault-command.ts';
import { writeLabFromRecord } from '../../../../src/lab/sharing/make-lab/lab-from-record.ts';
import {
  isReadOnly,
  isUnfinished,
  needsTerminal,
} from '../../../../src/lab/sharing/make-lab/shell-text.ts';
import { read } from '../../../markdown/lab-files.ts';

const CLUSTER = 'stacked-1-2';
const HOME = '/root';
const LONG = 'x'.repeat(130);

function wait(session: Session, seconds: number): void {
  session.runTo(session.nowUs + seconds * 1_000_000);
}

function play(session: Session): void {
  const type = (terminal: string, ...lines: string[]): void => {
    for (const line of lines) {
      session.input({ type: 'type', terminal, text: `${line}\r` });
      wait(session, 2);
    }
  };
  const save = (machine: string, path: string, text: string): void =>
    session.input({ type: 'write-file', machine, path, text });
  const settings = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: saved }\n';
  save('workstation', `${HOME}/saved.yaml`, settings);
  type('workstation', 'kubectl apply -f sav\t', 'kubectl get pods | wc -l', 'kubectl delete ns no');
  save('workstation', `${HOME}/saved.yaml`, `${settings}data: { edited: 'yes' }\n`);
  type('workstation', 'alias kc=kubectl', 'NAME=shop', 'kc create deployment $NAME --image=nginx');
  type('workstation', 'cd /etc', `cat > long <<END\r${LONG}\r\r  it's $NAME: #1\rEND`);
  type('workstation', 'ssh cp-1', 'cd /etc', 'echo "it\'s" > one', 'exit');
  type('workstation', 'ssh cp-1', `cat > two <<'END'\r  a\rEND`, 'exit', 'vi notes', ':q');
  save('worker-2', '/etc/new/three', "'a'\n  $b\n");
  type('worker-1', 'systemctl stop kubelet');
  session.input({
    type: 'fault',
    fault: { kind: 'stop', machine: 'cp-1', unit: 'kube-scheduler' },
  });
  wait(session, 70);
}

function describeState(session: Session): string {
  const { cluster } = session;
  const { output } = cluster.startHidden(
    cluster.machine('workstation'),
    `kubectl get nodes --no-headers | awk '{print $1, $2}'; kubectl get deploy,cm -o name
    cat saved.yaml /etc/long; ssh worker-2 cat /etc/new/three
    ssh cp-1 'cat /etc/one two; ls /etc/kubernetes/manifests'`,
  );
  wait(session, 5);
  return output.text;
}

test('a lab made from a playground starts in the playground’s state', async () => {
  const playground = await openSession({ lesson: findPlayground(`playground/${CLUSTER}`)! });
  play(playground);
  const text = writeLabFromRecord({
    cluster: CLUSTER,
    hosts: [...playground.cluster.consoles.keys()],
    inputs: playground.recording(0).record,
    nowUs: playground.nowUs,
  });
  expect(text).toContain('```yaml title="~/saved.yaml"');
  expect(text).toContain('# Left out because it failed: kubectl delete ns no');
  expect(text).toContain('# Left out because it needs a terminal: vi notes');
  expect(text).not.toContain('wc -l');

  const file = read(text);
  const lab = await openSession({ lesson: compileLab(file) });
  const state = describeState(playground);
  for (const part of ['worker-1 NotReady', 'apps/shop', 'configmap/saved', "it's shop", '$b']) {
    expect(state).toContain(part);
  }
  expect(describeState(lab), text).toBe(state);
  const passed: string[] = [];
  await testLab(file, { pass: (part) => passed.push(part), warn: () => {} }, async () => lab);
  expect(passed).toHaveLength(2);

  const faults: Fault[] = [
    { kind: 'cut', from: 'cp-1', to: 'lb', isOneWay: true },
    { kind: 'mend', from: 'cp-1', to: 'lb' },
    { kind: 'slow', from: 'cp-1', to: 'lb', delayMs: 20 },
    { kind: 'lossy', from: 'cp-1', to: 'lb', percent: 30 },
    { kind: 'kill', machine: 'cp-1', unit: 'kubelet', signal: 'SIGSTOP' },
    { kind: 'slow-disk', machine: 'cp-1', syncMs: 40 },
    { kind: 'remove-member', machine: 'cp-1' },
    { kind: 'jump-calendar', days: 3 },
  ];
  for (const fault of faults) {
    const [, name = '', ...words] = commandForFault(fault).split(' ');
    expect(parseFault(lab.cluster, name, words)).toEqual(fault);
  }
}, 120_000);

test('an untouched playground makes a valid lab', () => {
  const text = writeLabFromRecord({ cluster: 'manifests', hosts: [], inputs: [], nowUs: 9e6 });
  expect(read(text)).toMatchObject({ setup: [], topology: { name: 'manifests' } });
});

test.each([
  ['kubectl -n kube-system get pods 2>&1 | grep "a>b"', true],
  ['ssh cp-1 systemctl status kubelet', true],
  ['etcdctl --endpoints=x member list', true],
  ['cd /etc && ls', true],
  ['kubectl get pod a -o yaml > a.yaml', false],
  ['kubectl get pods -o name | xargs kubectl delete', false],
  ['ssh cp-1 "echo a > b"', false],
  ['sed -i s/a/b/ file', false],
  ['curl -X DELETE localhost:8001/api', false],
  ['etcdctl member remove 1', false],
])('%s is read-only: %s', (line, expected) => {
  expect(isReadOnly(line)).toBe(expected);
});

test('knows which commands continue on the next line, and which need a terminal', () => {
  const unfinished = ['a \\', 'a |', 'echo "a', 'for a in b; do\nc', 'cat <<END\na'];
  const finished = ["a # it's", 'for a in b; do\nc\ndone', "cat <<END\nit's\nEND", 'echo done if'];
  expect([...unfinished, ...finished].filter(isUnfinished)).toEqual(unfinished);
  const interactive = ['watch ls', 'kubectl edit cm a', 'kubectl exec -it a -- sh'];
  const plain = ['kubectl exec -it a -- touch b', 'kubectl apply -f edit.yaml'];
  expect([...interactive, ...plain].filter(needsTerminal)).toEqual(interactive);
});
