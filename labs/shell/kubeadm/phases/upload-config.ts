/* Source: cmd/kubeadm/app/phases/uploadconfig, app/phases/kubelet/config.go */
import type { RestClient } from '../../../cluster/client/rest/rest.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import type { KubeadmError } from '../cli/command.ts';
import { applyManifest } from '../cluster/client.ts';
import type { ClusterConfiguration } from '../config/types.ts';
import { kubeadmConfigManifest, kubeletConfigManifest } from '../generate/cluster-objects.ts';

export function* uploadKubeadmConfig(
  client: RestClient,
  cluster: ClusterConfiguration,
): Task<KubeadmError | undefined> {
  yield* client.process.print(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the ' +
      '"kube-system" Namespace\n',
  );
  const error = yield* applyManifest(client, kubeadmConfigManifest(cluster));
  return error?.wrap('error uploading the kubeadm ClusterConfiguration');
}

/** `kubelet` is a KubeletConfiguration as YAML. */
export function* uploadKubeletConfig(
  client: RestClient,
  kubelet: string,
): Task<KubeadmError | undefined> {
  yield* client.process.print(
    '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the ' +
      'configuration for the kubelets in the cluster\n',
  );
  const error = yield* applyManifest(client, kubeletConfigManifest(kubelet));
  return error?.wrap('error creating kubelet configuration ConfigMap');
}
