import type { Certificate, CertificateRequest, Subject } from '../../cluster/api/index.ts';
import { calendarTime, EPOCH_SECONDS } from '../../cluster/kernel/index.ts';

const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

/** Example: `O = kubeadm:cluster-admins, CN = kubernetes-admin` */
export function formatName({ commonName, commonNameAt, organizations }: Subject): string {
  const names = organizations.map((name) => `O = ${name}`);
  if (commonName !== '') names.splice(commonNameAt ?? names.length, 0, `CN = ${commonName}`);
  return names.join(', ');
}

/** Example: `Nov  2 07:50:00 2027 GMT` */
export function formatDate(seconds: number): string {
  const at = calendarTime((seconds - EPOCH_SECONDS) * 1_000_000);
  const time = [at.hour, at.minute, at.second].map((part) => String(part).padStart(2, '0'));
  const day = String(at.day).padStart(2);
  return `${MONTHS[at.month - 1]} ${day} ${time.join(':')} ${at.year} GMT`;
}

/** Example: `DNS:cp-1, IP Address:10.0.0.21` */
function formatNames({ sans }: Pick<Certificate, 'sans'>): string {
  const isAddress = (name: string): boolean => /^[\d.]+$|:/.test(name);
  return sans
    .map((name) => (name === '::1' ? '0:0:0:0:0:0:0:1' : name))
    .map((name) => `${isAddress(name) ? 'IP Address' : 'DNS'}:${name}`)
    .join(', ');
}

const usageTexts = {
  'client auth': 'TLS Web Client Authentication',
  'server auth': 'TLS Web Server Authentication',
};

/** The extensions in the order that Go writes them, each with its name for `-ext`. */
function listExtensions(certificate: Certificate): [name: string, title: string, text: string][] {
  const { authorityKeyId, isAuthority, keyId, usages } = certificate;
  const use = `Digital Signature, Key Encipherment${isAuthority ? ', Certificate Sign' : ''}`;
  const all: [string, string, string][] = [
    ['keyUsage', 'Key Usage: critical', use],
    ['extendedKeyUsage', 'Extended Key Usage: ', usages.map((one) => usageTexts[one]).join(', ')],
    ['basicConstraints', 'Basic Constraints: critical', `CA:${isAuthority ? 'TRUE' : 'FALSE'}`],
    ['subjectKeyIdentifier', 'Subject Key Identifier: ', isAuthority ? colons(keyId) : ''],
    [
      'authorityKeyIdentifier',
      'Authority Key Identifier: ',
      isAuthority ? '' : colons(authorityKeyId),
    ],
    ['subjectAltName', 'Subject Alternative Name: ', formatNames(certificate)],
  ];
  return all.filter(([, , text]) => text !== '');
}

/** The output of `-ext` for a comma-separated list of extension names. */
export function formatExtensions(certificate: Certificate, names: string): string {
  const lines = listExtensions(certificate)
    .filter(([name]) => names.split(',').includes(name))
    .map(([, title, text]) => `X509v3 ${title}\n    ${text}\n`);
  return lines.join('') || 'No extensions in certificate\n';
}

function colons(hex: string): string {
  return hex.toUpperCase().replace(/(..)(?=.)/g, '$1:');
}

/** The output of `x509 -text`, without the bytes of the key and the signature. */
export function formatText(certificate: Certificate): string {
  const { issuer, notAfter, notBefore, serial, subject } = certificate;
  const extensions = listExtensions(certificate).map(
    ([, title, text]) => `            X509v3 ${title}\n                ${text}\n`,
  );
  return `Certificate:
    Data:
        Version: 3 (0x2)
        Serial Number:
            ${colons(serial).toLowerCase()}
        Signature Algorithm: sha256WithRSAEncryption
        Issuer: ${formatName(issuer)}
        Validity
            Not Before: ${formatDate(notBefore)}
            Not After : ${formatDate(notAfter)}
        Subject: ${formatName(subject)}
        Subject Public Key Info:
            Public Key Algorithm: rsaEncryption
                Public-Key: (2048 bit)
        X509v3 extensions:
${extensions.join('')}    Signature Algorithm: sha256WithRSAEncryption
`;
}

export function formatRequestText(request: CertificateRequest): string {
  const sans = formatNames(request);
  const extensions =
    sans && `                X509v3 Subject Alternative Name: \n                    ${sans}\n`;
  return `Certificate Request:
    Data:
        Version: 1 (0x0)
        Subject: ${formatName(request.subject)}
        Subject Public Key Info:
            Public Key Algorithm: rsaEncryption
                Public-Key: (2048 bit)
        Attributes:
${sans ? '' : '            (none)\n'}            Requested Extensions:
${extensions}    Signature Algorithm: sha256WithRSAEncryption
`;
}
