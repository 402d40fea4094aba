/* Source: cmd/kubeadm/app/apis/kubeadm/v1beta4/defaults.go, app/constants/constants.go */
import { addressAt, parseRange } from '../../../cluster/kernel/index.ts';
import type { ClusterConfiguration, NodeConfiguration } from './types.ts';

/** kubeadm's default, and the only range that the lab's API server allocates from. */
export const SERVICE_SUBNET = '10.96.0.0/12';

export const API_VERSION = 'kubeadm.k8s.io/v1beta4';
export const KUBERNETES_DIR = '/etc/kubernetes';
export const MANIFESTS_DIR = `${KUBERNETES_DIR}/manifests`;
export const PKI_DIR = `${KUBERNETES_DIR}/pki`;
export const CRI_SOCKET = 'unix:///var/run/containerd/containerd.sock';
export const API_PORT = 6443;
export const NODE_TOKEN_GROUP = 'system:bootstrappers:kubeadm:default-node-token';
export const ADMINS_GROUP = 'kubeadm:cluster-admins';
/** The user that the API server authenticates as to kubelets. */
export const KUBELET_CLIENT_USER = 'kube-apiserver-kubelet-client';

export function defaultClusterConfiguration(kubernetesVersion: string): ClusterConfiguration {
  return {
    apiServer: {},
    apiVersion: API_VERSION,
    caCertificateValidityPeriod: '87600h0m0s',
    certificateValidityPeriod: '8760h0m0s',
    certificatesDir: PKI_DIR,
    clusterName: 'kubernetes',
    controllerManager: {},
    dns: {},
    encryptionAlgorithm: 'RSA-2048',
    etcd: { local: { dataDir: '/var/lib/etcd' } },
    imageRepository: 'registry.k8s.io',
    kind: 'ClusterConfiguration',
    kubernetesVersion,
    networking: { dnsDomain: 'cluster.local', serviceSubnet: SERVICE_SUBNET },
    proxy: {},
    scheduler: {},
  };
}

export function defaultNodeConfiguration(
  cluster: ClusterConfiguration,
  name: string,
  advertiseAddress: string,
): NodeConfiguration {
  return {
    cluster,
    localAPIEndpoint: { advertiseAddress, bindPort: API_PORT },
    nodeRegistration: { name, criSocket: CRI_SOCKET },
  };
}

/** The URL of this node's own API server. */
export function localEndpoint({ localAPIEndpoint }: NodeConfiguration): string {
  return `https://${localAPIEndpoint.advertiseAddress}:${localAPIEndpoint.bindPort}`;
}

/** The URL that clients use: `controlPlaneEndpoint`, or else this node's own API server. */
export function controlPlaneEndpoint(config: NodeConfiguration): string {
  const endpoint = config.cluster.controlPlaneEndpoint;
  if (!endpoint) return localEndpoint(config);
  const port = endpoint.includes(':') ? '' : `:${config.localAPIEndpoint.bindPort}`;
  return `https://${endpoint}${port}`;
}

/**
 * Returns an IP address from the Service subnet, which must already be validated. Offset 1 is the
 * `kubernetes` Service, and offset 10 is the cluster DNS.
 */
export function serviceAddress({ networking }: ClusterConfiguration, offset: 1 | 10): string {
  return addressAt(parseRange(networking.serviceSubnet)!, offset);
}
