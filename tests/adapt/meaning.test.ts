// Adapting must not lose a command, or change what one does.
import { describe, expect, test } from 'vitest';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import type { MarkdownLab } from '../../labs/markdown/index.ts';
import { fence, frontmatter, read } from '../markdown/lab-files.ts';

const sh = (...lines: string[]): string => fence('sh', ...lines);
const adapt = (text: string, choices = {}): MarkdownLab => read(adaptRunbook(text, choices).text);
const commandsOf = ({ closingBlocks }: MarkdownLab): string[] =>
  closingBlocks.flatMap(({ commands }) => commands.map(({ text }) => text));
const setupOf = ({ setup }: MarkdownLab): string => setup.map(({ text }) => text).join('\n');

test.each([
  'for h in <hosts>; do\n  terraform taint $h\n  kubectl delete node worker-1\ndone',
  'helm uninstall <release> &&\n  kubectl delete pod web-1',
])('no part of the manual step %j runs', (text) => {
  const lab = adapt(sh(text, 'date'));
  expect([lab.manualSteps, commandsOf(lab)]).toMatchObject([[{ text }], ['date']]);
});

test.each([
  'PGPASSWORD=hunter2 psql -h db',
  'mysql -u root -phunter2 shop',
  'psql postgres://shop:hunter2@db/shop',
  'curl -H "Authorization: Bearer hunter2" https://example.com',
  'curl -u admin:hunter2 https://example.com',
  'consul members --token hunter2',
  'vault login --password hunter2',
])('the frontmatter gets no copy of the credential in %j', (command) => {
  const body = sh(command, 'date');
  const { text } = adaptRunbook(body);
  expect(text.replace(body, '')).not.toContain('hunter2');
  // The rule still applies once the author has removed the credential.
  expect(read(text.replace('hunter2', 'removed')).manualSteps).toHaveLength(1);
});

test('commands that differ only after a credential keep their own rules', () => {
  const lab = adapt(sh('TOKEN=hunter2 date', 'TOKEN=hunter2 terraform apply'));
  expect(lab.manualSteps).toMatchObject([{ text: 'TOKEN=hunter2 terraform apply' }]);
  expect(commandsOf(lab)).toEqual(['TOKEN=hunter2 date']);
});

describe('a command', () => {
  test.each([
    ['See the output of each:', 'kubectl get nodes\nNAME  STATUS', 'kubectl cordon worker-1'],
    ['', 'kubectl get nodes\n...', 'uptime'],
    ['', 'date', 'kubectl  get nodes'],
    ['', 'date', '> ~/a.log'],
  ])('isn’t taken for output (%#)', (prose, before, command) => {
    expect(commandsOf(adapt(`${prose}\n\n${sh(before, command)}`)).at(-1)).toBe(command);
  });

  test('that an output rule covers gets a warning, until it has a rule of its own', () => {
    const warn = (...matches: string[]): MarkdownLab['warnings'] => {
      const commands = matches.map((match) => ({ match, as: 'output' }));
      const settings = frontmatter(`quorate: ${JSON.stringify({ commands })}`);
      return read(`${settings}\n${sh('date', 'Thu', 'rm -f a.log')}`).warnings;
    };
    expect(warn('Thu')).toMatchObject([{ message: expect.stringContaining('follows sample') }]);
    expect(warn('Thu', 'rm')).toEqual([]);
  });

  test('with root’s prompt among other prompts gets a warning', () => {
    expect(read(sh('$ date', '# systemctl restart kubelet')).warnings).toMatchObject([{ line: 3 }]);
  });

  test.each([
    fence('', '/usr/local/bin/kubelet --version'),
    '>kubeadm certs check-expiration',
    sh('members.sh  remove abc'),
  ])('in %j runs or gets a note', (text) => {
    const lab = adapt(text);
    expect([...commandsOf(lab), ...lab.manualSteps, ...lab.warnings]).toHaveLength(1);
  });

  test.each([
    ['kubectl get ns', '# kubectl delete node worker-2'],
    ['date', '# repeat the health --cluster check'],
  ])('that is a comment doesn’t run (%#)', (first, comment) => {
    const lab = adapt(`${sh(first)}\n${sh(comment)}`);
    expect([commandsOf(lab), lab.manualSteps]).toEqual([[first], []]);
  });

  test('loses a prompt that has a placeholder', () => {
    expect(commandsOf(adapt(sh('root@<server> ~ # uptime')))).toEqual(['uptime']);
  });

  test('after `cd -` finds the workstation’s files again', () => {
    const lab = adapt(sh('cd /etc/kubernetes/manifests', 'cd -', 'kubectl apply -f web.yaml'));
    expect(lab.closingBlocks.map(({ hosts }) => hosts)).toEqual([['cp-1'], ['workstation']]);
  });
});

describe('a value', () => {
  test.each([
    ['ssh master uptime', 'kubectl get nodes -l node-role.kubernetes.io/master'],
    ['ssh etcd uptime', 'ls /var/lib/etcd'],
    ['ssh etcd uptime', 'crictl ps | grep etcd'],
    ['ssh worker uptime', 'kubectl cordon worker-2'],
    ['ssh node uptime', 'kubectl get node'],
    ['etcdctl --cacert ca.crt member list', 'ls /etc/kubernetes/pki/ca.crt'],
  ])('for `%s` leaves `%s` alone', (first, second) => {
    expect(commandsOf(adapt(sh(first, second))).at(-1)).toBe(second);
  });

  test('replaces a plain word that always means the host', () => {
    const lab = adapt(sh('ssh master uptime', 'kubectl cordon master'));
    expect(commandsOf(lab)).toEqual(['ssh cp-1 uptime', 'kubectl cordon cp-1']);
  });

  test('that is chosen for a node is trimmed, and also applies to its login', () => {
    const text = sh('ssh admin@<node> uptime', 'kubectl cordon <node>');
    expect(commandsOf(adapt(text, { 'value:<node>': 'worker-2 ' }))).toEqual([
      'ssh root@worker-2 uptime',
      'kubectl cordon worker-2',
    ]);
  });

  test.each(['alias e="echo <x>"', 'trap "echo <x>" EXIT', '"$SHELL" -c "<x>"', 'ash -c "<x>"'])(
    'with shell syntax is refused in %s',
    (command) => {
      const settings = frontmatter('quorate: { values: { <x>: "a; date" } }');
      expect(() => read(`${settings}\n${sh(command)}`)).toThrow('second shell');
    },
  );

  test('goes into a manifest, which isn’t supplied if it needs others', () => {
    const apply = (name: string): MarkdownLab => {
      const metadata = `metadata: { name: ${name}, namespace: <namespace> }`;
      const manifest = fence('yaml', 'apiVersion: v1', 'kind: ConfigMap', metadata);
      return adapt(`${manifest}\n${sh('kubectl apply -f a.yaml -n <namespace>')}`);
    };
    expect(setupOf(apply('a'))).toContain('namespace: default');
    expect(apply('<name>').manualSteps).toHaveLength(1);
  });
});

test.each([
  ['etcdutl snapshot restore a.db', fence('sh check on=cp-2', 'test -d /var/lib')],
  ['kubectl drain worker-1 --ignore-daemonsets', fence('sh check', 'kubectl get pod web-1')],
])('the cluster for `%s` keeps what a check needs', (command, check) => {
  expect(adaptRunbook(sh(command)).text).toContain('cluster:');
  expect(adaptRunbook(`${sh(command)}\n${check}`).text).not.toContain('cluster:');
});

test('a folder is created on every host that writes to it', () => {
  const lab = adapt(`On every worker:\n\n${sh('crictl ps > /backup/ps.txt')}`);
  expect(setupOf(lab)).toBe("ssh worker-1 'mkdir -p /backup'\nssh worker-2 'mkdir -p /backup'");
});
