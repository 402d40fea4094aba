import {
  decodeCertificateRequest,
  encodeCertificate,
  encodePublicKey,
  type Certificate,
  type CertificateRequest,
} from '../../cluster/api/index.ts';
import type { Task } from '../../cluster/kernel/index.ts';
import { wallSeconds } from '../../cluster/net/tls/tls.ts';
import { formatDate, formatExtensions, formatName, formatText } from './format.ts';
import type { Invocation, Subcommand } from './invocation.ts';
import { findIgnoredExtensions, NO_EXTENSIONS, parseExtensions, sign } from './sign.ts';

/** The options that print part of a certificate. */
const printers: Readonly<Record<string, (certificate: Certificate, value: string) => string>> = {
  subject: ({ subject }) => `subject=${formatName(subject)}\n`,
  issuer: ({ issuer }) => `issuer=${formatName(issuer)}\n`,
  startdate: ({ notBefore }) => `notBefore=${formatDate(notBefore)}\n`,
  enddate: ({ notAfter }) => `notAfter=${formatDate(notAfter)}\n`,
  dates: ({ notAfter, notBefore }) =>
    `notBefore=${formatDate(notBefore)}\nnotAfter=${formatDate(notAfter)}\n`,
  serial: ({ serial }) => `serial=${serial.toUpperCase()}\n`,
  pubkey: ({ keyId }) => encodePublicKey({ keyId }),
  text: formatText,
  ext: formatExtensions,
};

/** Options that have no effect, each with the value that the lab always behaves as. */
const usualValues: Readonly<Record<string, string>> = {
  inform: 'pem',
  nameopt: 'oneline',
  outform: 'pem',
};

export const x509: Subcommand = {
  switches:
    'subject issuer startdate enddate dates serial pubkey text noout req CAcreateserial sha256',
  values:
    'in out ext inform outform nameopt CA CAkey key signkey extfile extensions copy_extensions',
  numbers: 'checkend days',
  *run(call) {
    const ignored = call.options.filter(
      ([name, value]) => name in usualValues && value.toLowerCase() !== usualValues[name],
    );
    yield* call.warnIgnored(ignored.map(([name, value]) => `-${name} ${value}`));
    const certificate = call.has('req')
      ? yield* signRequest(call)
      : yield* call.loadCertificate(call.value('in'));
    if (typeof certificate === 'string') return certificate;
    const text = call.options.map(([name, value]) => printers[name]?.(certificate, value)).join('');
    if (!call.has('checkend')) {
      return yield* call.write(call.has('noout') ? text : text + encodeCertificate(certificate));
    }
    const deadline = wallSeconds(call.process) + Number(call.value('checkend'));
    const willExpire = certificate.notAfter < deadline;
    const written = yield* call.write(
      `${text}Certificate will ${willExpire ? '' : 'not '}expire\n`,
    );
    return written || Number(willExpire);
  },
};

function* signRequest(call: Invocation): Task<Certificate | string> {
  const request = yield* call.load(call.value('in'), 'request', decodeCertificateRequest);
  if (typeof request === 'string') return 'Unable to load certificate request input';
  yield* call.process.warn(
    `Certificate request self-signature ok\nsubject=${formatName(request.subject)}\n`,
  );
  const issuer = yield* loadIssuer(call, request);
  if (typeof issuer === 'string') return issuer;
  const name = call.value('extfile');
  const read = name === undefined ? { text: '' } : yield* call.read(name);
  if ('error' in read) return `Can't open "${name}" for reading, ${read.error}`;
  const lines = read.text.split('\n');
  const extensions = parseExtensions(lines);
  if (typeof extensions === 'string') return extensions;
  yield* call.warnIgnored([...findIgnoredExtensions(lines), ...findOtherSections(call, lines)]);
  // Like real openssl, drop the requested SANs unless `-copy_extensions` asks to keep them.
  const sans = call.value('copy_extensions')?.startsWith('copy') ? request.sans : [];
  return sign(call, request, issuer, { ...NO_EXTENSIONS, sans, ...extensions });
}

/** The lab applies every line of the file, where real openssl applies only one section. */
function findOtherSections(call: Invocation, lines: readonly string[]): string[] {
  const wanted = call.value('extensions') ?? 'default';
  const sections = lines.flatMap((line) => /^\s*\[\s*(\w+)/.exec(line)?.[1] ?? []);
  return sections.some((name) => name !== wanted) ? ['choosing a section of -extfile'] : [];
}

function* loadIssuer(
  call: Invocation,
  request: CertificateRequest,
): Task<Pick<Certificate, 'subject' | 'keyId'> | string> {
  if (!call.has('CA')) {
    const name = call.value('signkey') ?? call.value('key');
    if (name === undefined) {
      return 'We need a private key to sign with, use -key or -CAkey or -CA with private key';
    }
    const own = yield* call.loadPrivateKey(name);
    return typeof own === 'string' ? own : { subject: request.subject, keyId: own.keyId };
  }
  const authority = yield* call.loadCertificate(call.value('CA'), 'CA certificate');
  if (typeof authority === 'string') return authority;
  const key = yield* call.loadPrivateKey(call.value('CAkey') ?? call.value('CA'), 'CA private key');
  if (typeof key === 'string') return key;
  const isPair = key.keyId === authority.keyId;
  return isPair ? authority : 'CA certificate and CA private key do not match';
}
