/* Source: cmd/kubeadm/app/phases/addons */
import { applyMergePatch, deploymentKind } from '../../../cluster/api/index.ts';
import { isFailure } from '../../../cluster/client/rest/resource.ts';
import type { RestClient } from '../../../cluster/client/rest/rest.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { KubeadmError } from '../cli/command.ts';
import { createOrUpdate, parseManifest, resource } from '../cluster/client.ts';
import type { NodeConfiguration } from '../config/types.ts';
import { corednsManifest } from '../generate/coredns.ts';
import { kubeProxyManifest } from '../generate/kube-proxy.ts';

/** Installs CoreDNS. If it's already installed, keeps its Corefile and replica count. */
export function* applyCoredns(
  client: RestClient,
  { cluster }: NodeConfiguration,
): Task<KubeadmError | undefined> {
  if (cluster.dns.disabled) return undefined;
  const current = yield* resource(client, deploymentKind, 'kube-system').get('coredns');
  const replicas = isFailure(current) ? undefined : current.spec?.replicas;
  for (const object of parseManifest(corednsManifest(cluster, client.process.kernel.settings))) {
    if (replicas !== undefined && object.kind === 'ConfigMap') continue;
    const isScaled = replicas !== undefined && object.kind === 'Deployment';
    const wanted = isScaled ? applyMergePatch(object as never, { spec: { replicas } }) : object;
    const result = yield* createOrUpdate(client, wanted as typeof object);
    if (result instanceof KubeadmError) return result;
  }
  yield* client.process.print('[addons] Applied essential addon: CoreDNS\n');
  return undefined;
}

/** Installs kube-proxy. During an upgrade, keeps its existing configuration. */
export function* applyKubeProxy(
  client: RestClient,
  config: NodeConfiguration,
  isUpgrade = false,
): Task<KubeadmError | undefined> {
  if (config.cluster.proxy.disabled) return undefined;
  const manifest = kubeProxyManifest(config, client.process.kernel.settings);
  for (const object of parseManifest(manifest)) {
    if (isUpgrade && object.kind === 'ConfigMap') continue;
    const result = yield* createOrUpdate(client, object);
    if (result instanceof KubeadmError) return result;
  }
  yield* client.process.print('[addons] Applied essential addon: kube-proxy\n');
  return undefined;
}
