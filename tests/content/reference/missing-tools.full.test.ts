/* A procedure must stop before it does any harm if the host lacks one of its tools. */
import { beforeAll, describe, expect, test } from 'vitest';
import { KubeadmCluster } from './kubeadm-runbook.ts';
import type { PlaygroundShell } from './playground-shell.ts';
import { distributeSnapshot, NOSPACE, REPLACE, RESTORE, SURVIVOR } from './runbook-checks.ts';
import { RunbookCluster } from './runbook.ts';

const HOST = 'cp-1';
const BOOT_TIMEOUT_MS = 60_000;

/** The paths of etcd's data and the manifests, and the certificates' checksums. */
function listFiles(cluster: PlaygroundShell): string {
  const paths = 'find /var/lib/etcd* /var/backups /etc/kubernetes -type f | sort';
  return cluster.run(`${paths}; sha256sum /etc/kubernetes/pki/*.crt`, HOST);
}

function expectHarmless(cluster: PlaygroundShell, tool: string, follow: () => void): void {
  const before = listFiles(cluster);
  cluster.without(tool, HOST, () => {
    expect(follow).toThrow(new RegExp(`${tool}: (command )?not found`));
  });
  expect(listFiles(cluster)).toBe(before);
}

describe('the etcd runbooks', () => {
  let cluster: RunbookCluster;
  beforeAll(() => {
    cluster = new RunbookCluster('single node');
    cluster.follow('Back up etcd');
    distributeSnapshot(cluster, HOST, 'BACKUP');
    // The later steps need its $SAVED. On this healthy cluster, it also has to warn the reader.
    expect(() => cluster.follow(SURVIVOR, { steps: [1] })).toThrow('cp-1 has a quorum');
  }, BOOT_TIMEOUT_MS);

  test.each([
    ['pgrep', RESTORE, 3],
    ['sha256sum', RESTORE, 3],
    ['etcdutl', RESTORE, 3],
    ['pgrep', RESTORE, 4],
    ['pgrep', SURVIVOR, 3],
    ['jq', NOSPACE, 2],
    ['etcdctl', NOSPACE, 2],
  ])('without %s installed, "%s" stops harmlessly at step %i', (tool, heading, step) => {
    expectHarmless(cluster, tool, () => cluster.follow(heading, { steps: [step] }));
  });

  test('the live data stays in place if the reader carries on after a failed restore', () => {
    cluster.run('head -c 4096 $BACKUP/snapshot.db > snapshot.db', HOST);
    expect(() => cluster.follow(RESTORE, { steps: [3] })).toThrow('Error:');
    cluster.follow(RESTORE, { steps: [4, 5] });
    expect(() => cluster.follow(RESTORE, { steps: [6] })).toThrow('No such file or directory');
    cluster.run('ls /var/lib/etcd/member/snap/db && rm -rf /var/lib/etcd-restored', HOST);
  });

  test('without pgrep, no step moves the data directory', () => {
    distributeSnapshot(cluster, HOST, 'BACKUP');
    cluster.follow(RESTORE, { steps: [3] });
    expectHarmless(cluster, 'pgrep', () => cluster.follow(RESTORE, { steps: [6] }));
    cluster.follow(RESTORE, { steps: [6] });
    expectHarmless(cluster, 'pgrep', () => cluster.follow('Back out of a restore'));
    const mayFail = /etcd\.yaml/;
    expectHarmless(cluster, 'pgrep', () => cluster.follow(REPLACE, { steps: [3], mayFail }));
  });

  test('running the data directory swap twice keeps both the old and restored data', () => {
    const before = listFiles(cluster);
    expect(() => cluster.follow(RESTORE, { steps: [6] })).toThrow('No such file or directory');
    expect(listFiles(cluster)).toBe(before);
  });
});

describe('certificate renewal', () => {
  const RENEW = 'Renew certificates';
  let cluster: KubeadmCluster;
  beforeAll(() => {
    cluster = new KubeadmCluster('stacked-1-2');
  }, BOOT_TIMEOUT_MS);

  test.each([
    ['cp', 2],
    ['pgrep', 3],
  ])('without %s installed stops harmlessly at step %i', (tool, step) => {
    expectHarmless(cluster, tool, () => cluster.follow(RENEW, HOST, [step]));
  });

  test('stops nothing while the container runtime is down', () => {
    cluster.run('systemctl stop containerd', HOST);
    expect(() => cluster.follow(RENEW, HOST, [3])).toThrow('inactive');
    cluster.run('pgrep -x kube-apiserver && systemctl start containerd', HOST);
  });

  test('copies nothing when backed out from a new shell that lacks $OLD_CERTS', () => {
    cluster.run('unset OLD_CERTS', HOST);
    expect(() => cluster.follow('Back out of a renewal', HOST)).toThrow('OLD_CERTS: parameter');
  });

  test('restarts every component even without crictl', () => {
    const listPids = (): string[] =>
      cluster.run("pgrep -x 'etcd|kube-(apiserver|controller|scheduler)'", HOST).split('\n');
    const before = listPids();
    expect(before).toHaveLength(4);
    cluster.without('crictl', HOST, () => cluster.follow(RENEW, HOST));
    expect(listPids()).toHaveLength(4);
    expect(listPids().filter((pid) => before.includes(pid))).toEqual([]);
  });
});
