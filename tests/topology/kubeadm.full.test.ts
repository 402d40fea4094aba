import { beforeAll, expect, it } from 'vitest';
import type { Session } from '../../labs/host/session.ts';
import { run } from '../host/records/terminal.ts';
import { open } from './playground-lab.ts';

const PKI = '/etc/kubernetes/pki';
const MANIFESTS = '/etc/kubernetes/manifests';
const RESTARTS =
  'kubectl get pods -n kube-system -l "component in (kube-scheduler,kube-controller-manager)" ' +
  '-o jsonpath="{.items[*].status.containerStatuses[0].restartCount}"; echo';

let session: Session;
beforeAll(async () => {
  session = await open('stacked-1-2');
});

it('boots without restarting the scheduler or controller manager', () => {
  expect(run(session, RESTARTS)).toBe('0 0');
});

it.each([
  [
    'apiserver',
    'CN = kubernetes',
    'DNS:cp-1, DNS:kubernetes, DNS:kubernetes.default, DNS:kubernetes.default.svc, ' +
      'DNS:kubernetes.default.svc.cluster.local, DNS:lb, ' +
      'IP Address:10.96.0.1, IP Address:10.0.0.21',
  ],
  [
    'etcd/server',
    'CN = etcd-ca',
    'DNS:cp-1, DNS:localhost, IP Address:10.0.0.21, IP Address:127.0.0.1, ' +
      'IP Address:0:0:0:0:0:0:0:1',
  ],
  ['front-proxy-ca', 'CN = front-proxy-ca', 'DNS:front-proxy-ca'],
  ['front-proxy-client', 'CN = front-proxy-ca', 'TLS Web Client Authentication'],
])('issues %s.crt as kubeadm does', (name, issuer, lastLine) => {
  const options = '-noout -issuer -ext subjectAltName,extendedKeyUsage';
  const command = `ssh cp-1 openssl x509 -in ${PKI}/${name}.crt ${options} >out; cat out`;
  const text = run(session, command).replace(/\s/g, '');
  expect(text).toContain(`issuer=${issuer}`.replace(/\s/g, ''));
  expect(text.endsWith(lastLine.replace(/\s/g, ''))).toBe(true);
});

it.each([
  [6443, '*', true],
  [10250, '*', true],
  [2379, '127.0.0.1 10.0.0.21', true],
  [2380, '10.0.0.21', true],
  [2381, '127.0.0.1', false],
  [10248, '127.0.0.1', false],
  [10249, '127.0.0.1', false],
  [10256, '*', true],
  [10257, '127.0.0.1', false],
  [10259, '127.0.0.1', false],
])('binds port %i to %s', (port, addresses, isReachable) => {
  const sockets = run(session, `ssh cp-1 ss -Hltn sport = :${port} | cat`);
  const bound = [...sockets.matchAll(new RegExp(`(\\S+):${port}`, 'g'))].map((match) => match[1]);
  expect(bound.join(' ')).toBe(addresses);
  expect(run(session, `nc -z cp-1 ${port} 2>/dev/null; echo $?`)).toBe(isReachable ? '0' : '1');
});

it('the kubelet logs why it rejects a client certificate', () => {
  const pair = `--cert ${PKI}/front-proxy-client.crt --key ${PKI}/front-proxy-client.key`;
  run(session, `ssh cp-1 curl -sk ${pair} https://worker-1:10250/pods`);
  const grep = 'grep -c "due to an error.*verifying certificate.*unknown authority"';
  expect(run(session, `ssh worker-1 journalctl -u kubelet | ${grep}`)).toBe('1');
});

it('a long API server outage restarts the scheduler and controller manager once', () => {
  run(session, `ssh cp-1 mv ${MANIFESTS}/kube-apiserver.yaml .; sleep 200`);
  run(session, `ssh cp-1 mv kube-apiserver.yaml ${MANIFESTS}; sleep 20`);
  run(session, 'kubectl create deployment shop --image=nginx');
  // An informer backs off for up to a minute before it reconnects, and again before it relists.
  const wait = 'kubectl wait deployment/shop --for=condition=Available --timeout=110s';
  expect(run(session, wait)).toContain('condition met');
  expect(run(session, RESTARTS)).toBe('1 1');
});
