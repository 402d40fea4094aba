// Commands for several hosts, and the hosts of manual steps.
import { describe, expect, test } from 'vitest';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import { fence, frontmatter, read } from '../markdown/lab-files.ts';

const runbook = (prose: string, ...lines: string[]): string =>
  `${prose}\n\n${fence('sh', ...lines)}`;
const hostsOf = (text: string, choices = {}): string[] =>
  read(adaptRunbook(text, choices).text).closingBlocks.flatMap(({ commands, hosts }) =>
    commands.map(() => hosts.join(' ')),
  );

const RESTART = 'systemctl restart kubelet';

describe('a command for every host', () => {
  test.each([
    ['On **each** master node:', 'cp-1 cp-2 cp-3'],
    ['On every EtcD member:', 'cp-1 cp-2 cp-3'],
    ['Run this on all the workers.', 'worker-1 worker-2'],
    ['# Restart (all nodes)', 'cp-1 cp-2 cp-3 worker-1 worker-2'],
    ['The kubelet runs on every node. Restart the one that failed:', 'worker-1'],
    ['Don’t run this on all workers:', 'worker-1'],
  ])('after “%s” runs on %s', (prose, hosts) => {
    expect(hostsOf(runbook(prose, RESTART))).toEqual([hosts]);
  });

  test.each([
    ['On every master:', 'systemctl stop kubelet'],
    ['On every master:', 'etcdctl --endpoints 10.0.0.21:2379 defrag'],
    ['On every master, one at a time:', RESTART],
    ['On every node:', 'kubeadm certs renew all'],
  ])('“%s” %s runs on one, and its guess says so', (prose, command) => {
    expect(adaptRunbook(runbook(prose, command)).guesses).toMatchObject([
      { chosen: 'cp-1', reason: expect.stringMatching(/“every \w+”, but .* runs on one/) },
    ]);
  });

  test('can be chosen, and takes along the commands that use its variable', () => {
    const text = runbook('Look:', 'DIR=/var/lib/kubelet', 'ls $DIR');
    expect(hostsOf(text, { 'host:4': 'worker' })).toEqual(Array(2).fill('worker-1 worker-2'));
  });

  test('can write a file that ssh reads later', () => {
    const write = runbook('On every worker:', 'touch /srv/a');
    const check = runbook('Check it:', 'ssh worker-2 ls /srv/a');
    expect(hostsOf(`${write}\n${check}`)).toEqual(['worker-1 worker-2', 'workstation']);
  });

  test('isn’t offered a role that the cluster lacks', () => {
    const text = `${frontmatter('cluster: { workers: 0 }')}\n${runbook('On all nodes:', RESTART)}`;
    const { options } = adaptRunbook(text).guesses[0]!;
    expect(options.map(({ value }) => value).slice(-3)).toEqual(['cp-3', 'control-plane', 'etcd']);
  });
});

test('the kubelet restarts where the static pod was edited', () => {
  expect(hostsOf(runbook('Save `etcd.yaml`, and then:', RESTART))).toEqual(['cp-1']);
});

test.each([
  ['Edit it:', 'vi /etc/kubernetes/manifests/etcd.yaml', 'cp-1'],
  ['On worker-2:', 'journalctl -u kubelet -f', 'worker-2'],
  ['On worker-2:', 'kubeadm join lb:6443 --token <token>', 'worker-2'],
  ['On every worker:', 'journalctl -u kubelet -f', undefined],
  // The cluster gets only two workers.
  ['On worker-4:', 'journalctl -u kubelet -f', undefined],
  ['On worker-2:', 'terraform apply', undefined],
  ['Edit it:', 'kubectl edit pod web-1', undefined],
])('the manual step “%s” %s is for %s', (prose, command, host) => {
  const [step] = read(adaptRunbook(runbook(prose, command)).text).manualSteps;
  expect(/This step is for (.*)\.$/.exec(step!.reason)?.[1]).toBe(host);
});

test.each([
  [['UNIT=kubelet', 'f() { crictl ps --name $UNIT; }', 'f']],
  [['f() { crictl ps --name $UNIT; }', 'UNIT=kubelet', 'f']],
  [['UNIT=kubelet', 'function f { crictl ps --name ${UNIT:-a}; }', 'f']],
  [['UNIT=kubelet', 'g() { echo $UNIT; }', 'f() { crictl ps --name $(g); f; }', 'f']],
  [['UNIT=kubelet', "alias f='echo $UNIT'", 'crictl ps --name $(f)']],
  [['UNIT=kubelet.service', 'crictl ps --name ${UNIT%.*}']],
  [['UNIT=kube', 'UNIT=${UNIT}let', 'crictl ps --name $UNIT']],
])('variables go to the node that reads them: %j', (lines) => {
  const hosts = hostsOf(lines.map((line) => runbook('Then:', line)).join('\n'));
  expect(hosts).toEqual(lines.map(() => 'worker-1'));
});

test('a function isn’t called without the manual step that sets its variable', () => {
  const text = runbook('Run:', 'ID=$(terraform output)', 'f() { echo $ID; }', 'f');
  expect(read(adaptRunbook(text).text).manualSteps.at(-1)).toMatchObject({
    text: 'f',
    reason: expect.stringContaining('depends on the manual step `ID='),
  });
});
