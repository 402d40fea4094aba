/**
 * The files of a Kubernetes cluster's hosts, as kubeadm leaves them.
 *
 * configuration.ts derives kubeadm's configuration from a topology, and kubeadm's own generators
 * turn it into certificates (pki.ts, etcd-tls.ts), kubeconfigs, static pod manifests and API
 * objects (addons.ts). node.ts puts them together for a worker or a control-plane node, and
 * empty-hosts.ts describes hosts that the reader installs. The components obey these files, so a
 * reader can edit them as on a real host.
 *
 * Around the nodes are HAProxy (balancer.ts), keepalived, the network's name server and the web
 * application.
 *
 * Source: Kubernetes v1.36 cmd/kubeadm/app/phases; kubernetes/kubeadm docs/ha-considerations.md
 */
export { APPLICATION_PATH, applicationManifest } from './application.ts';
export { balancerFiles } from './balancer.ts';
export { emptyHostFiles } from './empty-hosts.ts';
export { DNS_PATH, KUBEADM_PATH, PROXY_PATH } from './addons.ts';
export { clusterConfiguration, nodeConfiguration } from './configuration.ts';
export { etcdctlCredentialFiles, etcdMemberFiles } from './etcd-tls.ts';
export { namedKubeconfig } from './kubeconfigs.ts';
export { addUpstreamDns } from './upstream-dns.ts';
export { controlPlaneFiles, modeOf, SUPER_ADMIN, workerFiles } from './node.ts';
