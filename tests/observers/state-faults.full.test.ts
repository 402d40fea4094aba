import { expect, test } from 'vitest';
import type { Session } from '../../labs/host/session.ts';
import { applyFault } from '../../labs/topology/apply-fault.ts';
import { openObservedCluster, shell } from './observed-lab.ts';
import { open, run } from '../topology/playground-lab.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const TLS = `--cacert=${PKI}/ca.crt --cert=${PKI}/server.crt --key=${PKI}/server.key`;
const ETCDCTL = `etcdctl --endpoints=https://127.0.0.1:2379 ${TLS}`;

test('leader and quorum match etcdctl, and clients follow the virtual IP', async () => {
  const { component, connections, read, session, sh } =
    await openObservedCluster('stacked-3-2-vip');
  const { cluster } = session;
  const canWrite = (): boolean => sh(`sleep 5; ${ETCDCTL} put a b`, 'cp-3').includes('OK');
  for (const host of ['cp-1', 'cp-2', 'cp-3']) {
    const isLeader = sh(`${ETCDCTL} endpoint status`, host)[0]!.includes('true');
    expect(component(host, 'etcd').role).toBe(isLeader ? 'leader' : 'follower');
  }
  expect(connections('ok')).toContain('workstation/kubectl > lb-1/haproxy');
  applyFault(cluster, { kind: 'power-off', machine: 'lb-1' });
  applyFault(cluster, { kind: 'power-off', machine: 'cp-1' });
  expect(canWrite()).toBe(true);
  expect(read().etcd).toEqual({ members: 3, available: 2, needed: 2, hasQuorum: true });
  expect(connections('ok')).toContain('workstation/kubectl > lb-2/haproxy');

  applyFault(cluster, { kind: 'cut', from: 'cp-2', to: 'cp-3' });
  expect(canWrite()).toBe(false);
  expect(read().etcd).toEqual({ members: 3, available: 1, needed: 2, hasQuorum: false });
  expect(component('cp-3', 'etcd').problem).toBe('no leader');
  expect(connections('blocked')).toContain('cp-2/etcd > cp-3/etcd');

  applyFault(cluster, { kind: 'mend', from: 'cp-2', to: 'cp-3' });
  sh(
    `sleep 15; ${ETCDCTL} member remove $(${ETCDCTL} member list | grep cp-1 | cut -d, -f1)`,
    'cp-3',
  );
  expect(component('cp-1', 'etcd').problem).toBe('removed');
  expect(read().etcd).toEqual({ members: 2, available: 2, needed: 2, hasQuorum: true });

  const closePeerPort = 'iptables -A INPUT -p tcp --dport 2380 -j DROP';
  sh(`${closePeerPort}; sleep 10`, 'cp-2');
  expect([canWrite(), read().etcd.hasQuorum]).toEqual([true, true]);
  expect(connections('ok')).toContain('cp-2/etcd > cp-3/etcd');
  sh(closePeerPort, 'cp-3');
  expect([canWrite(), read().etcd.hasQuorum]).toEqual([false, false]);
  expect(connections('blocked')).toContain('cp-2/etcd > cp-3/etcd');
});

test('reading the state doesn’t affect the run, however often it’s read', async () => {
  const play = (session: Session, between?: () => void): string => {
    for (const line of [
      'kubectl create deployment shop --image=nginx; kubectl expose deployment shop --port=80',
      'kubectl run tools --image=busybox -- sh -c "while sleep 1; do wget -qO- shop; done"',
      'sleep 8; ssh cp-1 pkill -9 etcd; sleep 8',
      'kubectl set resources deployment shop --requests=cpu=900; sleep 3',
    ]) {
      shell(session, line);
      between?.();
    }
    applyFault(session.cluster, { kind: 'power-off', machine: 'cp-1' });
    run(session, 3);
    return session.cluster.kernel.trace.hash;
  };
  const [often, once] = [
    await openObservedCluster('stacked-1-2'),
    await openObservedCluster('stacked-1-2'),
  ];
  const hash = play(await open('stacked-1-2'));
  expect([play(often.session, often.read), play(once.session)]).toEqual([hash, hash]);
  expect(once.read()).toEqual(often.read());
  expect(once.read().etcd.available).toBe(0);
  expect(once.read().pods.filter(({ owner }) => owner?.name === 'shop')).toHaveLength(2);
});

/** Yields copies of `value`, each with one nested part replaced by a value of the wrong type. */
function* corruptions(value: unknown): Generator {
  yield* [null, 'x', {}];
  if (typeof value !== 'object' || value === null) return;
  for (const [key, part] of Object.entries(value)) {
    for (const broken of corruptions(part)) {
      yield Array.isArray(value) ? value.with(Number(key), broken) : { ...value, [key]: broken };
    }
  }
}

test('corrupt objects in etcd leave the rest of the state intact', async () => {
  const { read, session, sh } = await openObservedCluster('stacked-1-2');
  sh(`kubectl create deployment shop --image=nginx; kubectl expose deployment shop --port=80
sleep 5; kubectl set resources deployment shop --requests=cpu=900; sleep 2`);
  const { items } = JSON.parse(
    sh('kubectl get pods,deploy,rs,svc,endpointslices -l app=shop -o json').join(''),
  ) as { items: Stored[] };
  const node = JSON.parse(sh('kubectl get node cp-1 -o json').join('')) as Stored;
  expect(items).toHaveLength(7);
  const web = read().pods.find(({ name }) => name === 'web-1');
  sh('systemctl stop kubelet; pkill -9 kube-apiserver', 'cp-1');
  for (const object of [...items, node]) {
    const texts = ['{not json', ...[...corruptions(object)].map((one) => JSON.stringify(one))];
    for (const text of texts) {
      session.cluster.machine('cp-1').files.write('/etc/value', text);
      expect(sh(`${ETCDCTL} put ${keyOf(object)} < /etc/value`, 'cp-1')).toEqual(['OK']);
      expect(read().pods.find(({ name }) => name === 'web-1')).toEqual(web);
    }
  }
});

interface Stored {
  readonly kind: string;
  readonly metadata: { readonly name: string };
}

function keyOf({ kind, metadata: { name } }: Stored): string {
  if (kind === 'Node') return `/registry/minions/${name}`;
  return `/registry/${kind.toLowerCase()}s${kind === 'Service' ? '/specs' : ''}/default/${name}`;
}

test('a node under pressure shows its condition and taint, and stays ready', async () => {
  const { read, sh } = await openObservedCluster('stacked-1-2');
  sh('fallocate -l 18G /var/log/big; sleep 12', 'worker-1');
  expect(read().nodes.find(({ name }) => name === 'worker-1')).toMatchObject({
    isReady: true,
    conditions: ['DiskPressure'],
    taints: ['node.kubernetes.io/disk-pressure:NoSchedule'],
  });
});
