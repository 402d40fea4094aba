import { controlPlaneEndpoint, KUBERNETES_DIR } from '../../shell/kubeadm/config/defaults.ts';
import type { NodeConfiguration } from '../../shell/kubeadm/config/types.ts';
import {
  formatKubeconfig,
  kubeconfigSpecs,
  type KubeconfigContent,
  type KubeconfigSpec,
} from '../../shell/kubeadm/generate/kubeconfigs.ts';
import { KUBELET_CERTIFICATE_PATH } from '../../shell/kubeadm/generate/kubelet.ts';
import type { MachineFiles } from '../profiles/machine-files.ts';
import { authorities, sign } from './pki.ts';

/** A kubeconfig of a prebuilt cluster. By default, it embeds a new certificate. */
export function kubeconfigOf(
  spec: KubeconfigSpec,
  credentials: KubeconfigContent['credentials'] = sign(spec),
): string {
  return formatKubeconfig({
    clusterName: 'kubernetes',
    server: spec.server,
    authority: authorities.ca.certificate,
    user: spec.subject.commonName,
    credentials,
  });
}

function findSpec(config: NodeConfiguration, file: string): KubeconfigSpec {
  return kubeconfigSpecs(config).find((spec) => spec.file === file)!;
}

/** One of kubeadm's kubeconfigs, such as `admin.conf`. */
export function namedKubeconfig(config: NodeConfiguration, file: string): string {
  return kubeconfigOf(findSpec(config, file));
}

/** A kubelet's kubeconfig and the certificate that it rotates. Workers use the load balancer. */
export function kubeletCredentials(config: NodeConfiguration, isWorker: boolean): MachineFiles {
  const spec = findSpec(config, 'kubelet.conf');
  const server = isWorker ? controlPlaneEndpoint(config) : spec.server;
  const { certificate, key } = sign(spec);
  const path = KUBELET_CERTIFICATE_PATH;
  return {
    [`${KUBERNETES_DIR}/${spec.file}`]: kubeconfigOf({ ...spec, server }, { path }),
    [path]: certificate + key,
  };
}
