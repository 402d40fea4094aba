/* The flags of the upgrade commands, with upstream's help texts. */
import { flag, type Flag } from '../../../../cluster/flags/index.ts';

const flags: readonly Flag[] = [
  flag(
    'allow-experimental-upgrades',
    'bool',
    'false',
    'Show unstable versions of Kubernetes as an upgrade alternative and allow upgrading to an alpha/beta/release candidate versions of Kubernetes.',
  ),
  flag(
    'allow-release-candidate-upgrades',
    'bool',
    'false',
    'Show release candidate versions of Kubernetes as an upgrade alternative and allow upgrading to a release candidate versions of Kubernetes.',
  ),
  flag(
    'certificate-renewal',
    'bool',
    'true',
    'Perform the renewal of certificates used by component changed during upgrades.',
  ),
  flag('config', 'string', '', 'Path to a kubeadm configuration file.'),
  flag('context-lines', 'int32', '3', 'How many lines of context in the diff', 'c'),
  flag(
    'dry-run',
    'bool',
    'false',
    'Do not change any state, just output what actions would be performed.',
  ),
  flag('etcd-upgrade', 'bool', 'true', 'Perform the upgrade of etcd.'),
  flag(
    'force',
    'bool',
    'false',
    'Force upgrading although some requirements might not be met. This also implies non-interactive mode.',
    'f',
  ),
  flag(
    'ignore-preflight-errors',
    'strings',
    '',
    "A list of checks whose errors will be shown as warnings. Example: 'IsPrivilegedUser,Swap'. Value 'all' ignores errors from all checks.",
  ),
  flag(
    'kubeconfig',
    'string',
    '/etc/kubernetes/admin.conf',
    'The kubeconfig file to use when talking to the cluster. If the flag is not set, a set of standard locations can be searched for an existing kubeconfig file.',
  ),
  flag(
    'output',
    'string',
    'text',
    'Output format. One of: text|json|yaml|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file.',
    'o',
  ),
  flag(
    'patches',
    'string',
    '',
    'Path to a directory that contains files named "target[suffix][+patchtype].extension". For example, "kube-apiserver0+merge.yaml" or just "etcd.json". "target" can be one of "kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd", "kubeletconfiguration", "corednsdeployment". "patchtype" can be one of "strategic", "merge" or "json" and they match the patch formats supported by kubectl. The default "patchtype" is "strategic". "extension" must be either "json" or "yaml". "suffix" is an optional string that can be used to determine which patches are applied first alpha-numerically.',
  ),
  flag(
    'print-config',
    'bool',
    'false',
    'Specifies whether the configuration file that will be used in the upgrade should be printed or not.',
  ),
  flag(
    'yes',
    'bool',
    'false',
    'Perform the upgrade and do not prompt for confirmation (non-interactive mode).',
    'y',
  ),
];

export function upgradeFlags(...names: readonly string[]): Flag[] {
  return flags.filter(({ name }) => names.includes(name));
}
