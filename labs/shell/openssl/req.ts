import {
  decodeCertificateRequest,
  encodeCertificate,
  encodeCertificateRequest,
  encodeKey,
  type CertificateRequest,
  type PrivateKey,
  type Subject,
} from '../../cluster/api/index.ts';
import type { Task } from '../../cluster/kernel/index.ts';
import { formatName, formatRequestText } from './format.ts';
import type { Invocation, OpensslOutcome, Subcommand } from './invocation.ts';
import { generateKey } from './keys.ts';
import { findIgnoredExtensions, NO_EXTENSIONS, parseExtensions, sign } from './sign.ts';

export const req: Subcommand = {
  switches: 'new x509 nodes noenc noout text subject verify sha256 batch',
  values: 'in out key keyout newkey subj addext',
  numbers: 'days',
  *run(call) {
    if (call.has('new') || call.has('newkey') || call.has('x509')) return yield* create(call);
    const name = call.value('in');
    const read = yield* call.read(name);
    const unable = 'Unable to load X509 request';
    if ('error' in read) return `Can't open "${name}" for reading, ${read.error}\n${unable}`;
    const request = decodeCertificateRequest(read.text);
    return request ? yield* show(call, request) : unable;
  },
};

function* create(call: Invocation): Task<OpensslOutcome> {
  const subject = yield* parseSubject(call);
  if (typeof subject === 'string') return subject;
  const extensions = parseExtensions(call.all('addext'));
  if (typeof extensions === 'string') return extensions;
  yield* call.warnIgnored(findIgnoredExtensions(call.all('addext')));
  if (!call.has('x509') && Object.keys(extensions).some((name) => name !== 'sans')) {
    yield* call.warnIgnored(['requesting an extension other than subjectAltName']);
  }
  const key = call.has('key') ? yield* call.loadPrivateKey(call.value('key')) : yield* newKey(call);
  if (typeof key === 'string') return key;
  const request = { subject, sans: extensions.sans ?? [], keyId: key.keyId };
  if (!call.has('x509')) return yield* show(call, request);
  const own = { ...NO_EXTENSIONS, isAuthority: true, ...extensions };
  return yield* call.write(encodeCertificate(sign(call, request, request, own)));
}

function* newKey(call: Invocation): Task<PrivateKey | string> {
  if (!call.has('nodes') && !call.has('noenc')) {
    return 'req: keys with a pass phrase are not part of this lab; add -noenc';
  }
  if (!/^rsa(?::\d+)?$/.test(call.value('newkey') ?? 'rsa')) {
    return 'req: this lab supports only RSA keys';
  }
  if (!call.has('keyout')) call.options.push(['keyout', 'privkey.pem']);
  const key = generateKey(call);
  const written = yield* call.write(encodeKey(key, 'pkcs8'), { option: 'keyout', isSecret: true });
  if (typeof written === 'string') return written;
  yield* call.process.warn('-----\n');
  return key;
}

/** Parses `-subj /CN=kim/O=dev`. Only CN and O are supported, since Kubernetes uses no others. */
function* parseSubject(call: Invocation): Task<Subject | string> {
  const text = call.value('subj');
  if (text === undefined) return 'req: prompts are not part of this lab; add -subj /CN=NAME';
  if (!text.startsWith('/')) {
    return (
      'req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... ' +
      `where characters may be escaped by \\. This name is not in that format: '${text}'`
    );
  }
  let commonName = '';
  let commonNameAt = 0;
  const organizations: string[] = [];
  for (const part of text.split(/(?<!\\)\//).filter(Boolean)) {
    const at = part.indexOf('=');
    if (at < 0) return `req: Missing '=' after RDN type string '${part}' in subject name string`;
    const [type, value] = [part.slice(0, at), part.slice(at + 1).replace(/\\(.)/g, '$1')];
    if (type === 'CN') [commonName, commonNameAt] = [value, organizations.length];
    else if (type === 'O') organizations.push(value);
    else yield* call.process.warn(`req warning: this lab keeps only CN and O, not "${type}"\n`);
  }
  const isReordered = commonName !== '' && commonNameAt < organizations.length;
  return { commonName, organizations, ...(isReordered && { commonNameAt }) };
}

function* show(call: Invocation, request: CertificateRequest): Task<OpensslOutcome> {
  if (call.has('verify')) {
    yield* call.process.warn('Certificate request self-signature verify OK\n');
  }
  return yield* call.write(
    (call.has('text') ? formatRequestText(request) : '') +
      (call.has('subject') ? `subject=${formatName(request.subject)}\n` : '') +
      (call.has('noout') ? '' : encodeCertificateRequest(request)),
  );
}
