/*
 * Token-based discovery. Before a joining node trusts the API server, it checks the token's
 * signature on the public cluster-info ConfigMap and the hash of the CA's public key.
 *
 * Source: cmd/kubeadm/app/discovery/token/token.go, util/pubkeypin
 */
import { configMapKind, decodeBase64, decodeCertificates } from '../../../cluster/api/index.ts';
import type { Kubeconfig } from '../../../cluster/client/rest/kubeconfig.ts';
import { isFailure } from '../../../cluster/client/rest/resource.ts';
import { RestClient } from '../../../cluster/client/rest/rest.ts';
import { hashPublicKey } from '../../../cluster/encoding/public-key.ts';
import { parseOneYaml } from '../../../cluster/encoding/yaml/yaml.ts';
import { SECOND, sleep, type Process, type Task } from '../../../cluster/kernel/index.ts';
import { JWS_KEY_PREFIX, signDetached } from '../../../cluster/net/tls/jws.ts';
import { KubeadmError } from '../cli/command.ts';
import { resource, toKubeadmError, USER_AGENT } from './client.ts';

export interface TokenDiscovery {
  /** For example, `lb:6443`. */
  readonly apiServerEndpoint: string;
  readonly token: string;
  /** Empty if the user chose to skip the verification of the CA. */
  readonly caCertHashes: readonly string[];
  readonly timeoutUs: number;
}

export interface DiscoveredCluster {
  /** The control plane endpoint, which may differ from the address used for discovery. */
  readonly server: string;
  /** The CA, as PEM. */
  readonly authority: string;
}

const RETRY_INTERVAL_US = 5 * SECOND;

export function* discover(
  process: Process,
  discovery: TokenDiscovery,
): Task<DiscoveredCluster | KubeadmError> {
  const pins = discovery.caCertHashes.map((pin) => pin.toLowerCase());
  const malformed = discovery.caCertHashes.map(checkPin).find(Boolean);
  if (malformed)
    return new KubeadmError(`invalid discovery token CA certificate hash: ${malformed}`);
  const config = { server: `https://${discovery.apiServerEndpoint}`, userAgent: USER_AGENT };
  const insecure = new RestClient(process, { ...config, authorities: [], isInsecure: true });
  const text = yield* fetchClusterInfo(insecure, discovery);
  if (text instanceof KubeadmError) return text;
  const cluster = parseClusterInfo(text);
  if (cluster instanceof KubeadmError || pins.length === 0) return cluster;
  const authorities = decodeCertificates(cluster.authority);
  const hashes = authorities.map(hashPublicKey);
  if (!hashes.some((hash) => pins.includes(hash))) {
    return new KubeadmError(
      'cluster CA found in cluster-info ConfigMap is invalid: ' +
        `none of the public keys "${hashes.join(':')}" are pinned`,
    );
  }
  // Anyone can serve a copy of cluster-info. So fetch it again, this time verifying the server's
  // certificate against the CA from the first response.
  const secure = new RestClient(process, { ...config, authorities, isInsecure: false });
  const verified = yield* fetchClusterInfo(secure, discovery);
  if (verified instanceof KubeadmError) return verified;
  if (verified === text) return cluster;
  return new KubeadmError(
    'the second kubeconfig from the cluster-info ConfigMap (using validated TLS) was different ' +
      'from the first',
  );
}

function checkPin(pin: string): string | undefined {
  const [format = '', value, ...rest] = pin.split(':');
  const known = 'Known format(s) are: sha256';
  if (value === undefined || rest.length > 0) {
    return `invalid hash, expected "format:hex-value". ${known}`;
  }
  if (format.toLowerCase() !== 'sha256') return `unknown hash function "${format}". ${known}`;
  const size = Math.floor(value.length / 2);
  if (size !== 32) {
    return `invalid hash "${pin}", expected a 32 byte SHA-256 hash, found ${size} bytes`;
  }
  const isHex = /^[0-9a-f]{64}$/i.test(value);
  return isHex ? undefined : `invalid hash "${pin}", could not decode SHA-256 from hex`;
}

/**
 * Fetches the cluster-info ConfigMap, retrying until it has a signature for this token. The
 * bootstrap signer only adds the signature some time after the token is created.
 */
function* fetchClusterInfo(
  client: RestClient,
  { token, timeoutUs }: TokenDiscovery,
): Task<string | KubeadmError> {
  const [id = '', secret = ''] = token.split('.');
  const deadlineUs = client.process.nowUs + timeoutUs;
  const configMaps = resource(client, configMapKind, 'kube-public');
  for (;;) {
    const found = yield* configMaps.get('cluster-info', { timeout: '10s' });
    const data = isFailure(found) ? undefined : found.data;
    const [text = '', signature] = [data?.['kubeconfig'], data?.[JWS_KEY_PREFIX + id]];
    if (signature === signDetached(text, id, secret)) return text;
    if (signature !== undefined) {
      const what = 'JWS signature of received cluster info object';
      return new KubeadmError(`failed to verify ${what}, can't trust this API Server`);
    }
    yield* sleep(Math.max(0, Math.min(RETRY_INTERVAL_US, deadlineUs - client.process.nowUs)));
    if (client.process.nowUs < deadlineUs) continue;
    if (isFailure(found))
      return toKubeadmError(found).wrap('failed to request the cluster-info ConfigMap');
    const where = `the cluster-info ConfigMap for token ID "${id}"`;
    return new KubeadmError(`could not find a JWS signature in ${where}`);
  }
}

function parseClusterInfo(text: string): DiscoveredCluster | KubeadmError {
  const document = parseOneYaml(text);
  const what = 'the kubeconfig file in the cluster-info ConfigMap';
  if (typeof document === 'string') return new KubeadmError(`couldn't parse ${what}: ${document}`);
  const clusters = (document.value as Kubeconfig | null)?.clusters;
  const count = Array.isArray(clusters) ? clusters.length : 0;
  if (count !== 1) {
    return new KubeadmError(`expected ${what} to have a single cluster, but it had ${count}`);
  }
  const cluster = clusters![0]?.cluster;
  const authority = decodeBase64(String(cluster?.['certificate-authority-data'] ?? '')) ?? '';
  return { server: String(cluster?.server ?? ''), authority };
}
