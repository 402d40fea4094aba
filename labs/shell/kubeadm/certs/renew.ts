import { encodeBase64, encodeCertificate, type Certificate } from '../../../cluster/api/index.ts';
import { fileErrorTexts } from '../../../cluster/machine/files.ts';
import type { Machine } from '../../../cluster/machine/index.ts';
import { wallSeconds } from '../../../cluster/net/tls/tls.ts';
import { formatYaml } from '../../kubectl/printers/yaml.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import type { ClusterConfiguration } from '../config/types.ts';
import { fileModeOf, issueCertificate, type KeyPair } from '../generate/certificates.ts';
import { isExternallyManaged } from './external-ca.ts';
import {
  isEmbedded,
  managedCertificates,
  pathOf,
  readAuthority,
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
  const { process, machine } = context;
  const managed = managedCertificates(cluster).find((one) => one.name === name);
  if (!managed || !machine.files.isFile(pathOf(cluster, name))) return 'missing';
  const isExternal = isExternallyManaged(context, cluster, managed.authority);
  if (isExternal !== false) return isExternal === true ? 'external' : isExternal;
  const old = readCertificate(machine, cluster, name);
  if (old instanceof KubeadmError) return old;
  const authority = readAuthority(machine, cluster, managed.authority);
  if (authority instanceof KubeadmError) return authority;
  const issuance = { nowSeconds: wallSeconds(process), newId: () => process.random.hex(16) };
  const pair = issueCertificate(old, authority, cluster, issuance);
  const path = pathOf(cluster, name);
  const error = isEmbedded(name)
    ? embed(machine, path, pair, authority)
    : (write(machine, pathOf(cluster, name, 'key'), pair.key) ??
      write(machine, path, pair.certificate));
  return error ?? 'renewed';
}

function embed(
  machine: Machine,
  path: string,
  pair: KeyPair,
  authority: Certificate,
): KubeadmError | undefined {
  const embedding = readKubeconfig(machine, path);
  if (embedding instanceof KubeadmError) return embedding;
  const { config, cluster, user } = embedding;
  cluster['certificate-authority-data'] = encodeBase64(encodeCertificate(authority));
  user['client-certificate-data'] = encodeBase64(pair.certificate);
  user['client-key-data'] = encodeBase64(pair.key);
  return write(machine, path, formatYaml(config));
}

function write({ files }: Machine, path: string, text: string): KubeadmError | undefined {
  const error = files.write(path, text, fileModeOf(path));
  return error && new KubeadmError(`write ${path}: ${fileErrorTexts[error].toLowerCase()}`);
}
