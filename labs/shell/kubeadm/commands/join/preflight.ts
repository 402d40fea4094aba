/* Source: cmd/kubeadm/app/cmd/phases/join/preflight.go */
import type { Task } from '../../../../cluster/kernel/index.ts';
import { aggregate } from '../../aggregate.ts';
import { KubeadmError } from '../../cli/command.ts';
import { KUBERNETES_DIR } from '../../config/defaults.ts';
import { describeFileError } from '../../files.ts';
import { loadCertificate } from '../../phases/certs.ts';
import { checkControlPlane, checkFileAvailable, checkNode } from '../../preflight/index.ts';
import { pullImages, reportFindings } from '../../preflight/index.ts';
import type { JoinData, JoinState } from './data.ts';

export function* runPreflight(data: JoinData): Task<KubeadmError | undefined> {
  const { context, join } = data;
  const { process } = context;
  const { nodeRegistration } = join;
  yield* process.print('[preflight] Running pre-flight checks\n');
  const findings = [
    ...checkFileAvailable(context, `${KUBERNETES_DIR}/kubelet.conf`),
    ...checkFileAvailable(context, `${KUBERNETES_DIR}/bootstrap-kubelet.conf`),
    ...(yield* checkNode(context, nodeRegistration)),
    ...(join.isControlPlane ? [] : checkFileAvailable(context, join.caCertPath)),
  ];
  const joining =
    (yield* reportFindings(context, findings, nodeRegistration)) ?? (yield* data.connect());
  if (joining instanceof KubeadmError) return joining;
  if (!join.isControlPlane) return undefined;
  const obstacle = findObstacle(joining);
  if (obstacle !== undefined) {
    return new KubeadmError(`
One or more conditions for hosting a new control plane instance is not satisfied.

${obstacle}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.

`);
  }
  yield* process.print(
    '[preflight] Running pre-flight checks before initializing the new control plane instance\n',
  );
  const downloadsCerts = join.certificateKey !== undefined;
  const more = yield* checkControlPlane(context, joining.config, { downloadsCerts });
  const error = yield* reportFindings(context, more, nodeRegistration);
  return error ?? (yield* pullImages(context, joining.config));
}

/**
 * Returns the reason why this node can't join the control plane, if there is one. Without a
 * certificate key, the user must already have copied the shared CAs and keys to the node.
 */
function findObstacle({ context, join, config: { cluster } }: JoinState): string | undefined {
  if (!cluster.controlPlaneEndpoint) {
    return (
      'unable to add a new control plane instance to a cluster that ' +
      "doesn't have a stable controlPlaneEndpoint address"
    );
  }
  if (join.certificateKey !== undefined) return undefined;
  const checkAuthority = (name: string, base: string): string[] => {
    const loaded = loadCertificate(context, `${cluster.certificatesDir}/${base}`);
    const isMissing = loaded instanceof KubeadmError;
    return isMissing ? [`failure loading certificate for ${name}: ${loaded.message}`] : [];
  };
  const keyPath = `${cluster.certificatesDir}/sa.key`;
  const keyError = context.machine.files.check(keyPath, 'file');
  const key = `key for service account: couldn't load the private key file ${keyPath}`;
  return aggregate([
    ...checkAuthority('CA', 'ca'),
    ...(keyError
      ? [`failure loading ${key}: ${describeFileError('open', keyPath, keyError)}`]
      : []),
    ...checkAuthority('front-proxy CA', 'front-proxy-ca'),
    ...(cluster.etcd.local ? checkAuthority('etcd CA', 'etcd/ca') : []),
  ]);
}
