/**
 * The files of a Kubernetes cluster's machines, as kubeadm leaves them.
 *
 * A control-plane machine has a kubelet under systemd, and in /etc/kubernetes the manifests of its
 * static pods (manifests.ts), certificates (pki.ts, etcd-tls.ts), and a kubeconfig for each
 * component (kubeconfigs.ts); a worker has only the kubelet's (node.ts). A balancer has HAProxy
 * (balancer.ts), and each of two has keepalived besides (keepalived.ts). Where etcd has machines of
 * its own, a control-plane machine has no member, and its API server's manifest names them all. The
 * flags in these files are what the components obey, so an administrator may change them here as on
 * a real machine. What the cluster is there for, a web server on each worker, is in application.ts.
 *
 * CoreDNS, for the clusters that have it, is in coredns.ts, with the name server outside.
 *
 * Source: Kubernetes v1.36 cmd/kubeadm/app/phases; kubernetes/kubeadm docs/ha-considerations.md
 */
export { APPLICATION_PATH, applicationManifest } from './application.ts';
export { balancerFiles } from './balancer.ts';
export { addOuterServer, DNS_PATH } from './coredns.ts';
export { adminKubeconfig, superAdminKubeconfig } from './kubeconfigs.ts';
export { emptyHostFiles } from './empty-hosts.ts';
export { PROXY_PATH } from './kube-proxy.ts';
export { ETCD_IMAGE } from './manifests.ts';
export { etcdctlLogin, etcdMemberFiles, etcdTlsFlags } from './etcd-tls.ts';
export { controlPlaneFiles, SUPER_ADMIN, workerFiles } from './node.ts';
