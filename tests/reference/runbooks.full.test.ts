import { expect, test } from 'vitest';
import { backUpAndDiverge, expectHealthy, expectRestored } from './runbook-checks.ts';
import { RunbookCluster } from './runbook.ts';

const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';

function destroyData(cluster: RunbookCluster, host: string): void {
  cluster.run('rm -r /var/lib/etcd/member && pkill -9 -x etcd', host);
}

test('stacked etcd is restored after two of three members lose their data', () => {
  const cluster = new RunbookCluster('stacked-3-2');
  backUpAndDiverge(cluster);
  for (const host of ['cp-2', 'cp-3']) destroyData(cluster, host);
  cluster.apply('wait 20s');
  expect(cluster.attempt('kubectl create configmap lost --request-timeout=5s').code).not.toBe(0);

  cluster.follow('Restore a snapshot', { mayFail: /^mv \/var\/lib\/etcd\/member/ });
  cluster.follow('Verify the restore');
  expectRestored(cluster);
});

test('external etcd is restored, and backing out brings the newer data back', () => {
  const cluster = new RunbookCluster('external-3-3-2');
  backUpAndDiverge(cluster);
  cluster.follow('Restore a snapshot');
  cluster.follow('Verify the restore');
  expectRestored(cluster);

  cluster.follow('Restore a snapshot', { steps: [3] });
  cluster.follow('Back out of a restore');
  cluster.follow('Restore a snapshot', { steps: [5, 6] });
  cluster.run('kubectl get configmap after');
  expect(cluster.attempt('kubectl get configmap before').output).toContain('NotFound');
  expectHealthy(cluster);
});

test('a member that lost its data is replaced, after backing out of a first attempt', () => {
  const cluster = new RunbookCluster('stacked-3-2');
  const runbook = 'Replace a failed member';
  const mayFail = /endpoint health|^mv \/var\/lib\/etcd\/member/;
  cluster.run('kubectl create configmap kept');
  destroyData(cluster, 'cp-3');
  cluster.apply('wait 20s');

  expect(cluster.follow(runbook, { steps: [1, 2, 3, 4], mayFail })).toContain('is unhealthy');
  cluster.follow('Back out of a replacement');
  expect(cluster.run('etcdctl member list', 'cp-1').split('\n')).toHaveLength(2);

  // A member ID is a hash of the peer URL and the current second, and a removed ID is banned.
  cluster.apply('wait 2s');
  cluster.follow(runbook, { steps: [4, 5, 6] });
  cluster.follow('Verify the replacement');
  const localRead = 'etcdctl get /registry/configmaps/default/kept --consistency=s --keys-only';
  expect(cluster.run(localRead, 'cp-3')).toContain('kept');
  expectHealthy(cluster);
});

test('a rebuilt host joins in place of a failed control-plane node', () => {
  const cluster = new RunbookCluster('stacked-3-2');
  // Without these, cp-3 is as good as a new host.
  cluster.run('systemctl stop kubelet && crictl stop $(crictl ps -q)', 'cp-3');
  cluster.run('rm -r /etc/kubernetes/{pki,*.conf,manifests/*} /var/lib/{etcd,kubelet}/*', 'cp-3');
  cluster.apply('wait 20s');

  cluster.follow('Replace a failed member', { steps: [1, 2], mayFail: /endpoint health/ });
  cluster.run(cluster.follow('Join a new host').split('\n').at(-1)!, 'cp-3');
  cluster.follow('Verify the replacement');
  expectHealthy(cluster);
});

test('three members recover from NOSPACE without losing an object', () => {
  const cluster = new RunbookCluster('stacked-3-2');
  for (const host of cluster.members) {
    const addQuota = String.raw`s/- etcd$/- etcd\n    - --quota-backend-bytes=4000000/`;
    cluster.run(`sed -i '${addQuota}' ${MANIFEST}`, host);
  }
  cluster.run('sleep 30; until kubectl get --raw /readyz; do sleep 5; done');
  cluster.run(String.raw`head -c 200000 /dev/zero | tr '\0' x > page`);
  cluster.run('kubectl create configmap big --from-file=page');
  const fill = 'for n in $(seq 40); do kubectl annotate cm big n=$n --overwrite || break; done';
  expect(cluster.run(fill)).toContain('mvcc: database space exceeded');

  expect(cluster.follow('Recover from NOSPACE')).toContain('alarm:NOSPACE');
  expect(cluster.follow('Verify the recovery')).not.toContain('NOSPACE');
  expect(cluster.run('kubectl get cm big -o jsonpath={.data.page} | wc -c')).toBe('200000');
  expectHealthy(cluster);
});
