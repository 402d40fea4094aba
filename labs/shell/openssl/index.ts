/**
 * `openssl x509`: reads a certificate to people. When does it end, whom is it for, who signed it?
 *
 * What it leaves out: every other command of openssl, formats but PEM, and the numbers of keys and
 * signatures, which the lab's certificates don't have.
 *
 * Source: OpenSSL 3.0, as it answers on Debian 12
 */
import { decodeCertificates, type Certificate } from '../../cluster/api/index.ts';
import { EPOCH_SECONDS, Stream, type Program, type Task } from '../../cluster/kernel/index.ts';
import { readAll } from '../coreutils/input.ts';
import { errorText, openFile } from '../open.ts';
import { formatDate, formatExtensions, formatName, formatText } from './format.ts';

/** What can be asked of a certificate, each with a line of its own. */
const questions: Readonly<Record<string, (of: Certificate) => string>> = {
  '-subject': ({ subject }) => `subject=${formatName(subject)}\n`,
  '-issuer': ({ issuer }) => `issuer=${formatName(issuer)}\n`,
  '-startdate': ({ notBefore }) => `notBefore=${formatDate(notBefore)}\n`,
  '-enddate': ({ notAfter }) => `notAfter=${formatDate(notAfter)}\n`,
  '-dates': ({ notAfter, notBefore }) =>
    `notBefore=${formatDate(notBefore)}\nnotAfter=${formatDate(notAfter)}\n`,
  '-serial': ({ serial }) => `serial=${serial.toUpperCase()}\n`,
  '-text': formatText,
};
const WITH_VALUE = ['-in', '-checkend', '-ext', '-inform', '-outform', '-out', '-nameopt'];
const PEM = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\n?/;

const openssl: Program = function* (process, [, command = '', ...words]) {
  if (command === 'version') {
    const version = 'OpenSSL 3.0.17 1 Jul 2025';
    yield* process.print(`${version} (Library: ${version})\n`);
    return 0;
  }
  if (command !== 'x509') {
    const what = command === '' ? 'its prompt' : command;
    yield* process.warn(`openssl: this lab supports only x509 and version, not ${what}\n`);
    return 1;
  }
  const values: Record<string, string> = {};
  const asked: string[] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (WITH_VALUE.includes(word)) values[word] = words.shift() ?? '';
    else if (Object.hasOwn(questions, word) || word === '-noout') asked.push(word);
    else {
      yield* process.warn(`x509: Unknown option or not part of this lab: ${word}\n`);
      yield* process.warn('x509: Use -help for summary.\n');
      return 1;
    }
    if (word === '-ext' || word === '-checkend') asked.push(word);
  }
  const name = values['-in'];
  const stream = name === undefined ? process.streams[0]! : openFile(process, name, 'read');
  if (!(stream instanceof Stream)) {
    yield* process.warn(
      `Could not open file or uri for loading certificate from ${name}\n` +
        `${name}: ${errorText(stream)}\nUnable to load certificate\n`,
    );
    return 1;
  }
  const pem = yield* readAll(stream, process);
  const [certificate] = decodeCertificates(pem);
  if (certificate === undefined) {
    const where = name ?? '<stdin>';
    yield* process.warn(`Could not read certificate from ${where}\nUnable to load certificate\n`);
    return 1;
  }
  const nowSeconds = EPOCH_SECONDS + Math.floor(process.wallUs / 1_000_000);
  return yield* answer(certificate, asked, values, {
    pem: PEM.exec(pem)?.[0] ?? '',
    nowSeconds,
    print: (text) => process.print(text),
  });
};

interface Surroundings {
  readonly pem: string;
  readonly nowSeconds: number;
  readonly print: (text: string) => Task<void>;
}

function* answer(
  certificate: Certificate,
  asked: readonly string[],
  values: Readonly<Record<string, string>>,
  { nowSeconds, pem, print }: Surroundings,
): Task<number> {
  let status = 0;
  for (const question of asked) {
    if (question === '-ext') {
      yield* print(formatExtensions(certificate, values['-ext']!));
    } else if (question === '-checkend') {
      const willExpire = certificate.notAfter < nowSeconds + Number(values['-checkend']);
      yield* print(`Certificate will ${willExpire ? '' : 'not '}expire\n`);
      status = willExpire ? 1 : 0;
    } else if (question !== '-noout') yield* print(questions[question]!(certificate));
  }
  if (!asked.includes('-noout')) yield* print(pem);
  return status;
}

export const opensslPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/openssl', openssl],
]);
