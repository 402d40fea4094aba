/* Source: cmd/kubeadm/app/cmd/reset.go, app/cmd/phases/reset */
import type { RestClient } from '../../../cluster/client/rest/rest.ts';
import { flag } from '../../../cluster/flags/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { formatKlogLine } from '../../../cluster/logging/klog.ts';
import { resolvePath } from '../../../cluster/machine/index.ts';
import { connect } from '../../crictl/call.ts';
import { KubeadmError, type Command, type Context } from '../cli/command.ts';
import { confirm } from '../cli/confirm.ts';
import { kubeconfigFlag, sharedFlags } from '../cli/flag-table.ts';
import { givenFlag, isFlagSet, notSimulated } from '../cli/flags.ts';
import { workflowCommand } from '../cli/phases.ts';
import { openClient } from '../cluster/client.ts';
import { connectToEtcd, findMember } from '../cluster/etcd.ts';
import { fetchNodeConfiguration } from '../cluster/fetch-config.ts';
import { KUBERNETES_DIR, MANIFESTS_DIR, PKI_DIR } from '../config/defaults.ts';
import type { NodeConfiguration } from '../config/types.ts';
import { etcdPeerUrl } from '../generate/etcd.ts';
import { checkIgnoredErrors } from '../preflight/index.ts';
import { runProgram } from '../run-program.ts';

type Result = Task<KubeadmError | undefined>;

interface ResetData {
  readonly context: Context;
  /** Undefined on a worker, or if the cluster is unreachable. */
  readonly member?: { readonly client: RestClient; readonly config: NodeConfiguration };
}

const KUBELET_DIR = '/var/lib/kubelet';
const KUBECONFIGS = [
  ...['admin.conf', 'super-admin.conf', 'kubelet.conf', 'bootstrap-kubelet.conf'],
  ...['controller-manager.conf', 'scheduler.conf'],
].map((file) => `${KUBERNETES_DIR}/${file}`);

const MANUAL_CLEANUP = `
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.

For information on how to perform this cleanup manually, please see:
    https://k8s.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/

`;

export const resetCommand: Command = workflowCommand<ResetData>({
  name: 'reset',
  short:
    'Performs a best effort revert of changes made to this host by ' +
    "'kubeadm init' or 'kubeadm join'",
  flags: [
    flag(
      'cert-dir',
      'string',
      PKI_DIR,
      'The path to the directory where the certificates are stored. ' +
        'If specified, clean this directory.',
    ),
    flag('cleanup-tmp-dir', 'bool', 'false', `Cleanup the "${KUBERNETES_DIR}/tmp" directory`),
    flag('force', 'bool', 'false', 'Reset the node without prompting for confirmation.', 'f'),
    kubeconfigFlag,
    ...sharedFlags('config', 'cri-socket', 'dry-run', 'ignore-preflight-errors'),
  ],
  phases: [
    { name: 'preflight', short: 'Run reset pre-flight checks', run: preflight },
    { name: 'remove-etcd-member', short: 'Remove a local etcd member.', run: removeEtcdMember },
    { name: 'cleanup-node', short: 'Run cleanup node.', run: cleanUpNode },
  ],
  prepare,
  finish: ({ context }) => context.process.print(MANUAL_CLEANUP),
});

function* prepare(context: Context): Task<ResetData | KubeadmError> {
  if (givenFlag(context, 'config')) return notSimulated('kubeadm reset --config');
  const refusal = checkIgnoredErrors(context);
  if (refusal) return refusal;
  const path = resolvePath(context.process.cwd, context.flags.values.get('kubeconfig')!);
  const client = openClient(context, path);
  if (client instanceof KubeadmError) return { context };
  const config = yield* fetchNodeConfiguration(context, client, 'reset');
  if (!(config instanceof KubeadmError)) return { context, member: { client, config } };
  const failed = 'Unable to fetch the kubeadm-config ConfigMap from cluster';
  yield* warn(context, 'reset.go:141', `${failed}: ${config.message}`);
  return { context };
}

function* preflight({ context }: ResetData): Result {
  const { process } = context;
  if (!isFlagSet(context, 'force')) {
    const changes = "Changes made to this host by 'kubeadm init' or 'kubeadm join'";
    yield* warn(context, 'preflight.go:55', `WARNING: ${changes} will be reverted.`);
    const refusal = yield* confirm(context, 'reset');
    if (refusal) return refusal;
  }
  yield* process.print('[preflight] Running pre-flight checks\n');
  return undefined;
}

/** Removes this node's etcd member. Its data is deleted even if the removal fails. */
function* removeEtcdMember({ context, member }: ResetData): Result {
  const { machine, process } = context;
  let dataDir = member?.config.cluster.etcd.local?.dataDir;
  if (dataDir === undefined) {
    const text = 'No kubeadm config, using etcd pod spec to get data directory';
    yield* warn(context, 'removeetcdmember.go:105', text);
    const manifest = machine.files.read(`${MANIFESTS_DIR}/etcd.yaml`) ?? '';
    dataDir = /path: (\/\S+)\n.*\n\s*name: etcd-data\n/.exec(manifest)?.[1] ?? '/var/lib/etcd';
  }
  const error = member && (yield* leaveEtcd(context, member.client, member.config));
  if (error) {
    const advice = 'please manually remove this etcd member using etcdctl';
    const text = `Failed to remove etcd member: ${error.message}, ${advice}`;
    yield* warn(context, 'removeetcdmember.go:68', text);
  }
  if (machine.files.list(dataDir)?.length === 0 && (!member || error)) return undefined;
  emptyDirectory(context, dataDir);
  yield* process.print(`[reset] Deleted contents of the etcd data directory: ${dataDir}\n`);
  return undefined;
}

function* leaveEtcd(context: Context, client: RestClient, config: NodeConfiguration): Result {
  const etcd = yield* connectToEtcd(context, client, config.cluster.certificatesDir);
  if (etcd instanceof KubeadmError) return etcd;
  const members = yield* etcd.listMembers();
  if (members instanceof KubeadmError) return members;
  const own = findMember(members, etcdPeerUrl(config));
  return own && members.length > 1 ? yield* etcd.remove(own.ID) : undefined;
}

function* cleanUpNode({ context, member }: ResetData): Result {
  const { machine, process } = context;
  const report = (text: string): Task<void> => process.print(`[reset] ${text}\n`);
  yield* report('Stopping the kubelet service');
  const { error } = yield* runProgram(process, 'systemctl', 'stop', 'kubelet');
  if (error !== undefined) {
    const text = `The kubelet service could not be stopped by kubeadm: [${error}]`;
    yield* warn(context, 'cleanupnode.go:72', text);
  }
  yield* report(`Unmounting mounted directories in "${KUBELET_DIR}"`);
  yield* removeContainers(context);
  const certificates = givenFlag(context, 'cert-dir') ?? member?.config.cluster.certificatesDir;
  if (certificates !== undefined && certificates !== PKI_DIR) {
    const text = `WARNING: Cleaning a non-default certificates directory: "${certificates}"`;
    yield* warn(context, 'cleanupnode.go:113', text);
  }
  const directories = [
    MANIFESTS_DIR,
    KUBELET_DIR,
    resolvePath(process.cwd, certificates ?? PKI_DIR),
    ...(isFlagSet(context, 'cleanup-tmp-dir') ? [`${KUBERNETES_DIR}/tmp`] : []),
  ];
  yield* report(`Deleting contents of directories: [${directories.join(' ')}]`);
  for (const directory of directories) emptyDirectory(context, directory);
  yield* report(`Deleting files: [${KUBECONFIGS.join(' ')}]`);
  for (const path of KUBECONFIGS) machine.files.removeAll(path);
  return undefined;
}

function* removeContainers(context: Context): Task<void> {
  const runtime = yield* connect(context.process, givenFlag(context, 'cri-socket'));
  if (typeof runtime === 'string') {
    const why = `failed to create new CRI runtime service: ${runtime}`;
    return yield* warn(context, 'cleanupnode.go:105', `Failed to remove containers: ${why}`);
  }
  const { store } = runtime;
  for (const sandbox of [...store.sandboxes.values()]) {
    yield* runtime.stopSandbox(sandbox);
    store.removeWithContainers(sandbox);
  }
}

function emptyDirectory({ machine: { files } }: Context, path: string): void {
  for (const name of files.list(path) ?? []) files.removeAll(resolvePath(path, name));
}

function warn({ process }: Context, caller: string, text: string): Task<void> {
  return process.warn(formatKlogLine(process, 'W', caller, `[reset] ${text}`));
}
