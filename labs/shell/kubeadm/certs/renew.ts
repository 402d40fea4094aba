import { encodeBase64, encodeCertificate, type Certificate } from '../../../cluster/api/index.ts';
import { formatYaml } from '../../kubectl/printers/yaml.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import type { ClusterConfiguration } from '../config/types.ts';
import { writeFile } from '../files.ts';
import {
  baseNameOf,
  fileModeOf,
  issueCertificate,
  type KeyPair,
} from '../generate/certificates.ts';
import { signingInputsOf, loadAuthority } from '../phases/certs.ts';
import { isExternallyManaged } from './external-ca.ts';
import {
  certBaseOf,
  isInKubeconfig,
  managedCertificates,
  certPathOf,
  readCertificate,
  readKubeconfig,
} from './managed.ts';

/**
 * Replaces a certificate and its key. The subject, SANs and usages come from the old certificate,
 * never from the configuration.
 *
 * Source: cmd/kubeadm/app/phases/certs/renewal/manager.go `RenewUsingLocalCA`
 */
export function renewCertificate(
  context: Context,
  cluster: ClusterConfiguration,
  name: string,
): 'renewed' | 'missing' | 'external' | KubeadmError {
  const managed = managedCertificates(cluster).find((one) => one.name === name);
  if (!managed || !context.machine.files.isFile(certPathOf(cluster, name))) return 'missing';
  const isExternal = isExternallyManaged(context, cluster, managed.authority);
  if (isExternal !== false) return isExternal === true ? 'external' : isExternal;
  const old = readCertificate(context, cluster, name);
  if (old instanceof KubeadmError) return old;
  const authority = loadAuthority(context, certBaseOf(cluster, managed.authority));
  if (authority instanceof KubeadmError) {
    return authority.wrap(`failure loading ${baseNameOf(managed.authority)} certificate authority`);
  }
  const pair = issueCertificate(old, authority, cluster, signingInputsOf(context));
  const path = certPathOf(cluster, name);
  const error = isInKubeconfig(name)
    ? embed(context, path, pair, authority)
    : (writeFile(context, certPathOf(cluster, name, 'key'), pair.key) ??
      writeFile(context, path, pair.certificate, fileModeOf(path)));
  return error ?? 'renewed';
}

function embed(
  context: Context,
  path: string,
  pair: KeyPair,
  authority: Certificate,
): KubeadmError | undefined {
  const embedding = readKubeconfig(context.machine, path);
  if (embedding instanceof KubeadmError) return embedding;
  const { config, cluster, user } = embedding;
  cluster['certificate-authority-data'] = encodeBase64(encodeCertificate(authority));
  user['client-certificate-data'] = encodeBase64(pair.certificate);
  user['client-key-data'] = encodeBase64(pair.key);
  return writeFile(context, path, formatYaml(config));
}
