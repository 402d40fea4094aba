// Encryption at rest, following kubernetes.io/docs/tasks/administer-cluster/encrypt-data/.
import { describe, expect, it } from 'vitest';
import { parseConfiguration } from '../../../labs/cluster/apiserver/encryption/configuration.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';

const key = (name: string, letter: string, bytes = 32): object => ({
  name,
  secret: btoa(letter.repeat(bytes)),
});
const configOf = (...providers: object[]): string =>
  JSON.stringify({
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'EncryptionConfiguration',
    resources: [{ resources: ['secrets'], providers }],
  });

it.each([
  ['', 'is empty'],
  [configOf(), 'resources[0].providers: Required value'],
  [configOf({ aescbc: { keys: [key('a', 'a', 8)] } }), 'got 8, expected one of [16 24 32]'],
  [configOf({ secretbox: { keys: [key('a', 'a', 16)] } }), 'got 16, expected one of [32]'],
  [configOf({ aesgcm: { keys: [{ name: 'a', secret: '<KEY>' }] } }), 'must be base64 encoded'],
  [configOf({ aesgcm: { keys: [key('a', 'a')] }, identity: {} }), 'more than one provider'],
  [configOf({ aes: {} }), 'unknown field "resources[0].providers[0].aes"'],
  [configOf({ kms: {} }), 'this lab does not model the kms provider'],
])('the configuration %s is refused', (text, error) => {
  expect(parseConfiguration('enc.yaml', text)).toContain(error);
});

describe('a cluster with encryption at rest', () => {
  const lab = new LabDriver();
  const run = (line: string): string => lab.run(`$ ${line}`).join('\n');
  const stored = (): string => run('etcdctl get /registry/secrets/default/s --print-value-only');
  const rewrite = (): string => run('kubectl get secrets -A -o json | kubectl replace -f -');
  const FILE = '/etc/kubernetes/pki/enc.json';
  const write = (...providers: object[]): string =>
    run(`echo '${configOf(...providers)}' >${FILE}`);
  const restartWith = (...providers: object[]): void => {
    write(...providers);
    run('pkill -KILL kube-apiserver; sleep 25');
  };

  it('encrypts on write, and rotates keys', () => {
    lab.run('! open playground/stacked-1-2');
    lab.run('! on cp-1');
    run('kubectl create secret generic s --from-literal=a=hunter2');
    write({ aescbc: { keys: [key('one', 'a')] } }, { identity: {} });
    const flag = String.raw`\n    - --encryption-provider-config`;
    run(
      `sed -i 's#- kube-apiserver$#&${flag}=${FILE}${flag}-automatic-reload#' ` +
        '/etc/kubernetes/manifests/kube-apiserver.yaml; sleep 45',
    );
    expect(stored()).toContain('aHVudGVyMg==');
    rewrite();
    expect(stored()).toMatch(/^k8s:enc:aescbc:v1:one:[\w+/=]+$/);
    write({ aesgcm: { keys: [key('two', 'b')] } }, { aescbc: { keys: [key('one', 'a')] } });
    run('sleep 61');
    rewrite();
    expect(stored()).toContain('k8s:enc:aesgcm:v1:two:');
    expect(run('kubectl get secret s -o yaml')).toContain('aHVudGVyMg==');
  });

  it('is live but not ready until a Secret that it can’t decrypt is deleted', () => {
    restartWith({ aesgcm: { keys: [key('two', 'c')] } });
    expect(run('kubectl get secret s')).toContain('cipher: message authentication failed');
    expect(run('kubectl get secrets')).toContain('transform key "/registry/secrets/default/s"');
    expect(run('kubectl get --raw /readyz')).toContain('[-]informer-sync failed');
    expect(run('kubectl get --raw /livez; echo')).toMatch(/^ok/);
    run('etcdctl del /registry/secrets/default/s; sleep 3');
    expect(run('kubectl get --raw /readyz; echo')).toMatch(/^ok/);
  });
});
