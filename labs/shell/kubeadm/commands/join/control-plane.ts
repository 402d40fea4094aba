/* Source: cmd/kubeadm/app/cmd/phases/join/controlplaneprepare.go, checketcd.go; app/phases/etcd */
import { parseDuration } from '../../../../cluster/flags/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { KubeadmError } from '../../cli/command.ts';
import { openClient } from '../../cluster/client.ts';
import { connectToEtcd, findMember, type EtcdCluster } from '../../cluster/etcd.ts';
import { KUBERNETES_DIR, MANIFESTS_DIR } from '../../config/defaults.ts';
import { certificateSpecs } from '../../generate/certificates.ts';
import { controlPlaneComponents } from '../../generate/control-plane.ts';
import { etcdPeerUrl } from '../../generate/etcd.ts';
import { ensureCertificate, ensureServiceAccountKey } from '../../phases/certs.ts';
import { writeControlPlaneManifest, writeEtcdManifest } from '../../phases/control-plane.ts';
import { ensureKubeconfig } from '../../phases/kubeconfig.ts';
import { markControlPlane } from '../../phases/mark-control-plane.ts';
import { downloadCerts } from '../../phases/upload-certs.ts';
import { ADMIN_KUBECONFIG } from './configuration.ts';
import type { JoinState } from './data.ts';

type Result = Task<KubeadmError | undefined>;

export function* fetchSharedCerts({ context, client, config, join }: JoinState): Result {
  if (join.certificateKey === undefined) return undefined;
  const error = yield* downloadCerts(context, client, config.cluster, join.certificateKey);
  return error?.wrap('error downloading certs');
}

export function* createCertificates({ context, config }: JoinState): Result {
  const folder = `"${config.cluster.certificatesDir}"`;
  yield* context.process.print(`[certs] Using certificateDir folder ${folder}\n`);
  for (const { name, authority } of certificateSpecs(config)) {
    const error = authority && (yield* ensureCertificate(context, config, name));
    if (error) return error.wrap('error creating PKI assets');
  }
  yield* context.process.print(`[certs] Valid certificates and keys now exist in ${folder}\n`);
  return yield* ensureServiceAccountKey(context, config);
}

export function* createKubeconfigs({ context, config }: JoinState): Result {
  yield* context.process.print(
    '[kubeconfig] Generating kubeconfig files\n' +
      `[kubeconfig] Using kubeconfig folder "${KUBERNETES_DIR}"\n`,
  );
  for (const file of ['admin.conf', 'controller-manager.conf', 'scheduler.conf']) {
    const error = yield* ensureKubeconfig(context, config, file);
    if (error) return error.wrap('error generating kubeconfig files');
  }
  return undefined;
}

export function* createManifests({ context, config }: JoinState): Result {
  yield* context.process.print(`[control-plane] Using manifest folder "${MANIFESTS_DIR}"\n`);
  for (const name of controlPlaneComponents) {
    const error = yield* writeControlPlaneManifest(context, config, name);
    if (error) return error;
  }
  return undefined;
}

export function* checkEtcd(joining: JoinState): Result {
  const { process } = joining.context;
  if (joining.config.cluster.etcd.external) {
    yield* process.print('[check-etcd] Skipping etcd check in external mode\n');
    return undefined;
  }
  yield* process.print('[check-etcd] Checking that the etcd cluster is healthy\n');
  const etcd = yield* openEtcd(joining);
  if (etcd instanceof KubeadmError) return etcd;
  return (yield* etcd.checkHealth())?.wrap('etcd cluster is not healthy');
}

export function* joinEtcd(joining: JoinState): Result {
  if (joining.config.cluster.etcd.local) {
    return (yield* addMember(joining))?.wrap('error creating local etcd static pod manifest file');
  }
  yield* joining.context.process.print(
    '[control-plane-join] Using external etcd - no local stacked instance added\n',
  );
  return undefined;
}

/**
 * Adds this node to etcd, first as a learner. A learner doesn't count towards quorum, so the
 * cluster stays available even if the new member fails to start.
 */
function* addMember(joining: JoinState): Result {
  const { context, config } = joining;
  const report = (text: string): Task<void> => context.process.print(`[etcd] ${text}\n`);
  const etcd = yield* openEtcd(joining);
  if (etcd instanceof KubeadmError) return etcd;
  const members = yield* etcd.addLearner(etcdPeerUrl(config));
  if (members instanceof KubeadmError) return members;
  yield* report('Announced new etcd member joining to the existing etcd cluster');
  yield* report('Creating static Pod manifest for "etcd"');
  const own = findMember(members, etcdPeerUrl(config))!;
  const initialCluster = members.map((member) => ({
    name: member === own ? config.nodeRegistration.name : member.name || member.ID,
    peerUrl: member.peerURLs[0]!,
  }));
  const error = writeEtcdManifest(context, config, initialCluster) ?? (yield* etcd.promote(own.ID));
  if (error) return error;
  yield* report('Waiting for the new etcd member to join the cluster. This can take up to 40s');
  const isUnhealthy = yield* etcd.checkHealth();
  return isUnhealthy && new KubeadmError('timeout waiting for etcd cluster to be available');
}

function* openEtcd({ context, config, join }: JoinState): Task<EtcdCluster | KubeadmError> {
  const client = openClient(context, ADMIN_KUBECONFIG);
  if (client instanceof KubeadmError) return client;
  const timeoutUs = parseDuration(join.timeouts.etcdAPICall);
  return yield* connectToEtcd(context, client, config.cluster.certificatesDir, timeoutUs);
}

export function* markNode({ context, config }: JoinState): Result {
  const client = openClient(context, ADMIN_KUBECONFIG);
  if (client instanceof KubeadmError) return client;
  const error = yield* markControlPlane(client, config.nodeRegistration);
  return error?.wrap('error applying control-plane label and taints');
}
