/*
 * Where each distribution runs its components. The sources are linked from
 * /answers/where-is-my-control-plane/. A detail that no source confirms is left out.
 */
import type { TextVariants } from '../shapes/text.ts';

/** A box's name, longest wording first, and how it runs. */
export type Part = readonly [name: TextVariants, detail?: string];

export interface Distribution {
  readonly name: string;
  /** True if a provider operates the control plane. */
  readonly isManaged?: true;
  /** Where it runs. */
  readonly controlPlane: string;
  readonly store: Part;
  /** How the API server, the scheduler and the controller manager run. */
  readonly components: string;
  readonly endpoint: Part;
  /** True if the kubelets don't go through the endpoint that kubectl uses. */
  readonly isDirect?: true;
  readonly worker: string;
  readonly kubelet?: string;
  readonly runtime: Part;
  readonly proxy: Part;
}

const POD = 'static pod';
const SERVICE = 'systemd service';
const IN_K3S = 'in the k3s process';
const OWN_BALANCER = ['Your load balancer', 'Load balancer'];

export const distributions: Readonly<Record<string, Distribution>> = {
  eks: {
    name: 'EKS',
    isManaged: true,
    controlPlane: 'hidden in AWS’s account',
    store: [['etcd'], 'run by AWS · 3 instances'],
    components: 'run by AWS',
    endpoint: [['Network Load Balancer'], 'run by AWS'],
    worker: 'Your EC2 instance',
    kubelet: SERVICE,
    runtime: [['containerd'], SERVICE],
    proxy: [['kube-proxy'], 'EKS add-on'],
  },
  gke: {
    name: 'GKE',
    isManaged: true,
    controlPlane: 'hidden in Google’s project',
    store: [['etcd or Spanner'], 'run by Google'],
    components: 'run by Google',
    endpoint: [['Cluster endpoint'], 'run by Google'],
    worker: 'Your worker node',
    runtime: [['containerd']],
    proxy: [['kube-proxy'], 'or Dataplane V2'],
  },
  aks: {
    name: 'AKS',
    isManaged: true,
    controlPlane: 'hidden in Microsoft’s subscription',
    store: [['etcd'], 'run by Microsoft'],
    components: 'run by Microsoft',
    endpoint: [['Cluster endpoint'], 'run by Microsoft'],
    worker: 'Your worker node',
    kubelet: SERVICE,
    runtime: [['containerd']],
    proxy: [['kube-proxy'], 'or Cilium'],
  },
  k3s: {
    name: 'k3s',
    controlPlane: 'on your server nodes',
    store: [['SQLite or etcd'], IN_K3S],
    components: IN_K3S,
    endpoint: [OWN_BALANCER, 'optional'],
    isDirect: true,
    worker: 'Your agent node',
    kubelet: IN_K3S,
    runtime: [['containerd'], 'packaged with k3s'],
    proxy: [['kube-proxy'], IN_K3S],
  },
  rke2: {
    name: 'RKE2',
    controlPlane: 'on your server nodes',
    store: [['etcd'], POD],
    components: POD,
    endpoint: [OWN_BALANCER, 'optional'],
    isDirect: true,
    worker: 'Your agent node',
    kubelet: 'started by rke2',
    runtime: [['containerd'], 'started by rke2'],
    proxy: [['kube-proxy'], POD],
  },
  talos: {
    name: 'Talos',
    controlPlane: 'on your control-plane nodes',
    store: [['etcd'], 'Talos service'],
    components: POD,
    endpoint: [OWN_BALANCER, 'or a virtual IP'],
    isDirect: true,
    worker: 'Your worker node',
    kubelet: 'Talos service',
    runtime: [['containerd']],
    proxy: [['kube-proxy'], 'DaemonSet'],
  },
  openshift: {
    name: 'OpenShift',
    controlPlane: 'on your control-plane nodes',
    store: [['etcd'], POD],
    components: POD,
    endpoint: [OWN_BALANCER, 'or the installer’s'],
    worker: 'Your worker node',
    kubelet: SERVICE,
    runtime: [['CRI-O'], SERVICE],
    proxy: [['OVN-Kubernetes'], 'no kube-proxy'],
  },
  kind: {
    name: 'kind',
    controlPlane: 'in a container on your machine',
    store: [['etcd'], POD],
    components: POD,
    endpoint: [['Local port'], 'on 127.0.0.1'],
    isDirect: true,
    worker: 'Optional worker container',
    kubelet: SERVICE,
    runtime: [['containerd'], SERVICE],
    proxy: [['kube-proxy'], 'DaemonSet'],
  },
};
