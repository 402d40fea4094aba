// The steps of a procedure must agree with each other, or be manual.
import { describe, expect, test } from 'vitest';
import { EarlierFailures } from '../../labs/host/markdown/earlier-failures.ts';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import type { MarkdownLab } from '../../labs/markdown/index.ts';
import { fence, frontmatter, read } from '../markdown/lab-files.ts';

const sh = (...lines: string[]): string => fence('sh', ...lines);
const adapt = (...parts: string[]): MarkdownLab => read(adaptRunbook(parts.join('\n')).text);
const commandsOf = ({ closingBlocks }: MarkdownLab): string[] =>
  closingBlocks.flatMap(({ commands, hosts }) =>
    commands.map(({ text }) => `${hosts.join()}: ${text}`),
  );
const reasonsOf = (lab: MarkdownLab): string =>
  lab.manualSteps.map(({ reason }) => reason).join('\n');

const WIPE = 'rm -r /var/lib/etcd';

describe('a replaced etcd member', () => {
  test.each([
    ['77aa', 'db1', '172.16.0.1'],
    ['<id>', '<name>', '<peer-ip>'],
  ])('%s, %s and %s are one host', (id, name, address) => {
    const add = `etcdctl member add ${name} --peer-urls=https://${address}:2380`;
    expect(commandsOf(adapt(sh(`etcdctl member remove ${id}`, WIPE, add)))).toEqual([
      'cp-1: etcdctl member remove fba3f9d21c819624',
      `cp-3: ${WIPE}`,
      'cp-1: etcdctl member add cp-3 --peer-urls=https://10.0.0.23:2380',
    ]);
  });

  test.each([
    ['master1', /fba3.*ssh cp-3/],
    ['cp-2', /7453.*ssh cp-2/],
  ])('is the one that is wiped with ssh %s', (host, expected) => {
    const lab = adapt(sh('etcdctl member remove 77aa', `ssh ${host} ${WIPE}`));
    expect(commandsOf(lab).join()).toMatch(expected);
  });
});

test.each([
  [sh('etcdctl member remove 77aa'), 'cp-3'],
  ['The control plane node `node1` has failed.\n', 'cp-1'],
  ['On the control plane node:\n', 'worker-1'],
])('the node that is deleted after %j is %s', (before, node) => {
  expect(commandsOf(adapt(before, sh('kubectl delete node node1'))).at(-1)).toContain(
    `delete node ${node}`,
  );
});

test('a worker’s join isn’t for the removed member, and lists all its placeholders', () => {
  const join = sh('kubeadm join lb:6443 --node-name <node> --token <token>');
  const lab = adapt(sh('etcdctl member remove 77aa'), 'On worker-2:\n', join);
  expect(reasonsOf(lab)).toMatch(/`<node>` and `<token>`. This step is for worker-2/);
});

test('the deleted node follows the member that is chosen, and its guess says so', () => {
  const text = sh('etcdctl member remove <id>', 'kubectl delete node <node>');
  const second = adaptRunbook(text).guesses[0]!.options.find(({ label }) =>
    label.endsWith('(cp-2)'),
  );
  const { guesses } = adaptRunbook(text, { 'value:<id>': second!.value });
  expect(guesses.find(({ subject }) => subject === '<node>')).toMatchObject({
    chosen: 'cp-2',
    reason: expect.stringContaining('choose another member ID'),
  });
});

describe('an upgrade', () => {
  test.each([
    ['1.27.4-00', 'v1.27.4'],
    ['<version>', '<version>'],
    ['${NEXT}-00', 'v${NEXT}'],
    ['"$SET-*"', 'v$SET'],
  ])('to %s and %s has one target', (pin, target) => {
    const lab = adapt(
      sh('SET=1.27.1', `apt install -y kubeadm=${pin}`, `kubeadm upgrade apply -y ${target}`),
    );
    expect(lab.version).toBe('v1.35.7');
    expect(lab.setup.map(({ text }) => text).join()).toMatch(/s\/v1.35\/v1.36\/.*unhold/);
    expect(commandsOf(lab).slice(1)).toEqual([
      'cp-1: apt install -y kubeadm=1.36.3-1.1',
      'cp-1: kubeadm upgrade apply -y v1.36.3',
    ]);
  });

  test('keeps the kubelets from getting ahead of the control plane', () => {
    const lab = adapt(sh('kubeadm upgrade apply v1.27.4 --config a', 'apt install -y kubelet'));
    expect(reasonsOf(lab)).toMatch(/no file.*\nIt depends on/);
  });

  test('runs without `--yes`', () => {
    const lab = adapt(sh('kubeadm upgrade apply v1.27.4', 'apt install -y kubelet'));
    expect(reasonsOf(lab)).toBe('');
    expect(commandsOf(lab)[0]).toBe('cp-1: kubeadm upgrade apply v1.36.3');
  });

  test('is manual on a cluster with the newest version', () => {
    const lab = adapt(frontmatter('cluster: stacked-3-2'), sh('kubeadm upgrade apply v1.27.4'));
    expect(reasonsOf(lab)).toContain('nothing to upgrade');
  });
});

test.each([
  [`docker stop etcd\n${WIPE}`, /isn’t safe without .*docker stop/],
  ['cd /var/lib\nmv etcd old\netcdctl snapshot restore a.db', /isn’t safe without .*restore/],
  [`service etcd stop\n${WIPE}\netcdutl snapshot restore a --data-dir /var/lib/etcd`, /depends on/],
  [`systemctl stop kubelet\n${WIPE}\netcdutl snapshot restore a.db`, /^$/],
  [
    'etcdctl --key=… alarm list\netcdctl --cert ... defrag',
    /left out. This step is for cp-1.\n.*left out/,
  ],
  ['oc debug node/a\nchroot /host', /belongs in the shell/],
  ['kubeadm join --token <token> --certificate-key <hash>', /`<token>` and `<hash>`/],
  ['chroot /host', /debug pod/],
  ['echo waiting...', /^$/],
  ['A=a.db\netcdctl snapshot save $A\nscp cp-1:$A /srv', /cp-1 to itself/],
  ['tar czf a.tgz /etc/hosts\ntar -c --gzip -f a.tgz /etc/hosts', /compression.\n.*compression/],
  ['chown root:ops /etc/hosts', /no user or group `ops`/],
  ['tar -cf zones.tar /etc/hosts\nchown $(id -u):0 zones.tar', /^$/],
  ['node_load1 > 4\nsum(rate(errors_total[5m]))', /PromQL.*\n.*PromQL/],
])('the manual steps of %j match %s', (code, expected) => {
  expect(reasonsOf(adapt(sh(code)))).toMatch(expected);
});

test('a placeholder for a standard folder gets the real one', () => {
  expect(commandsOf(adapt(sh('ls <etcd-tls-dir>')))).toEqual(['cp-1: ls /etc/kubernetes/pki/etcd']);
});

test('a login without an exit doesn’t split a block between hosts', () => {
  const block = ['kubeadm token list', 'systemctl is-active kubelet'];
  const expected = block.map((text) => `cp-1: ${text}`);
  expect(commandsOf(adapt(sh('ssh <host>'), sh(...block))).slice(1)).toEqual(expected);
  expect(commandsOf(adapt(sh('ssh <host>', ...block))).slice(1)).toEqual(expected);
});

test('scp runs on another host than the one that it names', () => {
  const lab = adapt(sh('etcdctl snapshot save a.db', 'scp cp-1:a.db /srv'));
  expect(commandsOf(lab)[1]).toMatch(/^workstation/);
});

test.each([
  ['etcdctl alarm list', 1],
  ['grep a notes.txt', 2],
  ['sudo kubeadm token list', undefined],
])('a failure of `%s` may follow from line %s', (text, origin) => {
  const missed = ['sudo docker start etcd', 'sudo gsutil cp gs://etcd-docs/notes.txt .'];
  const earlier = new EarlierFailures(missed.map((one, at) => ({ line: at + 1, text: one })));
  expect(earlier.findOrigin({ line: 9, text }, 'cp-1')).toBe(origin);
});

test.each([
  ['1. **Memory:** `free -m`', 1],
  ['- `kubectl get ns`', 1],
  ['Then run `systemctl restart kubelet`.', 1],
  ['Wait a minute; then `kubectl uncordon a`.', 1],
  ['Evict the pods with `kubectl drain`.', 0],
  ['Never run `kubectl delete ns shop`.', 0],
  ['Status: `Not ready`', 0],
  ['Stop it with `systemctl stop etcd` (it’s safe), and `rm -f a`.', 2],
  ['Compare `kubectl get crd -o name`.', 1],
  ['| Logs | Check `kubectl logs <pod> -n shop` for errors |', 1],
  [sh('# Or: `free -m`'), 0],
])('%j has %i inline commands', (text, count) => {
  expect(read(text).inlineCommands).toHaveLength(count);
});

test('a warning doesn’t suggest adapting a file again', () => {
  const [warning] = read(frontmatter('quorate: {}'), fence('text', '% ls -l')).warnings;
  expect(warning!.message).toContain('or add it to the `quorate:` settings');
});

test('a chosen value is never read as a remote command', () => {
  const choices = { 'value:<why>': 'a; b' };
  expect(() => adaptRunbook(sh('ssh lb "echo <why>"'), choices)).toThrow('second shell');
});

test('a drain has pods to evict, on another node than the one that was deleted', () => {
  const code = sh('kubectl delete node <a>', 'kubectl drain <b> --ignore-daemonsets');
  expect(adaptRunbook(code).text).toMatch(/<a>: worker-2.*<b>: worker-1.*setup:.*deployment/s);
});
