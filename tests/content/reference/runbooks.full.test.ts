import { beforeAll, describe, expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';
import {
  backUpAndDiverge,
  cleanUpRestore,
  destroyData,
  expectHealthy,
  expectNoQuorum,
  expectRestored,
  expectSecret,
  writeSecretAfterBackup,
} from './runbook-checks.ts';
import { type Layout, RunbookCluster } from './runbook.ts';

const BUILD_TIMEOUT_MS = 120_000;
const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';
const UNIT = '/etc/systemd/system/etcd.service';

function rollBackAndGoBack(cluster: RunbookCluster): void {
  backUpAndDiverge(cluster);
  cluster.follow('roll-back');
  expectRestored(cluster);

  cluster.follow('roll-back#back-stop-the-control-plane..back-stop-etcd');
  // On one host, the block was interrupted between its two moves.
  cluster.run('mv /var/lib/etcd/member /var/lib/etcd-restored/', cluster.members[0]);
  cluster.follow('roll-back#back-put-the-old-data-back..back-check-every-member');
  cluster.run('kubectl get configmap after');
  expect(cluster.attempt('kubectl get configmap before').output).toContain('NotFound');
  expectHealthy(cluster);
  cleanUpRestore(cluster);
}

function recoverFromRunningSurvivor(cluster: RunbookCluster): void {
  const [first, survivor, last] = cluster.members as [string, string, string];
  writeSecretAfterBackup(cluster, 'newest');
  for (const host of [first, last]) destroyData(cluster, host);
  expectNoQuorum(cluster);

  const checksums = cluster.follow('recover-quorum').match(/\b[0-9a-f]{64}\b/g)!;
  expect(checksums).toEqual(cluster.members.map(() => checksums[0]));
  expectSecret(cluster, 'newest');
  cluster.run('ls /var/lib/etcd-old/member/snap/db', survivor);
  expect(cluster.run('ls -ld $SAVED', survivor)).toMatch(/^drwx------/);
  expectHealthy(cluster);
  cleanUpRestore(cluster);
}

function recoverFromSurvivorsFiles(cluster: RunbookCluster): void {
  const [survivor, ...lost] = cluster.members as [string, ...string[]];
  writeSecretAfterBackup(cluster, 'on-disk');
  for (const host of lost) destroyData(cluster, host);
  cluster.follow('recover-quorum#stop-etcd', { only: lost });
  expectNoQuorum(cluster);
  cluster.run('pkill -9 -x etcd; sleep 20', survivor);

  const saving = cluster.follow('recover-quorum#set-up..save-the-surviving-data');
  expect(saving).toContain(`${survivor} doesn't answer`);
  const restore = 'recover-quorum#restore-the-snapshot';
  expect(() => cluster.follow(restore)).toThrow('snapshot missing hash');
  cluster.follow(`${restore}..verify-the-restore`, { values: { SKIP_HASH_CHECK: 'true' } });
  expectSecret(cluster, 'on-disk');
  expectHealthy(cluster);
  cleanUpRestore(cluster);
}

/** With this certificate, every member seems to be down. */
function expectBadCertificateHarmless(cluster: RunbookCluster): void {
  const host = cluster.members.at(-1)!;
  const before = cluster.run('pgrep -x etcd', host);
  const request = 'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other';
  cluster.run(`${request} -keyout /root/other.key -out /root/other.crt`, host);
  cluster.follow('recover-quorum#set-up');
  cluster.run('export ETCDCTL_CERT=/root/other.crt ETCDCTL_KEY=/root/other.key', host);
  for (const [place, refusal] of Object.entries({
    'replace-member#stop-the-failed-member': /Only 0 of the other members answer$/,
    'replace-member#remove-the-member': /deadline exceeded$/,
    'recover-quorum#save-a-snapshot-from-each-survivor': /verification failed/,
  })) {
    expect(() => cluster.follow(place, { on: host })).toThrow(refusal);
  }
  expect(cluster.run('pgrep -x etcd', host)).toBe(before);
  cluster.follow('replace-member#set-up');
}

function replaceMember(cluster: RunbookCluster): void {
  const [healthy, other, failed] = cluster.members as [string, string, string];
  const stop = 'replace-member#stop-the-failed-member';
  cluster.run('kubectl create configmap kept');
  cluster.follow('replace-member#set-up');
  expect(() => cluster.follow(stop)).toThrow(/is still a working member$/);
  expectBadCertificateHarmless(cluster);
  destroyData(cluster, failed);
  cluster.apply('wait 20s');

  expect(cluster.follow('back-up')).toContain('Snapshot saved');
  expect(() => cluster.follow(stop, { node: other })).toThrow(
    /Only 1 of the other members answer$/,
  );
  for (const place of [stop, 'replace-member#set-its-data-aside']) {
    expect(() => cluster.follow(place, { on: healthy })).toThrow(`is ${healthy}, not`);
  }
  expect(() => cluster.follow('replace-member#remove-the-member', { node: healthy })).toThrow(
    `${cluster.peersOf([healthy]).replace(/.*=(.*):2380/, '$1')}:2379 is running, so it stays`,
  );
  const firstAttempt = 'replace-member#take-the-member-out..add-the-member-as-a-learner';
  expect(cluster.follow(firstAttempt)).toContain('is unhealthy');
  expect(() => cluster.follow('replace-member#verify-the-members')).toThrow(/still a learner$/);
  for (const CLUSTER of ['', `${failed}=https://192.0.2.1:2380`]) {
    expect(() =>
      cluster.follow('replace-member#start-the-learner', { values: { CLUSTER } }),
    ).toThrow(CLUSTER ? /CLUSTER lacks this host$/ : /CLUSTER: parameter null or not set$/);
  }
  cluster.follow('replace-member#how-to-go-back');
  expect(cluster.run('etcdctl member list', healthy).split('\n')).toHaveLength(2);

  // A member ID is a hash of the peer URL and the current second, and a removed ID can't be reused.
  // Wait, so that the new member gets a different ID.
  cluster.apply('wait 2s');
  const added = cluster.follow('replace-member#add-the-member-as-a-learner');
  const wholeLine = /^ETCD_INITIAL_CLUSTER=.*/m.exec(added)![0].replaceAll('"', '');
  const rest = 'replace-member#start-the-learner..verify-the-members';
  cluster.follow(rest, { values: { CLUSTER: wholeLine } });
  if (cluster.isStacked) cluster.follow('replace-member#wait-for-the-nodes-api-server');
  const localRead = 'etcdctl get /registry/configmaps/default/kept --consistency=s --keys-only';
  expect(cluster.run(localRead, failed)).toContain('kept');
  expectHealthy(cluster);
  cluster.survivors = cluster.members;
}

/** Restarts one member at a time, as the NOSPACE runbook says to. */
function setQuota(cluster: RunbookCluster, bytes: number): void {
  const flag = `--quota-backend-bytes=${bytes}`;
  const edit = cluster.isSystemd
    ? `sed -i -E 's|bin/etcd( --quota[^ ]*)?|bin/etcd ${flag}|' ${UNIT} && ` +
      'systemctl daemon-reload && systemctl restart etcd'
    : String.raw`sed -i -e /--quota/d -e 's/- etcd$/&\n    - ${flag}/' ${MANIFEST}`;
  for (const host of cluster.members) {
    cluster.run(edit, host);
    cluster.run(`until pgrep -f -- ${flag} && etcdctl endpoint status; do sleep 2; done`, host);
  }
}

function recoverFromNospace(cluster: RunbookCluster, isQuotaRaised: boolean): void {
  const [{ Status }] = JSON.parse(
    cluster.run('etcdctl endpoint status -w json', cluster.members[0]),
  );
  const quotaBytes = Status.dbSize + 2_000_000;
  setQuota(cluster, quotaBytes);
  cluster.run('sleep 30; until kubectl get --raw /readyz; do sleep 5; done');
  cluster.run(String.raw`head -c 200000 /dev/zero | tr '\0' x > page`);
  cluster.run('kubectl create configmap big --from-file=page');
  const fill = 'for n in $(seq 40); do kubectl annotate cm big n=$n --overwrite || break; done';
  expect(cluster.run(fill)).toContain('mvcc: database space exceeded');
  expect(cluster.attempt('kubectl delete pod late').output).toContain('database space exceeded');

  const survivor = 'recover-quorum#save-a-snapshot-from-each-survivor';
  expect(() => cluster.follow(survivor)).toThrow(`${cluster.members[0]} has a quorum`);
  expect(cluster.follow('recover-from-nospace#set-up..check-the-size')).toContain('alarm:NOSPACE');
  if (isQuotaRaised) setQuota(cluster, 2 * quotaBytes);
  cluster.follow('recover-from-nospace#clear-the-alarm');
  cluster.run('until kubectl get --raw /readyz; do sleep 5; done');
  cluster.run('kubectl delete pod late');
  expect(cluster.follow('recover-from-nospace#remove-the-cause')).not.toContain('NOSPACE');
  expect(cluster.run('kubectl get cm big -o jsonpath={.data.page} | wc -c')).toBe('200000');
  expectHealthy(cluster);
}

const layouts: readonly Layout[] = ['stacked', 'external systemd', 'external static pods'];

// In CI, lost-members.full.test.ts restores etcd on both external layouts.
// The tests of one layout share a cluster, and each leaves it healthy for the next.
describe.each(sampled(layouts, { ci: ['stacked'] }))(
  'the runbooks for the etcd layout "%s"',
  (layout) => {
    let cluster: RunbookCluster;
    beforeAll(() => {
      cluster = new RunbookCluster(layout);
    }, BUILD_TIMEOUT_MS);

    if (layout === 'external static pods') {
      test('the hosts match kubeadm’s guide', () => {
        const hasKey = (host: string): boolean =>
          cluster.attempt('ls /etc/kubernetes/pki/etcd/ca.key', host).code === 0;
        expect(cluster.members.filter(hasKey)).toEqual(['etcd-1']);
        expect(cluster.attempt('nc -z 127.0.0.1 2379', 'etcd-1').code).toBe(1);
      });
    }

    test('a backup is restored, and going back brings the newer data back', () =>
      rollBackAndGoBack(cluster));

    test('a Secret written after the backup survives the loss of two members', () =>
      recoverFromRunningSurvivor(cluster));

    test('the Secret is recovered from the files of a survivor that doesn’t answer', () =>
      recoverFromSurvivorsFiles(cluster));

    test('a member that lost its data is replaced, after going back from a first attempt', () =>
      replaceMember(cluster));

    test('three members recover from NOSPACE without losing an object', () =>
      recoverFromNospace(cluster, layout !== 'stacked'));
  },
);

test('a node that restarted with an empty cluster of its own is found and replaced', () => {
  const cluster = new RunbookCluster('stacked');
  writeSecretAfterBackup(cluster, 'kept');
  const onlyItself = '--initial-cluster=cp-3=https://10.0.0.23:2380';
  const edits = `-e '/--initial-cluster-state/d' -e 's|--initial-cluster=.*|${onlyItself}|'`;
  cluster.run(`sed -i ${edits} ${MANIFEST}; sleep 30`, 'cp-3');
  destroyData(cluster, 'cp-3');
  cluster.apply('wait 30s');

  const health = cluster.follow('check-health', { mayFail: /endpoint health|No Deployments/ });
  expect(health.match(/ true \| +false \|/g)).toHaveLength(2);
  expect(health).toContain('future revision');
  expect(health.match(/^No Deployments$/gm)).toHaveLength(1);
  expect(() => cluster.follow('back-up', { on: 'cp-3' })).toThrow('cp-3 is alone');
  cluster.follow('replace-member');
  cluster.run('kubectl --server=https://cp-3:6443 get secret kept');
  expectHealthy(cluster);
});
