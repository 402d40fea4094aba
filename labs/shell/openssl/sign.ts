import type { Certificate, CertificateRequest } from '../../cluster/api/index.ts';
import { wallSeconds } from '../../cluster/net/tls/tls.ts';
import type { Invocation } from './invocation.ts';

const DAY_SECONDS = 86_400;
const DEFAULT_DAYS = 30;

export type Extensions = Pick<Certificate, 'sans' | 'usages' | 'isAuthority'>;

export const NO_EXTENSIONS: Extensions = { sans: [], usages: [], isAuthority: false };

const usageNames = { serverAuth: 'server auth', clientAuth: 'client auth' } as const;

/** Parses the `name = value` lines from `-addext` or a simple `-extfile`. */
export function parseExtensions(lines: readonly string[]): Partial<Extensions> | string {
  let found: Partial<Extensions> = {};
  for (const line of lines) {
    const [name = '', value = ''] = line.split('=').map((part) => part.trim());
    const items = value.split(',').map((item) => item.trim());
    if (name === 'subjectAltName' && items.every((item) => /^(?:DNS|IP):./.test(item))) {
      found = { ...found, sans: items.map((item) => item.replace(/^\w+:/, '')) };
    } else if (name === 'extendedKeyUsage') {
      const usages = Object.entries(usageNames).filter(([usage]) => items.includes(usage));
      if (usages.length === 0) return `openssl: this extension is not part of this lab: ${line}`;
      found = { ...found, usages: usages.map(([, usage]) => usage) };
    } else if (name === 'basicConstraints') {
      found = { ...found, isAuthority: /CA:true/i.test(value) };
    } else if (!/^(?:$|#|\[|keyUsage$|\w+KeyIdentifier$)/.test(name)) {
      return `openssl: this extension is not part of this lab: ${line}`;
    }
  }
  return found;
}

/** The parts of valid extension lines that the lab's certificates can't hold. */
export function findIgnoredExtensions(lines: readonly string[]): string[] {
  return lines.flatMap((line) => {
    const [name = '', value = ''] = line.split('=').map((part) => part.trim());
    if (name === 'keyUsage') return name;
    if (name !== 'extendedKeyUsage' && name !== 'basicConstraints') return [];
    return value
      .split(',')
      .map((item) => item.trim())
      .filter((item) => !/^(critical|CA:\w+)$/i.test(item) && !Object.hasOwn(usageNames, item))
      .map((item) => `${item} in ${name}`);
  });
}

/** Issues a certificate that is valid from now, for the number of days given by `-days`. */
export function sign(
  call: Invocation,
  { subject, keyId }: CertificateRequest,
  issuer: Pick<Certificate, 'subject' | 'keyId'>,
  { sans, usages, isAuthority }: Extensions,
): Certificate {
  const notBefore = wallSeconds(call.process);
  return {
    subject,
    sans,
    issuer: issuer.subject,
    serial: call.process.random.hex(40),
    notBefore,
    notAfter: notBefore + Number(call.value('days') ?? DEFAULT_DAYS) * DAY_SECONDS,
    isAuthority,
    usages,
    keyId,
    authorityKeyId: issuer.keyId,
  };
}
