import { decodeCertificates, type Certificate } from '../../cluster/api/index.ts';
import type { Task } from '../../cluster/kernel/index.ts';
import { wallSeconds } from '../../cluster/net/tls/tls.ts';
import { formatName } from './format.ts';
import type { Invocation, Subcommand } from './invocation.ts';

export interface ChainError {
  readonly certificate: Certificate;
  readonly depth: number;
  readonly code: number;
  readonly text: string;
}

export const verify: Subcommand = {
  switches: 'verbose',
  values: 'CAfile',
  numbers: 'attime',
  hasOperands: true,
  *run(call) {
    const authorities = yield* loadAuthorities(call);
    if (typeof authorities === 'string') return authorities;
    const atSeconds = Number(call.value('attime') ?? wallSeconds(call.process));
    let status = 0;
    for (const name of call.operands.length > 0 ? call.operands : [undefined]) {
      const certificate = yield* call.loadCertificate(name, 'certificate file');
      const shown = name ?? 'stdin';
      const problem =
        typeof certificate === 'string'
          ? certificate
          : formatErrors(shown, checkChain(certificate, authorities, atSeconds));
      if (problem === undefined) yield* call.process.print(`${shown}: OK\n`);
      else {
        yield* call.process.warn(`${problem}\n`);
        status = 2;
      }
    }
    return status;
  },
};

export function* loadAuthorities(call: Invocation): Task<Certificate[] | string> {
  const name = call.value('CAfile');
  if (name === undefined) return [];
  const read = yield* call.read(name);
  const found = 'error' in read ? [] : decodeCertificates(read.text);
  return found.length > 0 ? found : `Error loading file ${name}`;
}

/** Source: OpenSSL's X509_V_ERR codes */
export function checkChain(
  leaf: Certificate,
  authorities: readonly Certificate[],
  atSeconds: number,
): ChainError[] {
  const isSelfSigned = leaf.keyId === leaf.authorityKeyId;
  const issuer = authorities.find(
    ({ keyId, isAuthority }) => keyId === leaf.authorityKeyId && (isAuthority || isSelfSigned),
  );
  if (issuer === undefined) {
    const text = isSelfSigned
      ? 'self-signed certificate'
      : 'unable to get local issuer certificate';
    return [{ certificate: leaf, depth: 0, code: isSelfSigned ? 18 : 20, text }];
  }
  const errors = (isSelfSigned ? [leaf] : [leaf, issuer]).flatMap((certificate, depth) => {
    if (atSeconds < certificate.notBefore) {
      return [{ certificate, depth, code: 9, text: 'certificate is not yet valid' }];
    }
    const isExpired = atSeconds > certificate.notAfter;
    return isExpired ? [{ certificate, depth, code: 10, text: 'certificate has expired' }] : [];
  });
  return errors.toReversed();
}

function formatErrors(name: string, errors: readonly ChainError[]): string | undefined {
  if (errors.length === 0) return undefined;
  const lines = errors.map(
    ({ certificate, code, depth, text }) =>
      `${formatName(certificate.subject)}\nerror ${code} at ${depth} depth lookup: ${text}\n`,
  );
  return `${lines.join('')}error ${name}: verification failed`;
}
