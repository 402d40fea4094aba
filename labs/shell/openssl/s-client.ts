import { encodeCertificate, type Certificate } from '../../cluster/api/index.ts';
import { lookUpHost } from '../../cluster/net/dns/index.ts';
import { dialTls, wallSeconds, type TlsError } from '../../cluster/net/tls/tls.ts';
import { formatDate, formatName } from './format.ts';
import type { Subcommand } from './invocation.ts';
import { checkChain, loadAuthorities, type ChainError } from './verify.ts';

const errorNumbers: Partial<Record<TlsError['cause'], number>> = {
  ETIMEDOUT: 110,
  ECONNREFUSED: 111,
  EHOSTUNREACH: 113,
};

const UNVERIFIED = { code: 21, text: 'unable to verify the first certificate' };

/**
 * Shows the certificate that a server presents.
 *
 * It disconnects after the handshake, as the real one does with `</dev/null`, and prints no cipher
 * or session details. It doesn't work against a server that requires a client certificate.
 */
export const sClient: Subcommand = {
  switches: 'showcerts',
  values: 'connect servername CAfile',
  hasOperands: true,
  *run(call) {
    const { process } = call;
    const target = call.value('connect') ?? call.operands[0] ?? 'localhost:4433';
    const [, host, port = '4433'] = /^([^:]+)(?::(\d{1,5}))?$/.exec(target) ?? [];
    if (host === undefined || Number(port) > 65_535) {
      return 's_client: -connect argument or target parameter malformed or ambiguous';
    }
    const authorities = yield* loadAuthorities(call);
    if (typeof authorities === 'string') return authorities;
    const found = yield* lookUpHost(process, host);
    if (typeof found === 'string') return `${host}: Name or service not known\nconnect:errno=2`;
    const serverName = call.value('servername') ?? host;
    const options = { serverName, authorities, isInsecure: true };
    const dialled = yield* dialTls(process, found[0]!, Number(port), options);
    if ('error' in dialled) {
      const errno = errorNumbers[dialled.cause];
      return errno === undefined ? `s_client: ${dialled.error}` : `connect:errno=${errno}`;
    }
    dialled.connection.close();
    const errors = checkChain(dialled.peer, authorities, wallSeconds(process));
    for (const { certificate, code, depth, text } of errors) {
      const name = formatName(certificate.subject);
      yield* process.warn(`depth=${depth} ${name}\nverify error:num=${code}:${text}\n`);
    }
    yield* process.print(formatHandshake(dialled.peer, errors.at(-1)));
    yield* process.warn('DONE\n');
    return 0;
  },
};

function formatHandshake(peer: Certificate, error: ChainError | undefined): string {
  const [subject, issuer] = [formatName(peer.subject), formatName(peer.issuer)];
  const { code, text } = error?.code === 20 ? UNVERIFIED : (error ?? { code: 0, text: 'ok' });
  return `CONNECTED(00000003)
---
Certificate chain
 0 s:${subject}
   i:${issuer}
   a:PKEY: rsaEncryption, 2048 (bit); sigalg: RSA-SHA256
   v:NotBefore: ${formatDate(peer.notBefore)}; NotAfter: ${formatDate(peer.notAfter)}
---
Server certificate
${encodeCertificate(peer)}subject=${subject}
issuer=${issuer}
---
Verify return code: ${code} (${text})
---
`;
}
