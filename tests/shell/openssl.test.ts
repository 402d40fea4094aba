import { beforeAll, expect, test } from 'vitest';
import { decodeCertificates } from '../../labs/cluster/api/index.ts';
import { hashPublicKey } from '../../labs/cluster/encoding/public-key.ts';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { makeMachine, runBash } from './run.ts';

/* Expected text is that of OpenSSL 3.0.19, without its error stack. */

const machine = makeMachine();
const say = (line: string): string => runBash(`{ ${line}; } 2>&1`, machine, SECOND).out;
const SIGN = 'openssl x509 -req -in kim.csr -CA ca.crt';

beforeAll(() => {
  say(`openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -subj /CN=ca -days 10
    openssl genrsa -out kim.key 3072
    openssl req -new -key kim.key -subj /O=dev/CN=kim -addext subjectAltName=DNS:a -out kim.csr
    ${SIGN} -CAkey ca.key -CAcreateserial -days 1 -out kim.crt`);
});

test('a CA signs a request for the given number of days', () => {
  expect(say('ls -l kim.key')).toMatch(/^-rw------- /);
  expect(say('openssl req -in kim.csr -noout -subject')).toBe('subject=O = dev, CN = kim\n');
  expect(say('openssl req -in kim.csr -noout -text')).toContain(' DNS:a\n');
  expect(say('openssl x509 -in kim.crt -noout -issuer')).toBe('issuer=CN = ca\n');
  expect(say('openssl x509 -in kim.crt -checkend 80000')).toBe('Certificate will not expire\n');
  expect(say('openssl x509 -in kim.crt -checkend 90000')).toBe('Certificate will expire\n');
  expect(say('openssl x509 -in kim.crt -noout -pubkey')).toBe(
    say('openssl rsa -in kim.key -pubout 2>/dev/null'),
  );
});

test.each([
  ['', 'No extensions in certificate'],
  ['-copy_extensions copy', '    DNS:a'],
  ['-extfile <(echo subjectAltName = DNS:b, IP:10.0.0.1)', '    DNS:b, IP Address:10.0.0.1'],
])('signing with the options "%s" gives the expected SANs', (options, last) => {
  const text = say(`${SIGN} -CAkey ca.key ${options} -noout -ext subjectAltName`);
  expect(text.trimEnd().split('\n').at(-1)).toBe(last);
});

test('verify checks the issuer and the dates', () => {
  expect(say('openssl verify -CAfile ca.crt kim.crt')).toBe('kim.crt: OK\n');
  expect(say('openssl verify kim.crt; echo $?')).toBe(
    'O = dev, CN = kim\nerror 20 at 0 depth lookup: unable to get local issuer certificate\n' +
      'error kim.crt: verification failed\n2\n',
  );
  expect(say('openssl verify -attime 1999999999 -CAfile ca.crt kim.crt')).toBe(
    'CN = ca\nerror 10 at 1 depth lookup: certificate has expired\n' +
      'O = dev, CN = kim\nerror 10 at 0 depth lookup: certificate has expired\n' +
      'error kim.crt: verification failed\n',
  );
});

test("the kubeadm guide's pipeline prints the CA hash that kubeadm join expects", () => {
  const pipeline = `openssl x509 -pubkey -in ca.crt | openssl rsa -pubin -outform der 2>/dev/null |
    openssl dgst -sha256 -hex | sed 's/^.* //'`;
  const [authority] = decodeCertificates(say('cat ca.crt'));
  expect(`sha256:${say(pipeline)}`).toBe(`${hashPublicKey(authority!)}\n`);
});

test.each([
  [`${SIGN} -CAkey kim.key`, 'CA certificate and CA private key do not match'],
  ['openssl req -new -key kim.csr -subj /CN=a', 'Could not read private key from kim.csr'],
  ['openssl req -new -key kim.key -subj CN=a', "This name is not in that format: 'CN=a'"],
  ['openssl req -new -key kim.key', 'prompts are not part of this lab'],
  ['openssl req -in kim.key', 'Unable to load X509 request'],
  ['openssl genrsa -out no/key', `Can't open "no/key" for writing, No such file or directory`],
  ['openssl x509 -in kim.crt -checkend x', `x509: Can't parse "x" as a number`],
  ['openssl s_client -connect 127.0.0.1:1', 'connect:errno=111'],
  ['openssl ca', 'this lab supports only'],
])('`%s` fails with an error message', (line, error) => {
  expect(say(`${line}; echo $?`)).toMatch(/\n1\n$/);
  expect(say(line)).toContain(error);
});

test('a subject keeps the order of -subj, in the request and in the certificate', () => {
  say('openssl req -new -key kim.key -subj /O=a/CN=sam/O=b -out sam.csr');
  const subject = 'subject=O = a, CN = sam, O = b\n';
  expect(say('openssl req -in sam.csr -noout -subject')).toBe(subject);
  say('openssl x509 -req -in sam.csr -CA ca.crt -CAkey ca.key -out sam.crt');
  expect(say('openssl x509 -in sam.crt -noout -subject')).toBe(subject);
});
