/* The runbooks for hosts that are gone, and for members that restarted without their data. */
import { expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';
import {
  backUpAndDiverge,
  destroyData,
  expectHealthy,
  expectNoQuorum,
  expectRestored,
  expectSecret,
  writeSecretAfterBackup,
} from './runbook-checks.ts';
import { type Layout, RunbookCluster } from './runbook.ts';

const ADD_ETCD_HOST = 'replace-host#add-the-new-host';
const layouts: readonly Layout[] = ['stacked', 'external systemd', 'external static pods'];

/** Leaves the host as a new one would be once its reader had prepared it. */
function loseHost(cluster: RunbookCluster, host: string): void {
  if (cluster.isStacked) {
    cluster.run('systemctl stop kubelet && crictl stop $(crictl ps -q)', host);
    cluster.run('rm -r /etc/kubernetes/{pki,*.conf,manifests/*} /var/lib/{etcd,kubelet}/*', host);
  } else {
    cluster.follow('restore#set-up', { on: host });
    cluster.follow('restore#stop-etcd', { on: host });
    cluster.run('rm -r /var/lib/etcd/member', host);
  }
  cluster.members = cluster.survivors = cluster.members.filter((member) => member !== host);
  if (cluster.isStacked) cluster.nodes = cluster.members;
}

function addHost(cluster: RunbookCluster, part: string, node: string): void {
  cluster.members = [...cluster.members, node];
  if (cluster.isStacked) cluster.nodes = cluster.members;
  // etcd refuses a new member until the others have been connected for five seconds.
  cluster.apply('wait 10s');
  cluster.follow(part, { node });
}

function rebuild(cluster: RunbookCluster, name: string, lost: readonly string[]): void {
  cluster.follow(`${name}#set-up..start-the-control-plane`);
  if (cluster.isStacked) {
    for (const node of lost) cluster.follow(`${name}#delete-the-dead-node`, { node });
  }
  cluster.follow(`${name}#restart-the-apis-clients..verify-the-restore`);
  for (const host of lost) {
    if (cluster.isStacked) cluster.follow('add-control-plane-node#set-up..check-the-cluster');
    const page = cluster.isStacked ? 'add-control-plane-node#add-the-node' : ADD_ETCD_HOST;
    addHost(cluster, page, host);
  }
}

test.each(sampled(layouts, { ci: ['stacked'] }))(
  '%s: the only host left is enough to rebuild from',
  (layout) => {
    const cluster = new RunbookCluster(layout);
    const lost = cluster.members.slice(1);
    writeSecretAfterBackup(cluster, 'newest');
    for (const host of lost) loseHost(cluster, host);
    expectNoQuorum(cluster);

    rebuild(cluster, 'recover-quorum-lost-hosts', lost);
    expectSecret(cluster, 'newest');
    expectHealthy(cluster);
  },
);

test.each(sampled(layouts, { ci: ['external static pods'] }))(
  '%s: starting over repairs a restore that named lost hosts',
  (layout) => {
    const cluster = new RunbookCluster(layout);
    const name = 'recover-quorum-lost-hosts';
    const [survivor, ...lost] = cluster.members as [string, ...string[]];
    const values = { PEERS: cluster.peersOf(cluster.members) };
    writeSecretAfterBackup(cluster, 'newest');
    for (const host of lost) loseHost(cluster, host);
    expectNoQuorum(cluster);
    cluster.follow(`${name}#set-up..start-etcd`, { values });
    cluster.apply('wait 60s');
    expect(cluster.attempt('etcdctl endpoint health', survivor).code).not.toBe(0);

    cluster.follow(`${name}#set-up..check-the-snapshot-on-every-host`);
    const restore = `${name}#restore-into-a-new-directory`;
    expect(() => cluster.follow(restore)).toThrow(/from an earlier restore.*don't delete it$/);
    cluster.run('mv $DATA-old $DATA-first', survivor);
    cluster.follow(`${restore}..start-the-control-plane`, { values: { SKIP_HASH_CHECK: 'true' } });
    expectSecret(cluster, 'newest');
  },
);

test('a member that’s only stopped isn’t rebuilt while the “lost” ones are running', () => {
  const cluster = new RunbookCluster('stacked');
  const name = 'recover-quorum-lost-hosts';
  cluster.members = cluster.survivors = cluster.nodes = ['cp-1'];
  cluster.follow(`${name}#set-up`);
  cluster.follow(`${name}#stop-etcd`);
  expect(() => cluster.follow(name)).toThrow(/STOP: 10.0.0.22 answers on port 2379$/);
  for (const host of ['cp-2', 'cp-3']) cluster.apply(`power-off ${host}`);
  expect(cluster.follow(`${name}#power-off-the-lost-hosts`)).toContain('No lost host answers');
});

test('an empty cluster is recognized, and a skipped swap can’t bring it back', () => {
  const cluster = new RunbookCluster('external systemd');
  const [first, ...others] = cluster.members as [string, ...string[]];
  backUpAndDiverge(cluster);
  expect(cluster.follow('check-health')).toContain('/registry/deployments/kube-system/coredns');
  for (const host of cluster.members) destroyData(cluster, host);
  cluster.apply('wait 60s');
  expect(() => cluster.follow('check-health')).toThrow(/No Deployments$/);

  cluster.follow('restore#set-up..restore-into-a-new-directory');
  cluster.follow('restore#swap-in-the-restored-data..start-etcd', { on: first });
  for (const on of others) {
    expect(() => cluster.follow('restore#start-etcd', { on })).toThrow(/restored data first$/);
    cluster.run('systemctl start --no-block etcd', on);
  }
  const check = 'restore#check-that-every-member-is-restored';
  const values = { PEERS: cluster.peersOf(others) };
  cluster.follow('restore#paste-the-set-up-block', { on: others[0]!, values });
  expect(() => cluster.follow(check, { on: others[0]! })).toThrow(
    /doesn't have the restored data$/,
  );
});

test.each(sampled(layouts, { ci: ['external systemd'] }))(
  '%s: a backup is restored after every member lost its data',
  (layout) => {
    const cluster = new RunbookCluster(layout);
    backUpAndDiverge(cluster);
    for (const host of cluster.members) destroyData(cluster, host);
    cluster.follow('restore');
    expectRestored(cluster);
  },
);

test.each(sampled(layouts, { ci: ['stacked'] }))(
  '%s: a backup is restored on the hosts that are left',
  (layout) => {
    const cluster = new RunbookCluster(layout);
    const lost = cluster.members.slice(2);
    backUpAndDiverge(cluster);
    for (const host of lost) loseHost(cluster, host);
    for (const host of cluster.members) destroyData(cluster, host);
    rebuild(cluster, 'restore-lost-hosts', lost);
    expectRestored(cluster);
  },
);

test.each(sampled(layouts, { ci: ['stacked'] }))(
  '%s: a new host joins in place of a lost one',
  (layout) => {
    const cluster = new RunbookCluster(layout);
    const [first, , node] = cluster.members as [string, string, string];
    const values = { PEERS: cluster.peersOf(cluster.members) };
    cluster.follow('replace-host#set-up');
    // A member without a name isn't among the endpoints of `--cluster`.
    cluster.run('sleep 10; etcdctl member add new --learner --peer-urls=https://new:2380', first);
    for (const place of ['check-health', 'restore#verify-the-restore']) {
      expect(() => cluster.follow(place)).toThrow(/unstarted.*(?:hasn't started|a learner)$/s);
    }
    cluster.follow('replace-member#set-up');
    cluster.follow('replace-member#back-remove-a-learner-that-doesnt-catch-up');

    loseHost(cluster, node);
    cluster.follow('replace-host#set-up..take-the-member-out', { node, values });
    addHost(cluster, ADD_ETCD_HOST, node);
    expectHealthy(cluster);
  },
);

/** Makes two members start as a new cluster of three, as their original configuration says to. */
function restartEmpty(cluster: RunbookCluster): void {
  cluster.follow('recover-diverged#set-up');
  cluster.follow('recover-diverged#stop-etcd');
  cluster.survivors = cluster.members.slice(0, 1);
  const peers = `--initial-cluster=${cluster.peersOf(cluster.members)}`;
  const edits = `-e '/--initial-cluster-state/d' -e 's|--initial-cluster=.*|${peers}|'`;
  for (const host of cluster.members.slice(1)) {
    if (cluster.isStacked) cluster.run(`sed -i ${edits} /etc/kubernetes/stopped/etcd.yaml`, host);
    cluster.run('rm -r /var/lib/etcd/member', host);
    cluster.follow('roll-back#back-start-etcd', { on: host });
  }
  cluster.apply('wait 60s');
}

test.each(sampled(layouts, { ci: ['external systemd'] }))(
  '%s: diverged members are found and repaired',
  (layout) => {
    const cluster = new RunbookCluster(layout);
    const [node, on] = cluster.members as [string, string];
    writeSecretAfterBackup(cluster, 'kept');
    restartEmpty(cluster);
    // A real kubeadm cluster's ID comes from its first member, so only external members can rejoin.
    if (cluster.isSystemd) {
      const removal = 'replace-member#remove-the-member';
      cluster.follow('replace-member#set-up');
      const verify = (): string => cluster.follow('restore#verify-the-restore', { on });
      expect(verify).toThrow(/hasn't started$/);
      for (const place of ['check-health', 'back-up', removal]) {
        expect(() => cluster.follow(place, { node, on })).toThrow(/has never joined$/);
      }
      cluster.follow('roll-back#back-start-etcd', { on: node });
      cluster.apply('wait 20s');
      expect(() => cluster.follow('check-health')).toThrow('future revision');
      expect(() => cluster.follow('back-up', { on })).toThrow('future revision');
    }

    cluster.follow('recover-diverged', { values: { SKIP_HASH_CHECK: String(!cluster.isSystemd) } });
    expectSecret(cluster, 'kept');
    expectHealthy(cluster);
  },
);
