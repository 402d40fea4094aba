// Each check must stop its step when it finds its hazard, and when its own command fails.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readRunbooks } from '../../../src/runbooks/runbooks.ts';
import { pasteStep, type Outcome } from './mock-host.ts';

const NODE = readFileSync('tests/content/reference/mock-kubeadm-node.sh', 'utf8');
const runbooks = readRunbooks();

const JOIN = 'kubeadm join lb --control-plane --certificate-key 7';
const FILLED_IN = { NODE: 'cp-1', VERSION: '1.36.3', PATCHES: 'none', POWERED_OFF: 'yes', JOIN };

/**
 * @param situation shell commands that change the node first. `CHOSEN` is the reader's `NODE`, and
 * `TYPED_NAME` is their value for any other variable in the step.
 */
function paste(place: string, situation = ''): Outcome {
  const [page, step = ''] = place.split('#');
  const runbook = runbooks.find(({ name }) => name === page)!;
  const [, name = 'NODE', typed = 'cp-1'] = /^(?:CHOSEN|TYPED_(\w+))=(.*)/.exec(situation) ?? [];
  const host = [
    NODE,
    step === 'install-the-packages' ? 'rm /etc/kubernetes/kubelet.conf' : '',
    situation.startsWith('TYPED_') ? '' : situation,
  ].join('\n');
  return pasteStep(runbook, 'cp-1', { host, step, values: { ...FILLED_IN, [name]: typed } });
}

/** What's different about the node, and what the step then says. */
type Case = readonly [situation: string, says: string];

const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';
const ETCD_PKI = '/etc/kubernetes/pki/etcd';
const WORKER = 'rm /etc/kubernetes/manifests/*';
const MOVED = `sed -i 's| path: .*|&-restored|' ${MANIFEST}`;
const EXTERNAL = String.raw`CONFIG='etcd:\n  external:\nproxy: {}'`;
const patch = (file: string): string =>
  `mkdir p; echo 'path: /var/lib/etcd-restored' > p/${file}; PATCHES=p`;
const embed = (text: string): string =>
  `echo "client-certificate-data: $(echo ${text} | base64)" > /etc/kubernetes/kubelet.conf`;

const values: Case[] = [
  ['VERSION=', "VERSION is ''"],
  ['VERSION=v1.36.3', "VERSION is 'v1.36.3'"],
  ['PATCHES=', "PATCHES is ''"],
  ['PATCHES=typo', "PATCHES is 'typo'"],
];
const members: Case[] = [
  ['HEALTHY=2', 'Expected 3 healthy'],
  ["FAIL='exec etcd-cp-3'", 'but cp-3 reports'],
  ['FAIL=configmap', "Can't read kubeadm-config"],
  ["FAIL='get nodes'", "Can't list the control-plane nodes"],
  ['NODES=', "Can't list the control-plane nodes"],
];
const upgrade: Case[] = [
  ...values,
  ...members,
  ['VERSION=1.37.0 ETCD=3.6.10', 'runs etcd 3.6.10'],
  ['VERSION=1.37.0 ETCD=3.5.21', 'runs etcd 3.5.21'],
  ["VERSION=1.37.0 FAIL='endpoint status'", "Can't read etcd's version"],
  [MOVED, 'etcd uses /var/lib/etcd-restored'],
  [`${MOVED}; ${patch('my-etcd.yaml')}`, 'etcd uses /var/lib/etcd-restored'],
  [`${MOVED}; ${patch('etcd.yaml')}; rm -r /var/lib/etcd`, "doesn't exist"],
  [`sed -i 's|data-dir=.*|&/new|' ${MANIFEST}`, 'etcd uses /var/lib/etcd/new'],
  [`sed -i 's|data-dir=.*|&-new|' ${MANIFEST}`, "Can't find --data-dir"],
  [`rm ${MANIFEST}`, "Can't find --data-dir"],
  ['PROXY=0', 'kube-proxy is off'],
  ['PROXY=', 'kube-proxy is off'],
  ['FAIL=daemonset', "Can't read kube-proxy's"],
  ['rm /var/lib/kubelet/config.yaml', 'No such file'],
];
const servers: Case[] = [
  ['SERVER=1.35.0', 'runs kube-apiserver:v1.35.0'],
  ['VERSION=', 'VERSION: parameter null or not set'],
  ['FAIL=kube-apiserver-cp-2', "Can't read cp-2's API server"],
];
const noNode: Case = ['CHOSEN=', 'NODE: parameter null or not set'];
const host: Case[] = [noNode, ['HOST=cp-2', 'is cp-2, not cp-1'], ['FAIL=hostname', 'not cp-1']];
const authority: Case[] = [
  ['rm /etc/kubernetes/pki/ca.key', 'has no ca.key'],
  ['FAIL=ca.crt', 'The CA has expired'],
];
const renewal: Case[] = [...authority, ['rm /etc/kubernetes/*.conf', 'No such file']];
const restart: Case[] = [
  ['unset -f pgrep', 'A tool is missing'],
  ['unset -f kubectl', 'A tool is missing'],
  ['FAIL=containerd', 'containerd is'],
  ['rm /etc/kubernetes/kubelet.conf', 'kubelet.conf is missing'],
  ['echo expired > /var/lib/kubelet/client.pem', "The kubelet's certificate"],
  [embed('expired'), "The kubelet's certificate"],
  ["FAIL='-checkend 600'", "The kubelet's certificate"],
  ['FAIL=cp-3:6443', "cp-3:6443 isn't ready"],
  ["FAIL='get pods'", "Waiting: can't list the API servers"],
  ['rm /etc/kubernetes/manifests/kube-apiserver.yaml', "Can't find this node's address"],
];

/** This node's API server isn't ready, and neither is the request that contains `other`. */
const unready = (other: string): string => `FAIL='${other}'; is_ready() { false; }`;
const workerPreflight: Case[] = [
  ['unset -f kubeadm', 'A tool is missing'],
  ['rm /etc/kubernetes/admin.conf', 'Use a control-plane node'],
  ['FAIL=readyz', "The API isn't ready"],
  ['FAIL=version', "Can't read the API server's version"],
];

/** By step: the command that its checks protect, and the cases in which nothing may run. */
const steps: Readonly<Record<string, readonly [command: string, cases: readonly Case[]]>> = {
  'upgrade#run-the-preflight-checks': [
    'Preflight passed',
    [
      ...values,
      ...members,
      ['rm -r /etc/apt/*', 'No kubernetes.list'],
      ['unset -f kubectl', 'kubectl is missing'],
    ],
  ],
  'upgrade#upgrade-kubeadm-on-the-worker': ['RAN apt-get install', values],
  'upgrade#apply-the-upgrade': ['RAN kubeadm upgrade apply v1.36.3 --yes\n', upgrade],
  'upgrade#upgrade-its-control-plane': ['RAN kubeadm upgrade node\n', upgrade],
  'upgrade#drain-the-worker': ['RAN kubectl drain cp-1', [noNode, ...servers]],
  'upgrade#upgrade-its-kubelet': ['RAN systemctl restart', [...host, ...servers, ...members]],
  'upgrade#upgrade-the-workers-kubelet': [
    'RAN systemctl restart',
    [
      [`${WORKER}; SERVER=1.35.0`, 'The API server runs 1.35.0'],
      [`${WORKER}; FAIL=version`, "Can't read the API server's version"],
    ],
  ],
  'renew-certificates#renew-the-certificates': ['RAN kubeadm certs renew all', renewal],
  'renew-certificates#back-restart-the-control-plane': [
    'RAN systemctl start',
    [
      ...restart,
      [unready('endpoint health'), "the etcd member on cp-2 isn't healthy"],
      [`${unready('')}; PEERS=`, 'PEERS is empty'],
    ],
  ],
  'renew-expired-certificates#run-the-preflight-checks': [
    'Preflight passed',
    [...authority, ['unset -f pkill', 'A tool is missing']],
  ],
  'renew-expired-certificates#renew-the-certificates': [
    'RAN kubeadm certs renew all',
    [...renewal, ['LEFT=364d', 'Nothing has expired'], ['FAIL=check-exp', "Can't read the expiry"]],
  ],
  'renew-expired-certificates#restart-the-control-plane': [
    'RAN systemctl start',
    [
      ...restart,
      [unready('cp-3:2379'), 'only 1 of the other etcd members'],
      [unready('curl'), 'only 0 of the other etcd members'],
    ],
  ],
  'add-worker#run-the-preflight-checks': ['Preflight passed', workerPreflight],
  'remove-worker#run-the-preflight-checks': ['Preflight passed', workerPreflight],
  'remove-dead-worker#run-the-preflight-checks': ['Preflight passed', workerPreflight],
  'add-worker#install-the-packages': [
    'RAN systemctl enable',
    [
      ['TYPED_VERSION=', "VERSION is ''"],
      ['TYPED_VERSION=v1.36.3', "VERSION is 'v1.36.3'"],
      ['echo > /etc/kubernetes/kubelet.conf', 'cp-1 has already joined'],
    ],
  ],
  'add-control-plane-node#create-the-join-command': [
    'RAN kubeadm token create',
    [
      ['rm /etc/kubernetes/admin.conf', 'No such file'],
      ['etcdctl() { echo unhealthy; false; }', 'unhealthy'],
      ["MEMBERS='d, unstarted, , peer-4, , true'", "hasn't started"],
      ['FAIL=upload-certs', "Can't upload"],
      ['PRINTED_KEY=warning', 'no certificate key'],
    ],
  ],
  'add-control-plane-node#join-the-node': [
    `RAN ${JOIN}\n`,
    [
      ['TYPED_JOIN=', "JOIN isn't a kubeadm join command"],
      ['TYPED_JOIN=kubeadm join lb', 'JOIN lacks --control-plane'],
      ['TYPED_PATCHES=', "PATCHES is ''"],
      ['TYPED_PATCHES=typo', "PATCHES is 'typo'"],
    ],
  ],
  'remove-dead-worker#delete-the-dead-node': [
    'RAN kubectl delete node cp-1',
    [noNode, ['TYPED_POWERED_OFF=', 'Confirm that cp-1 is powered off'], ['FAIL=Unknown', '']],
  ],
  'remove-worker#reset-the-host': ['RAN kubeadm reset', host],
  'remove-control-plane-node#stop-its-api-server': ['RAN systemctl start', host],
  'remove-control-plane-node#remove-its-etcd-member': [
    'RAN etcdctl member remove a',
    [
      noNode,
      ['CHOSEN=cp', 'No member is named cp'],
      ["MEMBERS='a, started, cp-1, peer-1, client-1, false'", 'cp-1 is the only member'],
      ["FAIL='endpoint health'", 'Another member is unhealthy'],
      ['etcdctl() { [ "$*" != "member list" ]; }', "Can't list the members"],
    ],
  ],
};

describe.each(Object.entries(steps))('%s', (place, [command, cases]) => {
  test('runs on a healthy node', () => {
    expect(paste(place)).toEqual({ code: 0, output: expect.stringContaining(command) });
  });

  test.each(cases)('stops after `%s`', (situation, says) => {
    const { code, output } = paste(place, situation);
    expect(output).toContain(says);
    expect(output).not.toMatch(/RAN|passed/);
    expect(code).not.toBe(0);
  });
});

test.each([
  ['upgrade#apply-the-upgrade', `${MOVED}; ${patch('etcd0+merge.yaml')}`],
  ['upgrade#apply-the-upgrade', `${EXTERNAL} HEALTHY=0 VERSION=1.37.0 ETCD=; rm ${MANIFEST}`],
  ['upgrade#apply-the-upgrade', 'VERSION=1.37.0'],
  ['remove-worker#reset-the-host', 'HOST=ip-192-0-2-1 OWN_NODE=cp-1'],
  [
    'upgrade#apply-the-upgrade',
    String.raw`PROXY= CONFIG='dataDir: /var/lib/etcd\nproxy:\n  disabled: true'`,
  ],
  ['upgrade#update-the-workers-configuration', `${WORKER}; FAIL=kubectl`],
  ['upgrade#upgrade-the-workers-kubelet', `${WORKER}; FAIL='kubectl get'`],
  ['renew-expired-certificates#restart-the-control-plane', 'FAIL=readyz'],
  ['renew-expired-certificates#restart-the-control-plane', unready('cp-1:2379')],
  ['renew-expired-certificates#restart-the-control-plane', `${unready('kubectl')}; unset -f curl`],
  ['renew-certificates#restart-the-control-plane', 'FAIL=readyz'],
  ['renew-expired-certificates#restart-the-control-plane', embed('valid')],
])('%s still runs after `%s`', (place, situation) => {
  expect(paste(place, situation)).toEqual({ code: 0, output: expect.stringContaining('RAN') });
});

test.each([
  ['FAIL=configmap', false],
  [`FAIL=configmap; rm ${MANIFEST}`, true],
  [`FAIL=configmap; rm ${MANIFEST}; mkdir ${ETCD_PKI}; echo > ${ETCD_PKI}/ca.key`, false],
  [`rm ${MANIFEST}`, false],
  [EXTERNAL, true],
])('after `%s`, whether a renewal tells kubeadm that etcd is external is %s', (situation, is) => {
  // The step has a CONFIG of its own.
  const showConfig = `STORED=$CONFIG; kubectl() { CONFIG=$STORED answer kubectl "$@"; }
    kubeadm() { answer kubeadm "$@"; [ "\${*: -2:1}" != --config ] || cat "\${*: -1}"; }`;
  for (const step of ['check-the-expiry-dates', 'renew-the-certificates']) {
    const { code, output } = paste(
      `renew-expired-certificates#${step}`,
      `${situation}; ${showConfig}`,
    );
    expect(output).toMatch(/^(?:kind|etcd):/m);
    expect(output.includes('external:')).toBe(is);
    expect(code).toBe(0);
  }
});

test('an upgrade shows a lost kubelet setting, and fails if etcd’s directory has changed', () => {
  const apply = (effect: string) => paste('upgrade#apply-the-upgrade', `EFFECT="${effect}"`);
  expect(apply('echo > /var/lib/kubelet/config.yaml').output).toContain('< maxPods: 77');
  for (const effect of [MOVED, `rm ${MANIFEST}`]) {
    expect(apply(effect)).toEqual({ code: 1, output: expect.stringContaining('has changed') });
  }
});

test('a restart fails unless the old processes have ended, and spares an external etcd', () => {
  const place = 'renew-certificates#restart-the-control-plane';
  for (const [situation, says] of [
    ['RUNNING=yes', 'Still running'],
    ['FAIL=pgrep', 'pgrep failed'],
  ] as const) {
    expect(paste(place, situation)).toEqual({ code: 1, output: expect.stringContaining(says) });
  }
  expect(paste(place).output).toMatch(/RAN pkill .*etcd/);
  expect(paste(place, `rm ${MANIFEST}`).output).toMatch(/RAN pkill (?!.*etcd)/);
});

test.each(['FAIL=cp-3:6443', "FAIL='get pods'"])(
  'the wait after `%s` doesn’t say STOP',
  (fault) => {
    const { output } = paste('renew-certificates#restart-the-control-plane', fault);
    expect(output).toContain('Waiting: ');
    expect(output).not.toContain('STOP');
  },
);
