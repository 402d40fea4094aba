import type { Certificate } from '../../api/index.ts';
import type { Process, Random } from '../../kernel/index.ts';
import { wallSeconds } from './tls.ts';

const YEAR_SECONDS = 365 * 86_400;

/**
 * Generates the serving certificate for a program that wasn't given one. No CA bundle contains its
 * issuer, so clients have to skip verification.
 *
 * Source: client-go util/cert `GenerateSelfSignedCertKey`
 */
export function selfSigned(
  process: Process,
  address: string,
  random: Pick<Random, 'hex'> = process.random,
): Certificate {
  const now = wallSeconds(process);
  const issuer = { commonName: `${address}-ca@${now}`, organizations: [] };
  const keyId = random.hex(16);
  return {
    subject: { commonName: `${address}@${now}`, organizations: [] },
    sans: [address, '127.0.0.1', 'localhost'],
    issuer,
    serial: '2',
    notBefore: now - 3_600,
    notAfter: now + YEAR_SECONDS,
    isAuthority: false,
    usages: ['server auth'],
    keyId,
    authorityKeyId: random.hex(16),
  };
}
