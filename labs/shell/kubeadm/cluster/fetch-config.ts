/*
 * Reads a running cluster's configuration: the `kubeadm-config` ConfigMap, and this node's settings
 * from its Node object and its API server's mirror pod.
 *
 * Source: cmd/kubeadm/app/util/config/cluster.go
 */
import { configMapKind, nodeKind, podKind } from '../../../cluster/api/index.ts';
import { restConfigOf } from '../../../cluster/client/rest/kubeconfig.ts';
import { isFailure } from '../../../cluster/client/rest/resource.ts';
import type { RestClient } from '../../../cluster/client/rest/rest.ts';
import { MILLISECOND, MINUTE, sleep, type Task } from '../../../cluster/kernel/index.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import { defaultNodeConfiguration, KUBERNETES_DIR, MANIFESTS_DIR } from '../config/defaults.ts';
import { completeCluster } from '../config/init.ts';
import { decodeDocuments } from '../config/load.ts';
import type { ApiEndpoint, ClusterConfiguration, NodeConfiguration } from '../config/types.ts';
import { resource, toKubeadmError, USER_AGENT, withRetry } from './client.ts';

const ENDPOINT_ANNOTATION = 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint';
const NODE_USER_PREFIX = 'system:node:';
const POLL_US = 500 * MILLISECOND;

/**
 * Fetches the ClusterConfiguration.
 *
 * @param prefix - starts the progress messages; if undefined, nothing is printed
 */
export function* fetchClusterConfiguration(
  context: Context,
  client: RestClient,
  prefix: string | undefined,
): Task<ClusterConfiguration | KubeadmError> {
  if (prefix !== undefined) {
    yield* context.process.print(
      `[${prefix}] Reading configuration from the "kubeadm-config" ConfigMap in namespace ` +
        `"kube-system"...\n[${prefix}] Use 'kubeadm init phase upload-config kubeadm --config ` +
        "your-config-file' to re-upload it.\n",
    );
  }
  const text = yield* fetchConfigMapKey(client, 'kubeadm-config', 'ClusterConfiguration');
  if (text instanceof KubeadmError) return text;
  const documents = yield* decodeDocuments(context, text);
  const failure = 'failed to decode cluster configuration data';
  if (documents instanceof KubeadmError) return documents.wrap(failure);
  const document = documents.ClusterConfiguration;
  if (document === undefined) return new KubeadmError(`${failure}: Object 'Kind' is missing`);
  return completeCluster(document, context.machine);
}

/** Fetches the cluster's configuration, and adds this node's name, taints and API endpoint. */
export function* fetchNodeConfiguration(
  context: Context,
  client: RestClient,
  prefix: string,
): Task<NodeConfiguration | KubeadmError> {
  const cluster = yield* fetchClusterConfiguration(context, client, prefix);
  if (cluster instanceof KubeadmError) return cluster;
  const name = nodeNameOf(context);
  const node = yield* resource(client, nodeKind).get(name);
  if (isFailure(node)) {
    return toKubeadmError(node).wrap(
      'failed to get node registration: failed to get corresponding node',
    );
  }
  const defaults = defaultNodeConfiguration(cluster, name, context.machine.addresses[0]!);
  const nodeRegistration = { ...defaults.nodeRegistration, taints: node.spec?.taints ?? [] };
  if (!isControlPlaneNode(context)) return { ...defaults, nodeRegistration };
  const localAPIEndpoint = yield* fetchApiEndpoint(client, name);
  if (localAPIEndpoint instanceof KubeadmError) return localAPIEndpoint;
  return { cluster, localAPIEndpoint, nodeRegistration };
}

/** Fetches one key of a ConfigMap in `kube-system`, such as `kubelet` in `kubelet-config`. */
export function* fetchConfigMapKey(
  client: RestClient,
  name: string,
  key: string,
): Task<string | KubeadmError> {
  const configMaps = resource(client, configMapKind, 'kube-system');
  const found = yield* withRetry(client, () => configMaps.get(name), POLL_US);
  if (found instanceof KubeadmError) return found.wrap('failed to get config map');
  const missing = `unexpected error when reading ${name} ConfigMap: ${key} key value pair missing`;
  return found.data?.[key] ?? new KubeadmError(missing);
}

export function isControlPlaneNode({ machine }: Context): boolean {
  return machine.files.isFile(`${MANIFESTS_DIR}/kube-apiserver.yaml`);
}

/** Reads the node name from the kubelet's client certificate, falling back to the hostname. */
function nodeNameOf({ machine }: Context): string {
  const config = restConfigOf(machine, `${KUBERNETES_DIR}/kubelet.conf`, USER_AGENT);
  const user = typeof config === 'string' ? '' : (config.certificate?.subject.commonName ?? '');
  return user.startsWith(NODE_USER_PREFIX) ? user.slice(NODE_USER_PREFIX.length) : machine.name;
}

/**
 * Reads this node's API endpoint from the API server's mirror pod. Retries for up to a minute,
 * because the mirror pod is briefly missing while the API server is being replaced.
 */
function* fetchApiEndpoint(client: RestClient, node: string): Task<ApiEndpoint | KubeadmError> {
  const deadlineUs = client.process.nowUs + MINUTE;
  const query = {
    fieldSelector: `spec.nodeName=${node}`,
    labelSelector: 'component=kube-apiserver,tier=control-plane',
  };
  while (client.process.nowUs < deadlineUs) {
    const pods = yield* resource(client, podKind, 'kube-system').list(query);
    const annotations = isFailure(pods) ? undefined : pods.items[0]?.metadata.annotations;
    const [, address, port] = /^(.+):(\d+)$/.exec(annotations?.[ENDPOINT_ANNOTATION] ?? '') ?? [];
    if (address !== undefined) return { advertiseAddress: address, bindPort: Number(port) };
    yield* sleep(POLL_US);
  }
  return new KubeadmError(
    `failed to getAPIEndpoint: could not retrieve API endpoints for node "${node}" using pod ` +
      'annotations: context deadline exceeded',
  );
}
