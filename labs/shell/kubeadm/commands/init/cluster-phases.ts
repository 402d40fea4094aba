/* The phases of `kubeadm init` that need a running API server. */
import { loadKubeconfig } from '../../../../cluster/client/rest/kubeconfig.ts';
import type { RestClient } from '../../../../cluster/client/rest/rest.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { formatYaml } from '../../../kubectl/printers/yaml.ts';
import { KubeadmError } from '../../cli/command.ts';
import type { Phase } from '../../cli/phases.ts';
import { KUBERNETES_DIR } from '../../config/defaults.ts';
import { writeFile } from '../../files.ts';
import { KUBELET_CERTIFICATE_PATH } from '../../generate/kubelet.ts';
import { applyCoredns, applyKubeProxy } from '../../phases/addons.ts';
import { configureBootstrapTokens } from '../../phases/bootstrap-token.ts';
import { markControlPlane } from '../../phases/mark-control-plane.ts';
import { uploadCerts } from '../../phases/upload-certs.ts';
import { uploadKubeadmConfig, uploadKubeletConfig } from '../../phases/upload-config.ts';
import { runProgram } from '../../run-program.ts';
import type { InitData } from './data.ts';
import { showJoinCommand } from './join-command.ts';

type Result = Task<KubeadmError | undefined>;

const CLIENT_FLAGS = ['config', 'dry-run', 'kubeconfig'];

export const clusterPhases: readonly Phase<InitData>[] = [
  {
    name: 'upload-config',
    short: 'Upload the kubeadm and kubelet configuration to a ConfigMap',
    all: 'Upload all configuration to a config map',
    flags: [...CLIENT_FLAGS, 'cri-socket'],
    phases: [
      {
        name: 'kubeadm',
        short: 'Upload the kubeadm ClusterConfiguration to a ConfigMap',
        run: withClient((client, { config }) => uploadKubeadmConfig(client, config.cluster)),
      },
      {
        name: 'kubelet',
        short: 'Upload the kubelet component config to a ConfigMap',
        run: withClient((client, { config }) => uploadKubeletConfig(client, config.kubelet)),
      },
    ],
  },
  {
    name: 'upload-certs',
    short: 'Upload certificates to kubeadm-certs',
    long: 'Upload control plane certificates to the kubeadm-certs Secret',
    flags: [...CLIENT_FLAGS, 'certificate-key', 'skip-certificate-key-print', 'upload-certs'],
    run: maybeUploadCerts,
  },
  {
    name: 'mark-control-plane',
    short: 'Mark a node as a control-plane',
    flags: ['config', 'dry-run', 'node-name'],
    run: withClient((client, { config }) => markControlPlane(client, config.nodeRegistration)),
  },
  {
    name: 'bootstrap-token',
    short: 'Generates bootstrap tokens used to join a node to a cluster',
    flags: [...CLIENT_FLAGS, 'skip-token-print'],
    run: withClient((client, { context, config, tokens }) =>
      configureBootstrapTokens(context, client, config, tokens),
    ),
  },
  {
    name: 'kubelet-finalize',
    short: 'Updates settings relevant to the kubelet after TLS bootstrap',
    all: 'Run all kubelet-finalize phases',
    flags: ['cert-dir', 'config', 'dry-run'],
    phases: [
      {
        name: 'enable-client-cert-rotation',
        short: 'Enable kubelet client certificate rotation',
        run: enableRotation,
      },
    ],
  },
  {
    name: 'addon',
    short: 'Install required addons for passing conformance tests',
    all: 'Install all the addons',
    flags: [
      ...CLIENT_FLAGS,
      ...['apiserver-advertise-address', 'apiserver-bind-port', 'control-plane-endpoint'],
      ...['feature-gates', 'image-repository', 'kubernetes-version', 'pod-network-cidr'],
      ...['service-cidr', 'service-dns-domain'],
    ],
    phases: [
      {
        name: 'coredns',
        short: 'Install the CoreDNS addon to a Kubernetes cluster',
        run: withClient((client, { config }) => applyCoredns(client, config)),
      },
      {
        name: 'kube-proxy',
        short: 'Install the kube-proxy addon to a Kubernetes cluster',
        run: withClient((client, { config }) => applyKubeProxy(client, config)),
      },
    ],
  },
  {
    name: 'show-join-command',
    short: 'Show the join command for control-plane and worker node',
    flags: ['config'],
    run: showJoinCommand,
  },
];

function withClient(
  run: (client: RestClient, data: InitData) => Result,
): (data: InitData) => Result {
  return function* (data) {
    const client = yield* data.client();
    return client instanceof KubeadmError ? client : yield* run(client, data);
  };
}

function* maybeUploadCerts(data: InitData): Result {
  const { context, config, certificateKey: key } = data;
  if (key !== undefined) {
    return yield* withClient((client) => uploadCerts(context, client, config.cluster, key))(data);
  }
  yield* context.process.print('[upload-certs] Skipping phase. Please see --upload-certs\n');
  return undefined;
}

/**
 * Points kubelet.conf at the certificate file that the kubelet rotates, in place of the embedded
 * certificate.
 */
function* enableRotation({ context }: InitData): Result {
  const { machine, process } = context;
  if (!machine.files.isFile(KUBELET_CERTIFICATE_PATH)) return undefined;
  const path = `${KUBERNETES_DIR}/kubelet.conf`;
  yield* process.print(
    `[kubelet-finalize] Updating "${path}" to point to a rotatable kubelet client certificate ` +
      'and key\n',
  );
  const kubeconfig = loadKubeconfig(machine, path);
  if (typeof kubeconfig === 'string')
    return new KubeadmError(`could not load "${path}": ${kubeconfig}`);
  const user = {
    'client-certificate': KUBELET_CERTIFICATE_PATH,
    'client-key': KUBELET_CERTIFICATE_PATH,
  };
  const users = kubeconfig.users?.map(({ name }) => ({ name, user }));
  const error = writeFile(context, path, formatYaml({ ...kubeconfig, users }));
  if (error === undefined) yield* runProgram(process, 'systemctl', 'restart', 'kubelet');
  return error;
}
