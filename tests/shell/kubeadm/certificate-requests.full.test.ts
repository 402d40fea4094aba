// CertificateSigningRequests, bootstrap tokens and the kubelet's client certificate.
import { createHmac } from 'node:crypto';
import { beforeAll, describe, expect, it } from 'vitest';
import { decodeBase64, decodeCertificates } from '../../../labs/cluster/api/index.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';

const lab = new LabDriver();
const run = (line: string): string => lab.run(`$ ${line}`).join('\n');
const get = (what: string, path: string): string =>
  lab.run(`$ kubectl get ${what} -o jsonpath='{${path}}'; echo`)[0]!;
const CLIENT = 'kubernetes.io/kube-apiserver-client';
const TOKEN = 'abcdef.0123456789abcdef';
const PEM = '/var/lib/kubelet/pki/kubelet-client-current.pem';

function request(name: string, subject: string, spec: object = {}, flags = ''): string {
  const csr = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name },
    spec: { request: 'PEM', signerName: CLIENT, usages: ['client auth'], ...spec },
  };
  run(`pem=$(openssl req -new -key k.pem -subj ${subject} | base64 -w0)`);
  return run(`echo '${JSON.stringify(csr)}' | sed "s#PEM#$pem#" | kubectl create ${flags} -f -`);
}

function createToken(token: string, extra = ''): void {
  const [id, secret] = token.split('.');
  const fields = [
    ...[`token-id=${id}`, `token-secret=${secret}`, extra].filter(Boolean),
    ...['usage-bootstrap-authentication=true', 'usage-bootstrap-signing=true'],
    'auth-extra-groups=system:bootstrappers:kubeadm:default-node-token',
  ];
  run(
    `kubectl -n kube-system create secret generic bootstrap-token-${id} ` +
      `--type bootstrap.kubernetes.io/token --from-literal ${fields.join(' --from-literal ')}`,
  );
}

const whoAmI = (token: string): string =>
  run(`ssh cp-1 kubectl --kubeconfig /dev/null -s https://cp-1:6443 \
    --insecure-skip-tls-verify --token ${token} auth whoami`);

beforeAll(() => {
  lab.run('! open playground/stacked-1-2');
  run('openssl genrsa -out k.pem 2048');
});

describe('a CertificateSigningRequest', () => {
  it('records the real requester, and is signed only once approved', () => {
    request('kim', '/CN=kim/O=dev', { username: 'forged', expirationSeconds: 86_400 });
    expect(run('sleep 1; kubectl get csr kim')).toMatch(/kubernetes-admin +24h +Pending/);
    expect(run('kubectl certificate approve kim; sleep 1')).toContain('/kim approved');
    const [issued] = decodeCertificates(decodeBase64(get('csr kim', '.status.certificate'))!);
    expect(issued).toMatchObject({ subject: { commonName: 'kim' }, usages: ['client auth'] });
    expect(issued!.notAfter - issued!.notBefore).toBe(86_400);
    expect(run('kubectl describe csr kim')).toMatch(/Approved,Issued[^]*Organization: +dev/);
    expect(run('kubectl certificate deny kim')).toContain('mutually exclusive');
  });

  it.each([
    ['/CN=a/O=system:masters', {}, 'signer with system:masters group is not allowed'],
    ['/CN=a', { request: 'eA==' }, 'PEM block type must be CERTIFICATE REQUEST'],
    ['/CN=a', { expirationSeconds: 599 }, 'less than 600 seconds'],
    ['/CN=a', { usages: ['login'] }, 'spec.usages[0]: Unsupported value'],
    ['/CN=a', { signerName: 'mine' }, 'must be a fully qualified domain and path'],
  ])('is rejected for the subject %s with the spec %o', (subject, spec, error) => {
    expect(request('bad', subject, spec)).toContain(error);
  });

  it('fails if it breaks the signer’s rules, and is never signed once denied', () => {
    request('serving', '/CN=a', { signerName: 'kubernetes.io/kubelet-serving' });
    request('denied', '/CN=a');
    run('kubectl certificate approve serving; kubectl certificate deny denied; sleep 1');
    expect(run('kubectl get csr serving denied')).toMatch(/Approved,Failed\n.*Denied$/);
  });

  it('can be approved only with permission for its signer', () => {
    request('other', '/CN=a');
    run(
      'kubectl create clusterrole approver --verb get,update ' +
        '--resource certificatesigningrequests,certificatesigningrequests/approval; ' +
        'kubectl create clusterrolebinding approver --clusterrole approver --user kim',
    );
    expect(run('kubectl --as kim certificate approve other')).toContain('not permitted to approve');
  });

  it('is auto-approved if a node requests its own name, but not another node’s', () => {
    const spec = { signerName: `${CLIENT}-kubelet`, usages: ['digital signature', 'client auth'] };
    const as = '--as system:node:worker-1 --as-group system:nodes';
    request('own', '/CN=system:node:worker-1/O=system:nodes', spec, as);
    request('foreign', '/CN=system:node:worker-2/O=system:nodes', spec, as);
    expect(run('sleep 1; kubectl get csr own foreign')).toMatch(/Approved,Issued\n.*Pending/);
  });
});

describe('a bootstrap token', () => {
  it('authenticates, and signs cluster-info', () => {
    createToken(TOKEN);
    expect(whoAmI(TOKEN)).toMatch(/system:bootstrap:abcdef[^]*kubeadm:default-node-token/);
    expect(whoAmI('abcdef.ffffffffffffffff')).toContain('Unauthorized');
    const data = JSON.parse(get('-n kube-public cm cluster-info', '.data'));
    const [header, , signature] = data['jws-kubeconfig-abcdef'].split('.');
    const signed = `${header}.${Buffer.from(data.kubeconfig).toString('base64url')}`;
    expect(signature).toBe(createHmac('sha256', TOKEN.slice(7)).update(signed).digest('base64url'));
  });

  it('is deleted on expiry, along with its signature and the objects it owns', () => {
    const soon = lab.run('$ date -u -d @$(( $(date +%s) + 10 )) +%FT%TZ')[0];
    createToken('brief1.0123456789abcdef', `expiration=${soon}`);
    const name = 'bootstrap-token-brief1';
    const uid = get(`-n kube-system secret ${name}`, '.metadata.uid');
    const metadata = { ownerReferences: [{ apiVersion: 'v1', kind: 'Secret', name, uid }] };
    run('kubectl -n kube-system create secret generic owned');
    run(`kubectl -n kube-system patch secret owned -p '${JSON.stringify({ metadata })}'`);
    const look = 'kubectl get secrets -A; kubectl -n kube-public get cm cluster-info -o yaml';
    expect(run(look)).toMatch(/brief1[^]*owned[^]*jws-kubeconfig-brief1/);
    expect(run(`sleep 12; ${look}`)).not.toMatch(/brief1|owned/);
  });
});

describe('the kubelet', () => {
  const restart = (): string =>
    run('ssh worker-1 "systemctl restart kubelet; sleep 3; journalctl -u kubelet --since -4s"');
  const serial = (node: string): string =>
    run(`ssh ${node} openssl x509 -noout -serial -in ${PEM}`);

  it('exits without credentials, and bootstraps with a token', () => {
    run(`ssh worker-1 'cd /etc/kubernetes; mv kubelet.conf old.conf; rm ${PEM}'`);
    expect(restart()).toContain(
      'unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf',
    );
    const edit = `/client-key/d; s/client-certificate.*/token: ${TOKEN}/`;
    run(`ssh worker-1 "cd /etc/kubernetes; sed '${edit}' old.conf > bootstrap-kubelet.conf"`);
    expect(restart()).toContain('Node was previously registered');
    expect(run('kubectl get csr')).toMatch(/system:bootstrap:abcdef +<none> +Approved,Issued/);
    expect(
      run('ssh worker-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami'),
    ).toContain('system:node:worker-1');
  });

  it('renews a short-lived certificate through a CSR, and old requests are cleaned up', () => {
    run(
      String.raw`ssh cp-1 "sed -i 's#- kube-controller-manager\$#&\n    - ` +
        `--cluster-signing-duration=60s#' /etc/kubernetes/manifests/kube-controller-manager.yaml"`,
    );
    run(`sleep 45; ssh worker-1 rm ${PEM}`);
    restart();
    const first = serial('worker-1');
    run('kubectl delete csr own foreign; sleep 40');
    expect(serial('worker-1')).not.toBe(first);
    expect(run('kubectl get csr')).toMatch(/system:node:worker-1 +<none> +Approved,Issued/);
    expect(run('sleep 80; kubectl get node worker-1')).toMatch(/worker-1 +Ready/);
    lab.run('! jump-calendar 2');
    expect(run('sleep 30; kubectl get csr')).not.toMatch(/kim|other/);
  });
});
