/*
 * The two controllers for bootstrap tokens, which kubeadm turns on with `--controllers`.
 *
 * The bootstrap signer signs the kubeconfig in kube-public/cluster-info with each token. A joining
 * node checks the signature with its token, and so knows that it has reached the right cluster. The
 * token cleaner deletes expired tokens, and the garbage collector then deletes the objects they
 * own, such as the kubeadm-certs Secret.
 *
 * Source: pkg/controller/bootstrap/bootstrapsigner.go, tokencleaner.go
 */
import {
  BOOTSTRAP_SECRET_TYPE,
  configMapKind,
  isSame,
  isStatus,
  readBootstrapToken,
  secretKind,
  tokenExpiresAt,
  type ConfigMap,
  type Secret,
} from '../../api/index.ts';
import { deleteWhenExpired } from '../../client/controller/expiry.ts';
import {
  unwrap,
  startReconciler,
  watch,
  type ControllerContext,
} from '../../client/controller/index.ts';
import { objectKey } from '../../client/informer/lister.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import type { Task } from '../../kernel/index.ts';
import { JWS_KEY_PREFIX, signDetached } from '../../net/tls/jws.ts';
import { wallSeconds } from '../../net/tls/tls.ts';

const CLUSTER_INFO = 'kube-public/cluster-info';

export const starters = { 'bootstrap-signer': startSigner, 'token-cleaner': startCleaner };

function startSigner(context: ControllerContext, name: string): Task<void> {
  return startReconciler(context, {
    name,
    for: configMapKind,
    when: ({ object }) => objectKey(object) === CLUSTER_INFO,
    watches: [watch(secretKind, (secret) => (isToken(secret) ? [CLUSTER_INFO] : []))],
    reconcile: sign,
  });
}

function startCleaner(context: ControllerContext): Task<void> {
  return deleteWhenExpired(context, secretKind, (secret) =>
    isToken(secret) ? tokenExpiresAt(secret) : Infinity,
  );
}

function isToken({ metadata, type }: Secret): boolean {
  return type === BOOTSTRAP_SECRET_TYPE && metadata.namespace === 'kube-system';
}

function* sign(info: ConfigMap, { client, informers, process }: ControllerContext): Task<void> {
  const { data: old = {} } = info;
  const content = old['kubeconfig'];
  if (content === undefined) return;
  const data = Object.fromEntries(
    Object.entries(old).filter(([key]) => !key.startsWith(JWS_KEY_PREFIX)),
  );
  for (const secret of informers.of(secretKind).lister.list().filter(isToken)) {
    const [id, password] = readBootstrapToken(secret, 'signing')?.split('.') ?? [];
    if (!id || !password || wallSeconds(process) > tokenExpiresAt(secret)) continue;
    data[JWS_KEY_PREFIX + id] = signDetached(content, id, password);
  }
  if (isSame(data, old)) return;
  const maps = new ResourceClient(client, configMapKind, info.metadata.namespace);
  const result = yield* maps.update({ ...info, data });
  // Ignore a conflict, because the other write will trigger another reconcile.
  if (!isStatus(result) || result.code !== 409) unwrap(result);
}
