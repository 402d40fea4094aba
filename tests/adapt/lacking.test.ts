// The adapter must flag what the lab's programs lack, and nothing that they have.
import { expect, test } from 'vitest';
import { findCalls } from '../../labs/adapt/calls.ts';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import { findLackingSubcommand } from '../../labs/adapt/subcommands.ts';
import { commandTables as etcdctl } from '../../labs/shell/etcdctl/command-tables.ts';
import { commandTables as etcdutl } from '../../labs/shell/etcdutl/commands.ts';
import type { Command } from '../../labs/shell/kubeadm/cli/command.ts';
import { rootCommand } from '../../labs/shell/kubeadm/cli/commands.ts';
import { unsupportedCommands } from '../../labs/shell/kubectl/cli/command-names.ts';
import { commands as kubectl } from '../../labs/shell/kubectl/cli/commands.ts';
import { unsupportedVerbs, verbs } from '../../labs/shell/systemctl/verbs.ts';
import { fence, read } from '../markdown/lab-files.ts';

const isFlagged = (line: string): boolean => findCalls(line).some(findLackingSubcommand);
const reasonsFor = (line: string): string[] =>
  read(adaptRunbook(fence('sh', line)).text).manualSteps.map(({ reason }) => reason);

function listPaths({ commands = [], name }: Command): string[] {
  return [name, ...commands.flatMap(listPaths).map((path) => `${name} ${path}`)];
}

const etcdTables = { etcdctl: etcdctl['3.6'].commands, etcdutl: etcdutl['3.6'] };
const etcdCommands = Object.entries(etcdTables).flatMap(([program, commands]) =>
  commands
    .filter(({ name }) => name !== 'help')
    .map(({ name, run }) => ({ line: `${program} ${name}`, isModelled: run !== undefined })),
);

test('no subcommand that the lab has is flagged', () => {
  const lines = [
    ...kubectl
      .flatMap(({ aliases = [], name }) => [name, ...aliases])
      .map((name) => `kubectl ${name}`),
    ...listPaths(rootCommand),
    ...etcdCommands.filter(({ isModelled }) => isModelled).map(({ line }) => line),
    ...Object.keys(verbs).map((verb) => `systemctl ${verb} kubelet`),
  ];
  expect(lines.filter(isFlagged)).toEqual([]);
});

test('each subcommand that a program says it lacks is flagged', () => {
  const lines = [
    ...unsupportedCommands.map(([name]) => `kubectl -n shop ${name} x`),
    ...etcdCommands.filter(({ isModelled }) => !isModelled).map(({ line }) => line),
    ...[...unsupportedVerbs].map((verb) => `systemctl ${verb}`),
  ];
  expect(lines.filter((line) => !isFlagged(line))).toEqual([]);
});

test.each([
  ['kubectl auth reconcile -f -', 'kubectl auth reconcile'],
  ['kubectl apply --prune -l app=web -f -', 'kubectl --prune'],
  ['ssh cp-1 sudo kubeadm alpha certs renew all', 'kubeadm alpha'],
  ['sudo kubeadm config view | grep etcd', 'kubeadm config view'],
  ['sudo kubeadm reset --dry-run', 'kubeadm --dry-run'],
  ['ETCDCTL_API=2 etcdctl --endpoints https://cp-1:2379 cluster-health', 'etcdctl cluster-health'],
  ['kubectl -n kube-system exec etcd-cp-1 -- etcdctl check perf', 'etcdctl check'],
  ['echo | openssl pkcs12 -export', 'openssl pkcs12'],
  ['kubectl get pods -o name | fzf | wc -l', 'fzf'],
  ['ssh -c aes256-ctr cp-1 "sudo --user root velero backup get"', 'velero'],
  ["sudo bash -lc 'helm list'", 'helm'],
  ["su root -c 'helm list'", 'helm'],
  ['find /tmp -exec shred {} +', 'shred'],
  ['helm uninstall shop || true', 'helm'],
])('%s is a manual step', (line, lacking) => {
  expect(reasonsFor(line)).toEqual([expect.stringContaining(`doesn’t have \`${lacking}\`.`)]);
});

test.each([
  'docker ps || crictl ps',
  'command -v helm',
  'kubeadm upgarde plan',
  'kubectl create secret docker-registry pull --docker-username=a --docker-password=b',
])('%s runs', (line) => {
  expect(reasonsFor(line)).toEqual([]);
});
