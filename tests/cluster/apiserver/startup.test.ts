import { describe, expect, it } from 'vitest';
import {
  encodeCertificate,
  encodePublicKey,
  type Certificate,
} from '../../../labs/cluster/api/index.ts';
import { loadReloading } from '../../../labs/cluster/apiserver/startup/reload.ts';
import { RestClient, type RestConfig } from '../../../labs/cluster/client/rest/rest.ts';
import { EPOCH_SECONDS, SECOND } from '../../../labs/cluster/kernel/index.ts';
import { decodeJwt, signJwt } from '../../../labs/cluster/net/tls/jwt.ts';
import { authority, pemFiles, sign } from '../api/certificates.ts';
import { ApiLab, users } from './harness.ts';

const otherCa: Certificate = { ...authority, keyId: '0f', authorityKeyId: '0f' };
const files = {
  ...pemFiles('/pki/other', otherCa),
  '/pki/sa.pub': encodePublicKey({ keyId: 'sa' }),
  '/pki/empty': '',
  '/pki/junk': 'junk',
};

function labWith(...flags: string[]): ApiLab {
  const lab = new ApiLab('startup');
  for (const [path, text] of Object.entries(files)) lab.node.machine.install(path, text);
  lab.extraFlags = flags;
  return lab;
}

/** Starts an API server without etcd, and returns its log once it has exited. */
function failedLog(...flags: string[]): string {
  const lab = labWith(...flags);
  lab.startApiserver();
  lab.run(25);
  expect(lab.node.apiserver!.exit?.code).toBe(1);
  return lab.node.log.text.replaceAll('\\"', '"');
}

/** Returns the status of `GET /version` with the given credentials, or the client's error. */
function statusOf(lab: ApiLab, credentials: Partial<RestConfig>): number | string {
  const config = { ...lab.config('nobody', lab.node), ...credentials };
  const { result } = lab.as('nobody', (_, process) =>
    new RestClient(process, config).request('GET', '/version'),
  );
  return 'cause' in result ? result.message : result.status;
}

const MISSING = 'open /nope: no such file or directory';

it.each([
  ['--tls-cert-file=/nope', `err="${MISSING}`],
  ['--tls-private-key-file=/nope', `err="${MISSING}`],
  ['--tls-private-key-file=/pki/other.key', 'err="tls: private key does not match public key'],
  ['--tls-cert-file=/pki/junk', 'tls: failed to find any PEM data in certificate input'],
  ['--tls-cert-file=/pki/empty', 'missing content for serving cert'],
  ['--client-ca-file=/nope', `err="${MISSING}`],
  ['--client-ca-file=/pki/empty', 'missing content for CA bundle "client-ca-bundle::/pki/empty"'],
  ['--client-ca-file=/pki/junk', 'data does not contain any valid RSA or ECDSA certificates'],
  ['--requestheader-client-ca-file=/nope', `err="${MISSING}`],
  ['--proxy-client-key-file=/nope', `err="${MISSING}`],
  ['--token-auth-file=/nope', `err="${MISSING}`],
  ['--service-account-key-file=/nope', `failed to parse key file "/nope": ${MISSING}`],
  ['--service-account-key-file=/pki/junk', 'does not contain any valid RSA or ECDSA public keys'],
  ['--service-account-signing-key-file=/nope', `service-account-issuer-key-file: ${MISSING}`],
  ['--service-account-signing-key-file=/pki/sa.pub', 'a valid RSA or ECDSA private key'],
  ['--kubelet-certificate-authority=/nope', `problem initializing API group "": ${MISSING}`],
  ['--etcd-cafile=/nope', `error creating storage factory: ${MISSING}`],
  ['--audit-policy-file=/nope', `loading audit policy file: failed to read file path "/nope"`],
  ['--encryption-provider-config=/nope', 'error opening encryption provider configuration file'],
  ['--secure-port=0', '--secure-port 0 must be between 1 and 65535'],
  ['--secure-port=65536', '--secure-port 65536 must be between 1 and 65535'],
  ['--bind-address=10.0.0.99', 'listen tcp 10.0.0.99:6443: bind: cannot assign requested address'],
  ['--advertise-address=cp-1', 'flag: failed to parse IP: "cp-1"'],
  ['--service-cluster-ip-range=10.96.0.0', 'service-cluster-ip-range[0] is not a valid cidr'],
  ['--authorization-mode=rbac', 'authorization-mode "rbac" is not a valid mode'],
  ['--authorization-mode=RBAC', '["Node" "RBAC" "RBAC"] has mode specified more than once'],
  ['--authorization-mode=Webhook', "Webhook's authorization config file not passed"],
  ['--authorization-policy-file=/pki/junk', '--authorization-policy-file without mode ABAC'],
])('the API server exits and logs why when started with %s', (flag, message) => {
  expect(failedLog(flag)).toContain(message);
});

it('logs the etcd address that refuses connections, then exits', () => {
  const log = failedLog('--secure-port=65535');
  expect(log).toContain('createTransport failed to connect to {Addr: "127.0.0.1:2379"');
  expect(log).toContain('dial tcp 127.0.0.1:2379: connect: connection refused');
  expect(log).toContain('error creating storage factory: context deadline exceeded');
});

it('reports a port in use without waiting for etcd', () => {
  const lab = labWith('--secure-port=2380');
  lab.startEtcd();
  lab.run(2);
  lab.startApiserver();
  lab.run(0.1);
  expect(lab.node.log.text).toContain('listen tcp 0.0.0.0:2380: bind: address already in use');
});

it('warns that ABAC mode and omitting --allow-privileged aren’t modelled', () => {
  const log = failedLog('--authorization-mode=ABAC', '--authorization-policy-file=/pki/junk');
  expect(log).toContain('This lab does not model --authorization-mode=ABAC');
  expect(log).toContain('This lab does not model omitting --allow-privileged');
});

it('accepts every issuer and every key in a file, and honours --api-audiences', () => {
  const lab = labWith('--service-account-issuer=https://old', '--api-audiences=api');
  lab.node.machine.install(
    '/pki/two.pub',
    ['a', 'b'].map((keyId) => encodePublicKey({ keyId })).join(''),
  );
  lab.extraFlags = [...lab.extraFlags, '--service-account-key-file=/pki/two.pub'];
  lab.start();
  const path = '/api/v1/namespaces/default/serviceaccounts/default/token';
  const { body } = lab.request('POST', path, { body: { spec: {} } });
  const claims = decodeJwt(
    (JSON.parse(body) as { status: { token: string } }).status.token,
  ) as object;
  expect(claims).toMatchObject({
    aud: ['api'],
    iss: expect.stringContaining('kubernetes.default'),
  });
  const statusWith = (changes: object): number | string =>
    statusOf(lab, { token: signJwt({ ...claims, ...changes }, 'b') });
  expect(statusWith({ iss: 'https://old' })).toBe(200);
  expect(statusWith({ iss: 'https://other' })).toBe(401);
  expect(statusWith({ aud: ['https://old'] })).toBe(401);
});

describe('authentication', () => {
  const lab = labWith('--requestheader-client-ca-file=/pki/other.crt', '--anonymous-auth=false');
  lab.start();
  const alice = sign(users.alice);
  const path = '/api/v1/namespaces/default/serviceaccounts/default/token';
  const { body } = lab.request('POST', path, { body: { spec: {} } });
  const { token } = (JSON.parse(body) as { status: { token: string } }).status;
  const [, claims, signature] = token.split('.');
  const otherHead = Buffer.from('{"alg":"RS256","kid":"other"}').toString('base64url');

  it.each<[string, Partial<RestConfig>, RegExp]>([
    [
      'a certificate from another CA',
      { certificate: { ...alice, serial: '10', authorityKeyId: 'abcd' } },
      /"\[x509: .* unknown authority, verifying certificate SN=16, SKID=, AKID=AB:CD failed: x509/,
    ],
    [
      'an expired certificate',
      { certificate: { ...alice, notAfter: EPOCH_SECONDS - 1 } },
      /failed: x509: certificate has expired or is not yet valid: current time .* is after/,
    ],
    [
      'a server certificate',
      { certificate: { ...alice, usages: ['server auth'] } },
      /failed: x509: certificate specifies an incompatible key usage/,
    ],
    ['a token that is not a JWT', { token: 'junk' }, /err="invalid bearer token"/],
    [
      'a token signed with another key',
      { token: `${otherHead}.${claims}.${signature}` },
      /"\[invalid bearer token, invalid signature, no keys found\]"/,
    ],
    ['a damaged token', { token: `${token}A` }, /error in cryptographic primitive\]"/],
    ['no credentials under --anonymous-auth=false', {}, /^$/],
  ])('rejects %s', (_, credentials, logged) => {
    lab.node.log.text = '';
    expect(statusOf(lab, credentials)).toBe(401);
    expect(lab.node.log.text).toMatch(logged);
  });

  it('falls back to the token when the certificate is invalid', () => {
    expect(statusOf(lab, { certificate: { ...alice, notAfter: 0 }, token })).toBe(200);
  });

  it('picks up a new client CA and serving certificate without a restart', () => {
    const { machine } = lab.node;
    const certificate = { ...alice, authorityKeyId: otherCa.keyId };
    expect(statusOf(lab, { certificate })).toBe(401);
    machine.install('/pki/ca.crt', [authority, otherCa].map(encodeCertificate).join(''));
    lab.run(1);
    expect(statusOf(lab, { certificate })).toBe(200);
    const serving = sign({ commonName: 'kube-apiserver', organizations: [] }, ['elsewhere']);
    machine.install('/pki/apiserver.crt', encodeCertificate(serving));
    lab.run(1);
    expect(statusOf(lab, { certificate })).toContain('valid for elsewhere, not cp-1');
  });
});

it('keeps the last good file after a bad change, and reports it once', () => {
  const clock = { nowUs: 0 };
  const errors: string[] = [];
  let content: number[] | string = [1];
  const current = loadReloading(
    clock,
    () => content,
    (error) => errors.push(error),
  ) as () => number[];
  content = 'broken';
  for (clock.nowUs = SECOND; clock.nowUs < 3 * SECOND; clock.nowUs += SECOND) {
    expect(current()).toEqual([1]);
  }
  expect(errors).toEqual(['broken']);
});
