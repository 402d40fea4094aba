// A command's host, setup and diagnosis depend on the commands around it.
import { expect, test } from 'vitest';
import { diagnose } from '../../labs/host/markdown/diagnose.ts';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import type { MarkdownLab } from '../../labs/markdown/index.ts';
import { fence, read } from '../markdown/lab-files.ts';

/** Puts each command in a block of its own. A part that ends with a colon is prose. */
function adapt(...parts: string[]): MarkdownLab {
  const text = parts.map((part) => (part.endsWith(':') ? part : fence('sh', part))).join('\n');
  return read(adaptRunbook(text).text);
}

const hostsOf = ({ closingBlocks }: MarkdownLab): string =>
  closingBlocks.flatMap(({ commands, hosts }) => commands.map(() => hosts.join())).join(' ');

const PKI = '/var/lib/kubelet/pki';

test.each([
  [['mv ~/.kube/config old', 'cp /etc/kubernetes/super-admin.conf ~/.kube/config'], 'cp-1 cp-1'],
  [['apt-get update', 'kubectl drain worker-2'], 'worker-2 workstation'],
  [['crictl ps', 'free -m', 'nc -z cp-1 6443'], 'worker-1 worker-1 worker-1'],
  [['kubeadm token list', 'Danach (Worker):', 'uptime'], 'cp-1 worker-1'],
  [[`ls ${PKI}`, `kubeadm token list\nls -l ${PKI}`], 'worker-1 cp-1 worker-1'],
  [['On cp-1:', 'kubeadm reset -f', 'etcdctl endpoint health'], 'cp-1 cp-2'],
  [['kubectl exec api -- kill $(pidof java)'], 'workstation'],
])('%j runs on %s', (parts, hosts) => expect(hostsOf(adapt(...parts))).toBe(hosts));

test.each([
  ['rm /etc/kubernetes/pki/etcd/peer.*', 'kubeadm init phase certs etcd-peer'],
  ['mv /etc/kubernetes/admin.conf /srv', 'kubeadm init phase kubeconfig admin'],
])('%s runs only if the file is generated again', (removal, generator) => {
  expect(adapt(removal, generator).manualSteps).toEqual([]);
  const [first] = adapt(removal, `${generator} --config ours.yaml`).manualSteps;
  expect(first?.reason).toMatch(/removes credentials/);
});

test.each([
  'kubectl set to manually installed.',
  '  kubectl | 1.30.1-1.1 | Packages',
  'To continue, enter:\n\n  kubeadm upgrade node',
])('%j is output', (output) => {
  const lab = adapt(`$ date\n${output}`);
  expect([hostsOf(lab), lab.warnings, lab.manualSteps]).toEqual(['workstation', [], []]);
});

test.each([
  ['kubectl logs probe\nkubectl drain worker-1', /nodeName: cp-1/],
  ['kubectl -n kube-system rollout undo ds/kube-proxy', /rollout restart daemonset\/kube-proxy/],
  ['kubectl cp shop/api:/etc/hosts hosts', /-n shop run api/],
  [`kubectl exec api -- sh -c '[ -d /etc ]'`, /run api/],
])('the setup prepares for %j', (commands, expected) => {
  const { setup } = adapt(commands);
  expect(setup.map(({ text }) => text).join()).toMatch(expected);
});

test('a substitution in a container’s script runs in the container', () => {
  const [step] = adapt(`kubectl exec api -- sh -c 'echo $(jq -n 1)'`).manualSteps;
  expect(step?.reason).toMatch(/have `jq`/);
});

test('a name that is only looked up isn’t taken for a node', () => {
  expect(adapt('nslookup <db-host>').manualSteps).toHaveLength(1);
  expect(adapt('nslookup <node>').manualSteps).toEqual([]);
});

test.each([
  ['rm -f /srv/*.db', 'cat /srv/a.db', 1, /^Line 3 removed/],
  ['mv b.db /srv', 'cat /srv/a.db', 1, /assumes/],
  ['placeholders on', 'kubectl rollout status deploy/api', 'timeout', /may not fit/],
] as const)('the advice takes an earlier `%s` into account', (earlier, text, outcome, advice) => {
  const history = [{ line: 3, host: 'cp-1', text: earlier }];
  const output = 'cat: /srv/a.db: No such file or directory';
  const rest = { host: 'cp-1', hosts: [], unset: [], followsOutput: false };
  expect(diagnose({ ...rest, history, outcome, output, text })?.advice).toMatch(advice);
});
