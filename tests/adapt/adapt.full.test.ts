import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import type { MarkdownLab } from '../../labs/markdown/index.ts';
import { examples, fence, frontmatter, read } from '../markdown/lab-files.ts';

type Choices = Record<string, string>;

const sh = (...lines: string[]): string => fence('sh', ...lines);

function adapt(text: string, choices?: Choices): MarkdownLab {
  const adapted = adaptRunbook(text, choices).text;
  expect(adaptRunbook(adapted)).toEqual({ text: adapted, guesses: [] });
  const lab = read(adapted);
  expect(lab.warnings).toEqual([]);
  return lab;
}

/** Each command, after its host if that isn't the workstation. */
function listCommands({ closingBlocks, steps }: MarkdownLab): string[] {
  return [...steps.flatMap(({ blocks }) => blocks), ...closingBlocks].flatMap((block) =>
    block.commands.map(({ text }) => `${block.hosts.join()}: ${text}`.replace('workstation: ', '')),
  );
}

const commandsOf = (text: string, choices?: Choices): string[] =>
  listCommands(adapt(text, choices));
const hostsOf = (text: string): string[] =>
  adapt(text).closingBlocks.flatMap(({ commands, hosts }) => commands.map(() => hosts.join()));
const setupOf = (text: string, choices?: Choices): string[] =>
  adapt(text, choices).setup.map((command) => command.text);

describe('commands and output', () => {
  test.each([
    [sh('kubectl get ns', 'NAME   AGE', 'shop   3d', 'echo a'), ['kubectl get ns', 'echo a']],
    [sh('date', 'node/a cordoned'), ['date']],
    [sh("Error: can't connect", ...Array<string>(120).fill('  again')), []],
    [fence('', 'mkdir /srv/a', 'date'), ['mkdir /srv/a', 'date']],
    [fence('text', 'kubectl get ns'), ['kubectl get ns']],
    [fence('yaml', 'args:', '  - ls -l'), []],
    [sh('% ls -l', 'a.txt'), ['ls -l']],
    [sh('master-2# crictl ps', 'CONTAINER'), ['cp-2: crictl ps']],
    [sh('[ops@k8s-node2 ~]$ df -h'), ['worker-2: df -h']],
    [sh('$ date', 'kubectl get ns'), ['date', 'kubectl get ns']],
    [`${sh('# ls -l', 'total 0')}\n${sh('# ls -a', 'df -h', '#', 'id')}`, ['ls -l', 'df -h', 'id']],
  ])('block %#', (text, commands) => expect(commandsOf(text)).toEqual(commands));

  test('one tab runs, and the others are manual', () => {
    const tab = (name: string, code: string): string =>
      `{{% tab name="${name}" %}}\n${sh(code)}\n{{% /tab %}}\n`;
    const text = tab('A', 'yum list') + tab('B', 'date') + tab('C', 'id');
    expect(commandsOf(text)).toEqual(['date']);
    expect(adapt(text).manualSteps[1]!.reason).toBe('The lab follows the “B” tab instead.');
    expect(commandsOf(text, { 'tab:1': '11' })).toEqual(['id']);
  });
});

describe('values', () => {
  test.each([
    ['kubectl cordon <name>', 'kubectl cordon worker-1'],
    ['kubectl cordon ip-10-1-2-9.ec2.internal master03', 'kubectl cordon worker-1 cp-3'],
    ['kubectl logs {{ $labels.pod }} -n ${NS}', 'kubectl logs sample-0 -n default'],
    ['kubectl scale deploy [APP] --replicas=COUNT', 'kubectl scale deploy sample --replicas=2'],
    ['kubectl -n kube-system logs etcd-<node>', 'kubectl -n kube-system logs etcd-cp-1'],
    ['ssh ops@<node-ip> etcdctl version', 'ssh root@10.0.0.21 etcdctl version'],
    [
      'kubectl -n kube-system logs kube-proxy-b7x2k',
      'kubectl -n kube-system logs daemonset/kube-proxy',
    ],
    ['N=node02; kubectl cordon $N', 'N=worker-2; kubectl cordon $N'],
    ['etcdctl member remove 12ab', 'cp-1: etcdctl member remove fba3f9d21c819624'],
    ['etcdctl --cacert /a.pem', 'cp-1: etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt'],
    ['apt-get install -y kubeadm=1.29.x-00', 'worker-1: apt-get install -y kubeadm=1.36.3-1.1'],
  ])('fills in %s', (command, filled) => expect(commandsOf(sh(command))).toEqual([filled]));

  test.each([
    "kubectl get ns | awk '{print $NF}'",
    "kubectl get ns -o go-template='{{range .items}}{{.kind}}{{end}}'",
    'for a in 1 2; do echo $a $HOME; done',
    'echo "<b>up</b>" # <node>',
    'kubectl get pod web-1',
    'kubectl get pod httpd-https',
  ])('leaves %s alone', (command) => expect(commandsOf(sh(command))).toEqual([command]));

  test('a chosen value changes the setup, but never adds a command to it', () => {
    const text = sh('kubectl get pods -n <ns>');
    expect(setupOf(text, { 'value:<ns>': 'shop' })).toEqual(['kubectl create namespace shop']);
    expect(setupOf(text, { 'value:<ns>': 'a; date' })).toEqual([]);
    expect(() => adaptRunbook(text, { 'value:<ns>': 'a\nb' })).toThrow('one line');
  });
});

describe('hosts', () => {
  test.each([
    [sh('systemctl restart kubelet', 'kubectl get ns'), 'worker-1 workstation'],
    [sh('cat /etc/haproxy/haproxy.cfg'), 'lb'],
    [sh('crictl ps | grep etcd'), 'cp-1'],
    [sh('kubectl cordon worker-2', 'reboot'), 'workstation worker-2'],
    [`${sh('F=/srv/a.db')}\n${sh('etcdctl snapshot save $F')}`, 'cp-1 cp-1'],
    [`${sh('cd /etc/kubernetes')}\n${sh('cat admin.conf')}`, 'cp-1 cp-1'],
    [`On a master:\n${sh('df -h')}\nOn a worker:\n${sh('df -h')}`, 'cp-1 worker-1'],
    [`On a worker:\n${sh('kubeadm certs check-expiration')}`, 'cp-1'],
    [sh('ssh worker-2', 'df', 'kubectl get ns'), 'worker-2 worker-2 workstation'],
    [sh('ssh worker-2', 'crictl ps', 'exit'), 'workstation workstation workstation'],
    [fence('sh on=cp-3', 'crictl ps'), 'cp-3'],
  ])('%j', (text, hosts) => expect(hostsOf(text).join(' ')).toBe(hosts));
});

describe('manual steps', () => {
  test.each([
    ['terraform apply', 'doesn’t have `terraform`'],
    ['ssh cp-1 "sudo docker ps"', 'doesn’t have `docker`'],
    ['kubectl edit ns default', 'editor'],
    ['journalctl -fu kubelet', 'Ctrl-C'],
    ['kubectl apply -f https://example.com/a.yaml', 'no Internet access'],
    ['kubectl apply -f a.yaml', 'no file or folder `a.yaml`'],
    ['systemctl restart k3s', 'no `k3s` unit'],
    ['kubectl get certificates', 'no resource type `certificates`'],
    ['kubectl exec db -- psql', 'doesn’t have `psql`'],
    ['kubectl exec -it db -- sh\nls', 'belongs in the shell'],
    ['crictl logs <id>', 'fill in `<id>`'],
    ['kubeadm init', 'already initialized'],
    ['etcdctl snapshot restore a.db', '`etcdutl snapshot restore`'],
    ['A=$(helm list)\necho $A', 'depends on the manual step `A=$(helm list)`'],
    ['helm template a >a.yaml\nkubectl apply -f a.yaml', 'depends on the manual step'],
  ])('%j', (commands, reason) => {
    const lab = adapt(sh(commands));
    expect(listCommands(lab)).toEqual([]);
    expect(lab.manualSteps.at(-1)!.reason).toContain(reason);
  });

  test.each([
    'kubctl get pods',
    'kubectl gte pods',
    'kubectl get deploymnet',
    'kubectl get pods --no-such-flag',
    'timeout 5 kubectl get pods -w',
    'date >a.txt\ncat a.txt',
    'up() { date; }\nup',
    "stat -c '%y %n' /etc/hosts",
  ])('%j is left for the test to judge', (commands) => {
    expect(adaptRunbook(sh(commands)).text).not.toMatch(/manual:|fails:|as: output/);
  });
});

describe('the cluster and its setup', () => {
  test('nothing stands in for what the cluster has or the runbook creates', () => {
    const own = ['kubectl create ns a', 'kubectl -n a create cm b', 'kubectl -n a get cm b'];
    expect(setupOf(sh(...own, 'kubectl -n kube-system get deploy coredns'))).toEqual([]);
  });

  test('a manifest in the text becomes the file that is applied', () => {
    const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a';
    const text = `${fence('yaml', manifest)}\n${sh('kubectl apply -f a.yaml', 'kubectl get cm a')}`;
    const home = '/root';
    expect(setupOf(text)).toEqual([`cat > ${home}/a.yaml <<'MANIFEST'\n${manifest}\nMANIFEST`]);
  });

  test.each([
    ['kubectl cordon node1 node2 node3', 'workers: 3'],
    ['kubectl create deployment web --image=nginx', 'workers: 2'],
    ['etcdutl snapshot restore a.db', 'controlPlanes: 1'],
    ['kubectl run a --image=shop/cart', 'placeholders on'],
    ['kubectl run a --image=nginx\nkubectl logs a', 'wait: 30'],
  ])('%j gets %s', (code, setting) => expect(adaptRunbook(sh(code)).text).toContain(setting));

  test('no setup hides a drain’s missing --ignore-daemonsets', () => {
    expect(adaptRunbook(sh('kubectl drain worker-1')).text).not.toContain('setup');
  });
});

describe('the file', () => {
  const body = `${sh('kubectl -n shop get pods')}\n`;
  const added = 'kubectl create namespace shop';

  test.each(['\n', '\r\n', '\r'])('keeps its bytes, with %j', (newline) => {
    const [top, middle] = ['\ufeff---\n# ours\nsetup:\n- date   # why\n', 'tags: [ a ]\n'];
    const convert = (text: string): string => text.replaceAll('\n', newline);
    expect(adaptRunbook(convert(`${top}${middle}---\n${body}`)).text).toBe(
      convert(`${top}- ${added}\n${middle}quorate: {}\n---\n${body}`),
    );
  });

  test.each([
    frontmatter('setup: date'),
    frontmatter('setup: [date] # why'),
    frontmatter('setup: |', '  date'),
    frontmatter('{setup: [date]}'),
    frontmatter('  setup:', '    - |', '      date', '  a: b'),
    `<!-- ours -->\n${frontmatter('setup:', '  - date')}`,
    '+++\ntitle = "A"\nsetup = [\n"date",\n]\n+++',
  ])('extends the setup of %j', (top) => {
    expect(setupOf(`${top}\n${body}`)).toEqual(['date', added]);
  });

  test.each(examples)('%s, which works, keeps its commands and setup', (path) => {
    const text = readFileSync(path, 'utf8');
    expect(commandsOf(text)).toEqual(listCommands(read(text)));
    expect(setupOf(text)).toEqual(read(text).setup.map((command) => command.text));
  });

  test.each([
    [' \n', 1, 'empty'],
    ['a\n\0', 2, 'UTF-8'],
    ['a\n\n```sh\ndate', 3, 'never ends'],
    [frontmatter('cluster: big'), 2, '`cluster`'],
    ['a\n'.repeat(2_001), 1, '2000 lines'],
  ])('reports mistake %# with its line', (text, line, part) => {
    const error = expect.objectContaining({ line, message: expect.stringContaining(part) });
    expect(() => adaptRunbook(text)).toThrow(error);
  });

  test('each other option of each guess gives another readable file', () => {
    const text = [
      sh('kubectl drain <node>', 'kubectl -n shop logs api', 'helm list', 'NAME   AGE'),
      sh('master# crictl ps'),
    ].join('\n');
    const usual = adaptRunbook(text);
    expect(usual.guesses).toContainEqual(expect.objectContaining({ line: 4, kind: 'manual' }));
    for (const { chosen, id, options } of usual.guesses) {
      for (const { value } of options.filter((option) => option.value !== chosen)) {
        const other = adaptRunbook(text, { [id]: value });
        expect(other.text, `${id} ${value}`).not.toBe(usual.text);
        expect(other.guesses.find((guess) => guess.id === id)!.chosen).toBe(value);
      }
    }
  });
});
