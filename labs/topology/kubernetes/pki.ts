/*
 * The certificates of prebuilt clusters. Keys are derived from names, so every host generates the
 * same CAs.
 */
import { decodeCertificates, type Subject } from '../../cluster/api/index.ts';
import { EPOCH_SECONDS, hash32 } from '../../cluster/kernel/index.ts';
import {
  defaultClusterConfiguration,
  defaultNodeConfiguration,
  PKI_DIR,
} from '../../shell/kubeadm/config/defaults.ts';
import type { NodeConfiguration } from '../../shell/kubeadm/config/types.ts';
import {
  certificateSpecs,
  issueCertificate,
  issueServiceAccountKey,
  type AuthorityName,
  type CertificateContent,
  type CertificateSpec,
  type SigningInputs,
  type KeyPair,
} from '../../shell/kubeadm/generate/certificates.ts';
import { generationOf } from '../generations.ts';
import type { MachineFiles } from '../profiles/machine-files.ts';
import type { TopologySpec } from '../spec.ts';

/** When the certificates were issued, in Unix seconds: ten minutes before the lab opens. */
const BUILT_SECONDS = EPOCH_SECONDS - 600;

/** Certificates don't depend on the Kubernetes version. */
const defaults = defaultClusterConfiguration('');

function issuance(file: string): SigningInputs {
  const half = (label: string, basis: number): string =>
    hash32(`${file}/${label}`, basis).toString(16).padStart(8, '0');
  return { nowSeconds: BUILT_SECONDS, newId: (label) => half(label, 1) + half(label, 2) };
}

export const authorities = Object.fromEntries(
  certificateSpecs(defaultNodeConfiguration(defaults, '', ''))
    .filter(({ authority }) => authority === undefined)
    .map((spec) => [spec.name, issueCertificate(spec, undefined, defaults, issuance(spec.name))]),
) as Readonly<Record<AuthorityName, KeyPair>>;

/** `file` distinguishes certificates with the same content, such as etcd's server and peer. */
export function sign(content: CertificateContent, by: AuthorityName = 'ca', file = ''): KeyPair {
  const [authority] = decodeCertificates(authorities[by].certificate);
  return issueCertificate(content, authority, defaults, issuance(file));
}

/** Issues a client certificate from the cluster CA. */
export function signClient(subject: Subject): KeyPair {
  return sign({ subject, sans: [], usages: ['client auth'] });
}

/** The named certificates and their keys, as kubeadm would create them on a node. */
export function certificateFiles(config: NodeConfiguration, ...names: string[]): MachineFiles {
  return issueFiles(certificateSpecs(config).filter(({ name }) => names.includes(name)));
}

/** All the certificates and keys of a control-plane node. */
export function controlPlaneCertificateFiles(
  config: NodeConfiguration,
  topology: TopologySpec,
): MachineFiles {
  return issueFiles(certificateSpecs(config, generationOf(topology).hasAdminKubeletClient));
}

function issueFiles(specs: readonly CertificateSpec[]): MachineFiles {
  const files = specs.map((spec) => {
    const { authority, baseName, name } = spec;
    const pair = authority ? sign(spec, authority, name) : authorities[name as AuthorityName];
    return pairFiles(`${PKI_DIR}/${baseName}`, pair);
  });
  return Object.assign({}, ...files) as MachineFiles;
}

/** The key that signs service account tokens, and its public half. */
export function accountKeyFiles(): MachineFiles {
  const { key, pub } = issueServiceAccountKey(issuance('sa'));
  return { [`${PKI_DIR}/sa.key`]: key, [`${PKI_DIR}/sa.pub`]: pub };
}

/** `path` has no extension. */
export function pairFiles(path: string, { certificate, key }: KeyPair): MachineFiles {
  return { [`${path}.crt`]: certificate, [`${path}.key`]: key };
}
