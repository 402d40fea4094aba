import { beforeAll, describe, expect, test } from 'vitest';
import { selectBlocks } from './blocks.ts';
import {
  backUpAndDiverge,
  cleanUpRestore,
  destroyData,
  distributeSnapshot,
  expectHealthy,
  expectRestored,
  HEALTH,
  NOSPACE,
  REPLACE,
  RESTORE,
  SURVIVOR,
} from './runbook-checks.ts';
import { etcdBlocks, type Layout, RunbookCluster } from './runbook.ts';

const BUILD_TIMEOUT_MS = 120_000;
const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';
const UNIT = '/etc/systemd/system/etcd.service';

function writeSecretAfterBackup(cluster: RunbookCluster, name: string): void {
  cluster.follow('Back up etcd');
  cluster.run(`kubectl create secret generic ${name} --from-literal=password=${name}`);
}

function expectSecret(cluster: RunbookCluster, name: string): void {
  const read = `kubectl get secret ${name} -o jsonpath={.data.password} | base64 -d; echo`;
  expect(cluster.run(read)).toBe(name);
}

function expectNoQuorum(cluster: RunbookCluster): void {
  cluster.apply('wait 20s');
  expect(cluster.attempt('kubectl create configmap lost --request-timeout=5s').code).not.toBe(0);
}

function restoreBackupAndBackOut(cluster: RunbookCluster): void {
  backUpAndDiverge(cluster);
  cluster.follow(RESTORE);
  cluster.follow('Verify the restore');
  expectRestored(cluster);

  cluster.follow(RESTORE, { steps: [4, 5] });
  // On one host, step 6 was interrupted between its two moves.
  cluster.run('mv /var/lib/etcd/member /var/lib/etcd-restored/', cluster.members[0]);
  cluster.follow('Back out of a restore');
  cluster.follow(RESTORE, { steps: [7, 8] });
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

  cluster.follow(SURVIVOR);
  distributeSnapshot(cluster, survivor, 'SAVED');
  const checksums = cluster.follow(RESTORE, { steps: [2] }).match(/\b[0-9a-f]{64}\b/g)!;
  expect(checksums).toEqual(cluster.members.map(() => checksums[0]));
  cluster.follow(RESTORE, { steps: [4, 5] });
  cluster.follow(RESTORE, { steps: [3, 4, 5, 6, 7, 8] });
  cluster.follow('Verify the restore');
  expectSecret(cluster, 'newest');
  cluster.run('ls /var/lib/etcd-old/member/snap/db', survivor);
  expectHealthy(cluster);
  cleanUpRestore(cluster);
}

function recoverFromSurvivorsFiles(cluster: RunbookCluster): void {
  const [survivor, ...lost] = cluster.members as [string, ...string[]];
  writeSecretAfterBackup(cluster, 'on-disk');
  for (const host of lost) destroyData(cluster, host);
  cluster.follow(SURVIVOR, { steps: [2], only: lost });
  expectNoQuorum(cluster);
  cluster.run('pkill -9 -x etcd; sleep 20', survivor);

  expect(() => cluster.follow(SURVIVOR, { steps: [1] })).toThrow('context deadline exceeded');
  cluster.follow(SURVIVOR, { steps: [2, 3, 4], only: [survivor] });
  distributeSnapshot(cluster, survivor, 'SAVED');
  expect(() => cluster.follow(RESTORE, { steps: [3] })).toThrow('snapshot missing hash');
  cluster.run('rm -rf /var/lib/etcd-restored', survivor);
  cluster.follow(RESTORE, { steps: [2, 3, 4, 5, 6, 7, 8], edits: { 'CHECK=false': 'CHECK=true' } });
  cluster.follow('Verify the restore');
  expectSecret(cluster, 'on-disk');
  expectHealthy(cluster);
  cleanUpRestore(cluster);
}

function replaceMember(cluster: RunbookCluster): void {
  const [healthy, , failed] = cluster.members as [string, string, string];
  cluster.run('kubectl create configmap kept');
  expect(() => cluster.follow(REPLACE, { steps: [3] })).toThrow('is still a working member');
  destroyData(cluster, failed);
  cluster.apply('wait 20s');

  expect(cluster.follow('Back up etcd')).toContain('Snapshot saved');
  expect(() => cluster.follow(REPLACE, { steps: [3], on: healthy })).toThrow(`is ${healthy}, not`);
  const moveData = selectBlocks(etcdBlocks, REPLACE, [3]).at(-1)!.commands.at(-1)!;
  expect(cluster.attempt(moveData, healthy).output).toContain(`is ${healthy}, not`);
  const edits = { [`FAILED=${failed}`]: `FAILED=${healthy}` };
  expect(() => cluster.follow(REPLACE, { steps: [2], edits })).toThrow('is running, so it stays');
  const mayFail = /endpoint health/;
  expect(cluster.follow(REPLACE, { steps: [1, 2, 3, 4], mayFail })).toContain('is unhealthy');
  expect(() => cluster.follow('Verify the replacement')).toThrow('is still a learner');
  cluster.follow('Back out of a replacement');
  expect(cluster.run('etcdctl member list', healthy).split('\n')).toHaveLength(2);

  // A member ID is a hash of the peer URL and the current second, and a removed ID can't be reused.
  // Wait, so that the new member gets a different ID.
  cluster.apply('wait 2s');
  cluster.follow(REPLACE, { steps: [3, 4, 5, 6] });
  cluster.follow('Verify the replacement');
  const localRead = 'etcdctl get /registry/configmaps/default/kept --consistency=s --keys-only';
  expect(cluster.run(localRead, failed)).toContain('kept');
  expectHealthy(cluster);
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

  expect(() => cluster.follow(SURVIVOR, { steps: [1] })).toThrow('has a quorum');
  expect(cluster.follow(NOSPACE, { steps: [1, 2, 3, 4] })).toContain('alarm:NOSPACE');
  if (isQuotaRaised) setQuota(cluster, 2 * quotaBytes);
  cluster.follow(NOSPACE, { steps: [5] });
  cluster.run('until kubectl get --raw /readyz; do sleep 5; done');
  cluster.run('kubectl delete pod late');
  cluster.follow(NOSPACE, { steps: [2, 3] });
  expect(cluster.follow('Verify the recovery')).not.toContain('NOSPACE');
  expect(cluster.run('kubectl get cm big -o jsonpath={.data.page} | wc -c')).toBe('200000');
  expectHealthy(cluster);
}

// The tests of one layout share a cluster, and each leaves it healthy for the next.
describe.each<Layout>(['stacked', 'external systemd', 'external static pods'])(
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

    test('a backup is restored, and backing out brings the newer data back', () =>
      restoreBackupAndBackOut(cluster));

    test('a Secret written after the backup survives the loss of two members', () =>
      recoverFromRunningSurvivor(cluster));

    test('the Secret is recovered from the files of a survivor that doesn’t answer', () =>
      recoverFromSurvivorsFiles(cluster));

    test('a member that lost its data is replaced, after backing out of a first attempt', () =>
      replaceMember(cluster));

    test('three members recover from NOSPACE without losing an object', () =>
      recoverFromNospace(cluster, layout !== 'stacked'));
  },
);

test('a cluster is rebuilt from the only host that is left, and new hosts join it', () => {
  const cluster = new RunbookCluster('stacked');
  const lost = ['cp-2', 'cp-3'];
  writeSecretAfterBackup(cluster, 'newest');
  for (const host of lost) wipeHost(cluster, host);
  cluster.nodes = cluster.members = cluster.survivors = ['cp-1'];
  expectNoQuorum(cluster);

  cluster.follow(SURVIVOR);
  distributeSnapshot(cluster, 'cp-1', 'SAVED');
  cluster.follow('Before you start');
  cluster.follow(RESTORE, { steps: [2, 3, 4, 5, 6, 7] });
  cluster.run(`kubectl delete node ${lost.join(' ')}`, 'cp-1');
  cluster.follow(RESTORE, { steps: [8] });
  cluster.follow('Verify the restore');
  for (const host of lost) {
    cluster.nodes = cluster.members = [...cluster.members, host];
    joinNewHost(cluster, host);
  }
  expectSecret(cluster, 'newest');
  expectHealthy(cluster);
});

test('a node that restarted with an empty cluster of its own is found and replaced', () => {
  const cluster = new RunbookCluster('stacked');
  writeSecretAfterBackup(cluster, 'kept');
  const onlyItself = '--initial-cluster=cp-3=https://10.0.0.23:2380';
  const edits = `-e '/--initial-cluster-state/d' -e 's|--initial-cluster=.*|${onlyItself}|'`;
  cluster.run(`sed -i ${edits} ${MANIFEST}; sleep 30`, 'cp-3');
  destroyData(cluster, 'cp-3');
  cluster.apply('wait 30s');

  const health = cluster.follow(HEALTH, { mayFail: /endpoint health/ });
  expect(health.match(/ true \| +false \|/g)).toHaveLength(2);
  expect(health).toContain('future revision');
  expect(() => cluster.follow('Back up etcd', { on: 'cp-3' })).toThrow('cp-3 is alone');
  cluster.follow(REPLACE, { steps: [3] });
  cluster.follow(REPLACE, { mayFail: /endpoint health/ });
  cluster.follow('Verify the replacement');
  const read = 'kubectl --server=https://cp-3:6443 get secret kept';
  cluster.run(read);
  expectHealthy(cluster);
});

test('members that restarted empty and diverged fail the health check and the backup', () => {
  const cluster = new RunbookCluster('external systemd');
  for (const host of cluster.members) cluster.run('systemctl stop etcd', host);
  for (const host of ['etcd-2', 'etcd-3']) {
    cluster.run('rm -r /var/lib/etcd/member && systemctl start --no-block etcd', host);
  }
  cluster.apply('wait 15s');
  const edits = { 'FAILED=etcd-3': 'FAILED=etcd-1' };
  for (const heading of [HEALTH, 'Back up etcd', REPLACE, 'Verify the restore']) {
    expect(() => cluster.follow(heading, { on: 'etcd-2', edits })).toThrow(/has never joined$/);
  }
  cluster.run('systemctl start --no-block etcd; sleep 20', 'etcd-1');
  expect(() => cluster.follow(HEALTH)).toThrow('future revision');
  expect(() => cluster.follow('Back up etcd', { on: 'etcd-2' })).toThrow('future revision');
});

test('a rebuilt host joins in place of a failed control-plane node', () => {
  const cluster = new RunbookCluster('stacked');
  expect(() => cluster.follow('Join a new host')).toThrow('cp-3 is Ready, so it stays');
  // A member without a name isn't among the endpoints of `--cluster`.
  cluster.run('sleep 10; etcdctl member add new --learner --peer-urls=https://new:2380', 'cp-1');
  for (const heading of [HEALTH, 'Verify the restore']) {
    expect(() => cluster.follow(heading)).toThrow(/unstarted.*has never joined$/s);
  }
  cluster.follow('Back out of a replacement');
  wipeHost(cluster, 'cp-3');
  cluster.apply('wait 60s');

  cluster.follow(REPLACE, { steps: [1, 2], mayFail: /endpoint health/ });
  joinNewHost(cluster, 'cp-3');
  expectHealthy(cluster);
});

/** Resets a control-plane node to a fresh host that has only the packages installed. */
function wipeHost(cluster: RunbookCluster, host: string): void {
  cluster.run('systemctl stop kubelet && crictl stop $(crictl ps -q)', host);
  cluster.run('rm -r /etc/kubernetes/{pki,*.conf,manifests/*} /var/lib/{etcd,kubelet}/*', host);
}

function joinNewHost(cluster: RunbookCluster, host: string): void {
  cluster.run(cluster.follow('Join a new host').split('\n').at(-1)!, host);
  cluster.follow('Verify the replacement');
}
