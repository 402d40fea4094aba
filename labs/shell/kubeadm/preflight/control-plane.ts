import type { Task } from '../../../cluster/kernel/index.ts';
import { installedVersion, minorOf } from '../../../cluster/machine/index.ts';
import type { Context } from '../cli/command.ts';
import { MANIFESTS_DIR } from '../config/defaults.ts';
import type { NodeConfiguration } from '../config/types.ts';
import { controlPlaneComponents } from '../generate/control-plane.ts';
import { checkDirectoryAvailable, checkFileAvailable, checkNode, checkPort } from './checks.ts';
import type { Finding } from './checks.ts';
import { checkEtcdFiles, checkEtcdVersion } from './external-etcd.ts';

export interface JoinPreflightOptions {
  /**
   * True if the external etcd client files will be downloaded later from the `kubeadm-certs`
   * Secret.
   */
  readonly downloadsCerts: boolean;
}

/**
 * Runs the preflight checks for a new control-plane node. Skips `checkNode` when joining, because
 * `kubeadm join` has already run it.
 */
export function* checkControlPlane(
  context: Context,
  { cluster, localAPIEndpoint, nodeRegistration }: NodeConfiguration,
  joining?: JoinPreflightOptions,
): Task<Finding[]> {
  const { local, external } = cluster.etcd;
  const ports = (...list: number[]): Finding[] => list.flatMap((port) => checkPort(context, port));
  const findings = [
    ...checkKubernetesVersion(context, cluster.kubernetesVersion),
    ...ports(localAPIEndpoint.bindPort, 10_259, 10_257),
    ...[...controlPlaneComponents, 'etcd'].flatMap((name) =>
      checkFileAvailable(context, `${MANIFESTS_DIR}/${name}.yaml`),
    ),
    ...(joining ? [] : yield* checkNode(context, nodeRegistration, cluster.kubernetesVersion)),
  ];
  if (local)
    findings.push(...ports(2379, 2380), ...checkDirectoryAvailable(context, local.dataDir));
  if (external && !joining) findings.push(...(yield* checkEtcdVersion(context, external)));
  if (external && !joining?.downloadsCerts) findings.push(...checkEtcdFiles(context, external));
  return findings;
}

function checkKubernetesVersion({ machine }: Context, version: string): Finding[] {
  const own = minorOf(installedVersion(machine, 'kubeadm'));
  if (minorOf(version) <= own) return [];
  const text =
    'Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. ' +
    `Kubernetes version: ${version.slice(1)}. Kubeadm version: 1.${own}.x`;
  return [{ check: 'KubernetesVersion', text, isWarning: true }];
}
