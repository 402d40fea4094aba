// What each built-in signer accepts. Source: pkg/apis/certificates/helpers.go, signer/signer.go
import {
  CLIENT_SIGNER,
  decodeBase64,
  decodeCertificateRequest,
  isSame,
  KUBELET_CLIENT_SIGNER,
  KUBELET_SERVING_SIGNER,
  type CertificateRequest,
  type CertificateSigningRequest,
} from '../../api/index.ts';

/** Returns why the signer refuses a request. */
type Rule = (request: CertificateRequest, usages: readonly string[]) => string | undefined;

const OPTIONAL_USAGES = ['digital signature', 'key encipherment'];

export const signerRules: ReadonlyMap<string, Rule> = new Map([
  [CLIENT_SIGNER, checkClient],
  [KUBELET_CLIENT_SIGNER, checkKubeletClient],
  [KUBELET_SERVING_SIGNER, checkKubeletServing],
]);

export function requestOf({ spec }: CertificateSigningRequest): CertificateRequest | undefined {
  return decodeCertificateRequest(decodeBase64(spec?.request ?? '') ?? '');
}

function checkClient(_request: CertificateRequest, usages: readonly string[]): string | undefined {
  const other = usages.find((usage) => ![...OPTIONAL_USAGES, 'client auth'].includes(usage));
  if (other !== undefined) return `invalid usage for client certificate: ${other}`;
  if (usages.includes('client auth')) return undefined;
  return 'missing required usage for client certificate: client auth';
}

export function checkKubeletClient(
  request: CertificateRequest,
  usages: readonly string[],
): string | undefined {
  const { sans } = request;
  if (sans.length === 0) return checkNode(request, usages, 'client auth');
  const type = sans.every((san) => /^[\d.]+$/.test(san)) ? 'IP' : 'DNS';
  return `${type} subjectAltNames are not allowed`;
}

function checkKubeletServing(
  request: CertificateRequest,
  usages: readonly string[],
): string | undefined {
  if (request.sans.length === 0) return 'DNS or IP subjectAltName is required';
  return checkNode(request, usages, 'server auth');
}

function checkNode(
  { subject }: CertificateRequest,
  usages: readonly string[],
  purpose: string,
): string | undefined {
  if (!isSame(subject.organizations, ['system:nodes'])) {
    return 'subject organization is not system:nodes';
  }
  if (!subject.commonName.startsWith('system:node:')) {
    return 'subject common name does not begin with system:node:';
  }
  const given = usages.filter((usage) => usage !== 'key encipherment').sort();
  if (isSame(given, [purpose, 'digital signature'].sort())) return undefined;
  return `usages did not match [${[purpose, ...OPTIONAL_USAGES].sort().join(' ')}]`;
}
