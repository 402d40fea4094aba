/* The objects that `kubeadm init` creates. A prebuilt cluster applies them from files instead. */
import { controlPlaneEndpoint } from '../../shell/kubeadm/config/defaults.ts';
import type { NodeConfiguration } from '../../shell/kubeadm/config/types.ts';
import {
  bootstrapRules,
  clusterInfoManifest,
  kubeadmConfigManifest,
  kubeletClientBindingManifest,
  kubeletConfigManifest,
} from '../../shell/kubeadm/generate/cluster-objects.ts';
import { corednsManifest } from '../../shell/kubeadm/generate/coredns.ts';
import { kubeProxyManifest } from '../../shell/kubeadm/generate/kube-proxy.ts';
import { kubeletConfiguration } from '../../shell/kubeadm/generate/kubelet.ts';
import { joinDocuments } from '../../shell/kubeadm/generate/rbac.ts';
import { generationOf, hasCoreDns } from '../generations.ts';
import type { MachineFiles } from '../profiles/machine-files.ts';
import type { TopologySpec } from '../spec.ts';
import { toFormat1Proxy } from './format-1.ts';
import { authorities } from './pki.ts';

export const PROXY_PATH = '/etc/kubernetes/addons/kube-proxy.yaml';
export const DNS_PATH = '/etc/kubernetes/addons/coredns.yaml';
export const KUBEADM_PATH = '/etc/kubernetes/addons/kubeadm.yaml';

/** True if the API starts with kubeadm's ConfigMaps and RBAC, so nodes can join and upgrade. */
export function hasKubeadmObjects(topology: TopologySpec): boolean {
  return topology.hasKubeadm ?? generationOf(topology).hasKubeadmObjects;
}

export function addonFiles(
  config: NodeConfiguration,
  topology: TopologySpec,
  isFormat1: boolean,
): MachineFiles {
  const proxy = kubeProxyManifest(config, generationOf(topology));
  return {
    [PROXY_PATH]: isFormat1 ? toFormat1Proxy(proxy, config) : proxy,
    ...(hasCoreDns(topology) && {
      [DNS_PATH]: corednsManifest(config.cluster, generationOf(topology)),
    }),
    ...(hasKubeadmObjects(topology) && { [KUBEADM_PATH]: kubeadmObjects(config, topology) }),
  };
}

function kubeadmObjects(config: NodeConfiguration, topology: TopologySpec): string {
  return joinDocuments(
    kubeadmConfigManifest(config.cluster),
    kubeletConfigManifest(kubeletConfiguration(config.cluster)),
    ...Object.values(bootstrapRules()),
    ...(generationOf(topology).hasAdminKubeletClient ? [] : [kubeletClientBindingManifest()]),
    clusterInfoManifest(controlPlaneEndpoint(config), authorities.ca.certificate),
  );
}
