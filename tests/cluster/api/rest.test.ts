import { describe, expect, it } from 'vitest';
import { leaseKind, type Certificate } from '../../../labs/cluster/api/index.ts';
import { respond, type HttpStream } from '../../../labs/cluster/net/http/http.ts';
import { restConfigOf } from '../../../labs/cluster/client/rest/kubeconfig.ts';
import {
  failureText,
  isFailure,
  ResourceClient,
} from '../../../labs/cluster/client/rest/resource.ts';
import { RestClient, RestError } from '../../../labs/cluster/client/rest/rest.ts';
import { serveHttps } from '../../../labs/cluster/net/tls/server.ts';
import { Kernel, Listener, SECOND, sleep, type Task } from '../../../labs/cluster/kernel/index.ts';
import { Machine } from '../../../labs/cluster/machine/index.ts';
import { authority, pemFiles, sign } from './certificates.ts';

const server = sign({ commonName: 'kube-apiserver', organizations: [] }, ['cp', '10.0.0.21']);
const admin = sign({ commonName: 'kubernetes-admin', organizations: ['system:masters'] });

const kubeconfig = `
apiVersion: v1
kind: Config
clusters:
- name: kubernetes
  cluster: {server: 'https://cp:6443', certificate-authority: pki/ca.crt}
users:
- name: admin
  user: {client-certificate: pki/admin.crt, client-key: pki/admin.key}
contexts:
- name: admin@kubernetes
  context: {cluster: kubernetes, user: admin}
current-context: admin@kubernetes
`;

function machines(certificate: Certificate | undefined) {
  const kernel = new Kernel('rest');
  const hosts = { '/etc/hosts': '10.0.0.21 cp\n' };
  const programs = new Map();
  const make = (name: string, address: string, files: Record<string, string>): Machine => {
    const machine = new Machine(kernel, { name, addresses: [address], programs, files });
    machine.boot();
    return machine;
  };
  const client = make('workstation', '10.0.0.5', {
    ...hosts,
    ...pemFiles('/etc/kubernetes/pki/admin', admin),
    ...pemFiles('/etc/kubernetes/pki/ca', authority),
    '/etc/kubernetes/config': kubeconfig,
  });
  const cp = make('cp', '10.0.0.21', hosts);
  const serving = cp.spawn({
    argv: ['server'],
    streams: [],
    program: function* (process): Task<number> {
      const listener = Listener.open(process, 6_443);
      if (listener === 'EADDRINUSE' || certificate === undefined) return 1;
      serveHttps(process, listener, certificate, function* (stream: HttpStream): Task<void> {
        const { peer } = stream.link;
        const spec = { holderIdentity: peer?.subject.commonName };
        const body = JSON.stringify({ kind: 'Lease', metadata: { name: 'x' }, spec });
        respond(stream, 200, {}, body);
      });
      yield* sleep(1_000 * SECOND);
      return 0;
    },
  });
  return { kernel, client, cp, serving };
}

/** Fetches a Lease. Returns the elapsed seconds, followed by the Lease's holder or the error. */
function ask(lab: ReturnType<typeof machines>): string {
  const { kernel, client } = lab;
  let outcome = '';
  client.spawn({
    argv: ['client'],
    streams: [],
    program: function* (process): Task<number> {
      const config = restConfigOf(client, '/etc/kubernetes/config', 'test');
      if (typeof config === 'string') throw new Error(config);
      const startUs = process.nowUs;
      const leases = new ResourceClient(new RestClient(process, config), leaseKind, 'kube-system');
      const result = yield* leases.get('x');
      const answer = isFailure(result) ? failureText(result) : result.spec?.holderIdentity;
      outcome = `${Math.round((process.nowUs - startUs) / SECOND)} s: ${answer}`;
      return 0;
    },
  });
  kernel.run(kernel.nowUs + 100 * SECOND);
  expect(kernel.panics).toEqual([]);
  return outcome;
}

const prefix =
  'Get "https://cp:6443/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/x": ';

describe('a REST client over TLS', () => {
  it('authenticates with its client certificate', () => {
    expect(ask(machines(server))).toBe('0 s: kubernetes-admin');
  });

  it('reports connection refused when nothing is listening', () => {
    expect(ask(machines(undefined))).toBe(
      `0 s: ${prefix}dial tcp 10.0.0.21:6443: connect: connection refused`,
    );
  });

  it('times out the TLS handshake with a frozen server after 10 s', () => {
    const lab = machines(server);
    lab.kernel.run(SECOND);
    lab.serving.signal('SIGSTOP');
    expect(ask(lab)).toBe(`10 s: ${prefix}net/http: TLS handshake timeout`);
  });

  it('closes the connection when the request times out during the handshake', () => {
    const lab = machines(server);
    lab.kernel.run(SECOND);
    lab.serving.signal('SIGSTOP');
    let outcome = '';
    const config = restConfigOf(lab.client, '/etc/kubernetes/config', 'test');
    if (typeof config === 'string') throw new Error(config);
    lab.client.spawn({
      argv: ['client'],
      streams: [],
      program: function* (process): Task<number> {
        const client = new RestClient(process, config);
        const answer = yield* client.request('GET', '/version', { timeoutUs: 3 * SECOND });
        outcome = answer instanceof RestError ? answer.message : String(answer.status);
        yield* sleep(60 * SECOND);
        return 0;
      },
    });
    lab.kernel.run(lab.kernel.nowUs + 2 * SECOND);
    expect(lab.client.netns.connections.size).toBe(1);
    lab.kernel.run(lab.kernel.nowUs + 3 * SECOND);
    expect(outcome).toContain(
      'net/http: request canceled while waiting for connection ' +
        '(Client.Timeout exceeded while awaiting headers)',
    );
    expect(lab.client.netns.connections.size).toBe(0);
  });

  it('times out dialing a powered-off host after 30 s', () => {
    const lab = machines(server);
    lab.cp.powerOff();
    expect(ask(lab)).toBe(`30 s: ${prefix}dial tcp 10.0.0.21:6443: i/o timeout`);
  });

  it('keeps dialing for other requests when the first one is cancelled', () => {
    const lab = machines(server);
    lab.cp.powerOff();
    let outcome = '';
    lab.client.spawn({
      argv: ['client'],
      streams: [],
      program: function* (process): Task<number> {
        const config = restConfigOf(lab.client, '/etc/kubernetes/config', 'test');
        if (typeof config === 'string') throw new Error(config);
        const client = new RestClient(process, config);
        const ask = function* (): Task<void> {
          const answer = yield* client.request('GET', '/version');
          outcome += answer instanceof RestError ? answer.message : answer.status;
        };
        const first = process.go(ask());
        process.go(ask());
        yield* sleep(SECOND);
        first.cancel();
        yield* sleep(100 * SECOND);
        return 0;
      },
    });
    lab.kernel.run(lab.kernel.nowUs + 60 * SECOND);
    expect(outcome).toBe('Get "https://cp:6443/version": dial tcp 10.0.0.21:6443: i/o timeout');
  });

  it('rejects an unknown CA, a wrong hostname and an expired certificate', () => {
    const verdict = (certificate: Certificate): string => {
      const outcome = ask(machines(certificate));
      return outcome.slice(outcome.indexOf('x509: '));
    };
    expect(verdict({ ...server, authorityKeyId: 'other' })).toBe(
      'x509: certificate signed by unknown authority',
    );
    expect(verdict({ ...server, sans: ['lb', 'cp-1', '10.0.0.10'] })).toBe(
      'x509: certificate is valid for lb, cp-1, not cp',
    );
    expect(verdict({ ...server, notAfter: authority.notBefore })).toBe(
      'x509: certificate has expired or is not yet valid: current time 2026-11-02T08:00:00Z is ' +
        'after 2026-11-02T07:59:00Z',
    );
  });
});
