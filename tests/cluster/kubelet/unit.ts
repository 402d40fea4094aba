import {
  kubeletDropIn,
  kubeletUnit as packaged,
} from '../../../labs/shell/kubeadm/generate/kubelet.ts';

/** The kubelet's unit and kubeadm's drop-in as one file, for a node that needs no TLS bootstrap. */
export const kubeletUnit = packaged + kubeletDropIn.replace(/--bootstrap-kubeconfig=\S+ /, '');
