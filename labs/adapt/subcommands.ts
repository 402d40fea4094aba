/*
 * Finds the subcommands and flags that the lab's programs lack. Importing the programs would put
 * them in the adapter's download, so tests/adapt/lacking.test.ts compares these tables with theirs.
 */
import { findNearMiss } from '../shell/near-miss.ts';
import { operandsOf, type Call } from './calls.ts';
import { CRICTL_COMMANDS, KUBECTL_COMMANDS, words } from './inventory.ts';
import { kubectlOperands } from './kubectl.ts';
import { crictlOperands, etcdOperands } from './operands.ts';

/** What may follow each command. Anything may follow one that isn't listed. */
const SUBCOMMANDS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    crictl: CRICTL_COMMANDS.join(' '),
    etcdctl: `alarm auth compaction defrag del elect endpoint get help lease lock member move-leader
      put role snapshot txn user version watch`,
    'etcdctl endpoint': 'hashkv health status',
    'etcdctl member': 'add list promote remove update',
    etcdutl: 'defrag hashkv help snapshot version',
    'etcdutl snapshot': 'restore status',
    kubeadm: 'certificates certs config help init join kubeconfig reset token upgrade version',
    'kubeadm config': 'images migrate print validate',
    kubectl: `${KUBECTL_COMMANDS.join(' ')} help options`,
    'kubectl auth': 'can-i whoami',
    'kubectl completion': 'bash',
    openssl: 'dgst genrsa req rsa s_client verify version x509',
    systemctl: `cat daemon-reexec daemon-reload disable edit enable is-active is-enabled is-failed
      is-system-running kill list-unit-files list-units poweroff reboot reload reload-or-restart
      reset-failed restart revert show start status stop try-restart`,
  }).map(([command, names]) => [command, words(names)]),
);

/** Those that the table above would let through, or take for a typo. */
const LACKING_COMMANDS = new Set([
  'etcdctl completion',
  'kubectl apply edit-last-applied',
  'kubectl apply set-last-applied',
  'kubectl config set',
  'kubectl set subject',
  'systemctl exit',
  'systemctl reenable',
]);

const LACKING_FLAGS: Readonly<Record<string, readonly string[]>> = {
  kubeadm: words('--dry-run --feature-gates --kubeconfig-dir --patches --rootfs'),
  kubectl: words('--append-hash --kustomize --local --prune'),
};

const SYSTEMCTL_VALUE_OPTION =
  /^(?:-[nopPst]|--(?:kill-whom?|lines|output|property|signal|state|type))$/;

/** The start of a call that names what the lab lacks, such as `etcdctl check`. */
export function findLackingSubcommand(call: Call): string | undefined {
  const program = call.program === 'k' ? 'kubectl' : call.program;
  if (!SUBCOMMANDS.has(program)) return undefined;
  let command = program;
  for (const word of listOperands(call)) {
    // A variable could stand for any subcommand.
    if (!/^[a-z][\w-]*$/.test(word)) break;
    const known = SUBCOMMANDS.get(command);
    command = `${command} ${word}`;
    if (LACKING_COMMANDS.has(command)) return command;
    if (known === undefined || known.includes(word)) continue;
    // A typo is the runbook's mistake, which the test should report.
    return findNearMiss(word, known) ? undefined : command;
  }
  const own = call.args.includes('--') ? call.args.slice(0, call.args.indexOf('--')) : call.args;
  const flags = own.map((arg) => arg.split('=')[0]!);
  const flag = LACKING_FLAGS[program]?.find((name) => flags.includes(name));
  return flag && `${program} ${flag}`;
}

function listOperands(call: Call): string[] {
  switch (call.program) {
    case 'crictl':
      return crictlOperands(call);
    case 'etcdctl':
    case 'etcdutl':
      return etcdOperands(call);
    case 'kubeadm':
      return operandsOf(call.args, /^(?:-v|--(?:config|kubeconfig|v))$/);
    case 'openssl':
      return call.args.slice(0, 1);
    case 'systemctl':
      return operandsOf(call.args, SYSTEMCTL_VALUE_OPTION);
    default:
      return kubectlOperands(call);
  }
}
