// Tests what jumping the calendar forward does to a cluster. The tests share one cluster and run in
// order, taking it through a year.
import { beforeAll, describe, expect, it } from 'vitest';
import { EPOCH_SECONDS } from '../../../labs/cluster/kernel/index.ts';
import { decodeJwt } from '../../../labs/cluster/net/tls/jwt.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { observeCluster } from '../../../labs/observers/state/index.ts';
import { findFileActions } from '../../../labs/host/repair/files.ts';
import type { Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { stackedTopology, withKubeadm } from '../../../labs/topology/spec.ts';
import { hostChanges } from '../../../labs/observers/history/events/host-changes.ts';
import { observeScenes } from '../../../labs/observers/history/whole-scene.ts';
import { say } from '../../site/lab/narration/say.ts';
import { componentsOf } from '../../../labs/observers/account/components.ts';
import { run, wait } from '../../host/records/terminal.ts';

const KUBELET_PEM = '/var/lib/kubelet/pki/kubelet-client-current.pem';
const TOKENS = '/var/lib/kubelet/pods/*/volumes/*projected/*/token';
const EXPIRED = 'x509: certificate has expired or is not yet valid: current time 2027-11-03';

let session: Session;
const sh = (line: string): string => run(session, line);
const jump = (days: number): void =>
  session.input({ type: 'fault', fault: { kind: 'jump-calendar', days } });
const holders = (): string =>
  sh('kubectl get leases -n kube-system -o jsonpath={..holderIdentity}; echo');
const kubeletExpiry = (host: string): string =>
  sh(`ssh ${host} openssl x509 -noout -enddate -in ${KUBELET_PEM}`);
const logOf = (name: string): string =>
  sh(`ssh cp-1 'crictl logs --tail=20 $(crictl ps -q --name ${name})'`);

beforeAll(async () => {
  const topology = withKubeadm(stackedTopology(1, 2));
  session = await openSession({ lesson: { ...findLesson('wish')!, topology } });
  sh('kubectl create deployment shop --image=nginx; kubectl expose deployment shop --port=80');
  sh(`kubectl create cronjob nightly --image=busybox --schedule='0 3 * * *' -- date`);
  sh('kubectl create job once --image=busybox -- date');
  sh(`kubectl patch job once -p '{"spec":{"ttlSecondsAfterFinished":7200}}'`);
  sh('kubectl run client --image=busybox -- sleep 99999; sleep 15; touch old');
});

describe('after 30 days', () => {
  let before: string;

  beforeAll(() => {
    before = holders();
    sh('ssh cp-1 kubeadm token create abcdef.0123456789abcdef');
    expect(sh('kubectl get secrets -n kube-system')).toContain('abcdef');
    sh('kubectl create token default > token');
    jump(30);
    wait(session, 60);
  });

  it('earlier timestamps keep their dates, and ages follow the new clock', () => {
    expect(sh('touch new; ls -l old new')).toMatch(/Dec {2}2 .* new\n.*Nov {2}2 .* old/);
    expect(sh('kubectl get pods client')).toMatch(/Running +0 +30d/);
    expect(sh('kubectl describe pod client')).toMatch(/Started: +Mon, 02 Nov 2026/);
    expect(sh('ssh cp-1 journalctl --until yesterday -u kubelet | tail -1')).toMatch(/^Nov 02/);
    expect(sh('ssh cp-1 systemctl status kubelet')).toMatch(/2026-11-02 .*; 4 weeks 2 days ago/);
    expect(sh('ssh cp-1 crictl ps --name etcd')).toContain('4 weeks ago');
  });

  it('leaders and nodes are undisturbed', () => {
    expect(holders()).toBe(before);
    expect(sh('kubectl get events -A')).not.toMatch(/NodeNotReady|LeaderElection/);
    const renewals = sh('kubectl get leases -A -o jsonpath={..renewTime}; echo').split(' ');
    expect(new Set(renewals.map((time) => time.slice(0, 10)))).toEqual(new Set(['2026-12-02']));
  });

  it('a CronJob runs once, and finished Jobs and old Events are gone', () => {
    expect(sh('kubectl get jobs -o name')).toMatch(/^job.batch\/nightly-\d+$/);
    expect(sh('kubectl get events -A -o jsonpath={..lastTimestamp}; echo')).not.toContain('-11-');
  });

  it('tokens that nothing renews have expired', () => {
    expect(sh('kubectl get secrets -n kube-system')).not.toContain('abcdef');
    const request = 'curl -sk -H "Authorization: Bearer $(cat token)" https://lb:6443/api';
    expect(sh(request)).toContain('Unauthorized');
  });
});

describe('after 360 days', () => {
  it('only running kubelets have rotated their certificates', () => {
    sh('ssh worker-2 systemctl stop kubelet');
    jump(330);
    expect(kubeletExpiry('worker-1')).toContain('2028');
    expect(kubeletExpiry('worker-2')).toContain('2027');
    expect(sh('ssh worker-1 journalctl -u kubelet -n 20')).toContain(
      'Certificate rotation detected',
    );
    expect(sh('kubectl get csr')).toBe('No resources found');
  });

  it('only pods on running kubelets have fresh tokens', () => {
    const issued = (host: string): number => {
      const token = sh(`ssh ${host} 'cat $(ls ${TOKENS} | head -1); echo'`);
      return Math.round(((decodeJwt(token) as { iat: number }).iat - EPOCH_SECONDS) / 86_400);
    };
    expect([issued('worker-1'), issued('worker-2')]).toEqual([360, 30]);
  });

  it('a kubelet that starts with an overdue certificate requests a new one', () => {
    sh('ssh worker-2 systemctl start kubelet; sleep 15');
    expect(kubeletExpiry('worker-2')).toContain('2028');
  });
});

describe('after 366 days', () => {
  let clusterIp: string;

  beforeAll(() => {
    clusterIp = sh('kubectl get service shop -o jsonpath={.spec.clusterIP}; echo');
    jump(6);
    wait(session, 45);
  });

  it('kubectl fails on the server’s expired certificate, then on its own', () => {
    expect(sh('kubectl get nodes')).toContain(EXPIRED);
    expect(sh('kubectl get nodes --insecure-skip-tls-verify')).toContain('(Unauthorized)');
  });

  it('the scheduler has lost its Lease and can’t reconnect', () => {
    expect(logOf('kube-scheduler')).toContain(EXPIRED);
  });

  it('open connections to etcd survive, and the pods’ tokens are still valid', () => {
    const header = `"Authorization: Bearer $(cat $(ls ${TOKENS} | head -1))"`;
    expect(sh(`ssh worker-1 'curl -sk -H ${header} https://lb:6443/readyz; echo'`)).toBe('ok');
  });

  it('the application keeps serving, and DNS still answers', () => {
    expect(sh(`ssh worker-1 curl -s ${clusterIp}`)).toContain('Welcome to nginx');
    expect(sh('ssh worker-1 dig +short @10.96.0.10 shop.default.svc.cluster.local')).toBe(
      clusterIp,
    );
  });

  it('the diagram shows the expired certificate', () => {
    const readState = observeCluster(session.cluster);
    expect(say(observeScenes(session.cluster, readState)())).toContain(
      'The API is down: the API server’s certificate on cp-1 has expired.',
    );
  });

  it('the scheduler and the controller manager show their own expired certificates', () => {
    const expired = observeCluster(session.cluster)().components.filter(
      ({ problem }) => problem === 'cert expired',
    );
    expect(expired.map(({ name }) => name).toSorted()).toEqual([
      'kube-apiserver',
      'kube-controller-manager',
      'kube-scheduler',
    ]);
  });

  it('the history reports when the certificate is valid again', () => {
    const cluster = observeCluster(session.cluster)();
    const expired = { ...session.takeScene(), cluster };
    const renewed = structuredClone(expired);
    const server = componentsOf(renewed).find(({ problem }) => problem === 'cert expired');
    Object.assign(server!, { problem: undefined });
    expect([...hostChanges(expired, renewed)].map(({ text }) => text)).toEqual([
      'Every running API server has a valid certificate again.',
    ]);
  });

  it('Solve doesn’t replace a new certificate with the expired original', () => {
    sh(`ssh cp-1 'cd /etc/kubernetes/pki; cp ca.crt front-proxy-client.crt'`);
    expect([...findFileActions(session.repairContextOf(''))]).toEqual([]);
  });

  it('kube-proxy and CoreDNS never get Unauthorized errors for their tokens', () => {
    wait(session, 600);
    for (const name of ['kube-proxy', 'coredns']) {
      const logs = `'cat /var/log/pods/kube-system_${name}*/*/*.log'`;
      const text = sh(`for host in cp-1 worker-1 worker-2; do ssh $host ${logs} 2>/dev/null; done`);
      expect(text).toContain('2026-11-02');
      expect(text).not.toContain('Unauthorized');
    }
  });
});
