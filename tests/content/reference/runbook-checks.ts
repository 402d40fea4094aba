import { expect } from 'vitest';
import type { RunbookCluster } from './runbook.ts';

export const HEALTH = "Check etcd's health";
export const RESTORE = 'Restore a snapshot';
export const SURVIVOR = 'Recover from one surviving member';
export const REPLACE = 'Replace a failed member';
export const NOSPACE = 'Recover from NOSPACE';

/** Copies the snapshot in the directory that `variable` names on `source` to every etcd host. */
export function distributeSnapshot(
  cluster: RunbookCluster,
  source: string,
  variable: 'BACKUP' | 'SAVED',
): void {
  const directory = cluster.run(`echo $${variable}`, source);
  expect(cluster.run(`ls -ld ${directory}`, source)).toMatch(/^drwx------/);
  for (const host of cluster.members) {
    cluster.run(`scp ${directory}/snapshot.db ${host}:snapshot.db`, source);
  }
}

/** Backs up the ConfigMap `before`, then replaces it with `after` and starts the pod `late`. */
export function backUpAndDiverge(cluster: RunbookCluster): void {
  cluster.run('kubectl create configmap before --from-literal=count=1200');
  cluster.follow('Back up etcd');
  const keys = cluster.follow('Verify the backup');
  for (const key of ['etcd/ca.key', 'ca.key', 'sa.key']) {
    expect(keys).toContain(`kubernetes/pki/${key}`);
  }
  distributeSnapshot(cluster, cluster.members[0]!, 'BACKUP');
  cluster.run('kubectl delete configmap before && kubectl create configmap after');
  cluster.run('kubectl run late --image=nginx && kubectl wait --for=condition=Ready pod/late');
}

export function destroyData(cluster: RunbookCluster, host: string): void {
  cluster.run('rm -r /var/lib/etcd/member && pkill -9 -x etcd', host);
  cluster.survivors = cluster.survivors.filter((member) => member !== host);
}

/** Deletes what a finished restore leaves behind, as the page says to before another one. */
export function cleanUpRestore(cluster: RunbookCluster): void {
  for (const host of cluster.members) cluster.run('rm -r /var/lib/etcd-{old,restored}', host);
  cluster.survivors = cluster.members;
}

export function expectRestored(cluster: RunbookCluster): void {
  expect(cluster.run('kubectl get configmap before -o yaml')).toContain('count: "1200"');
  expect(cluster.attempt('kubectl get configmap after').output).toContain('NotFound');
  expect(cluster.run('ssh worker-1 crictl ps; ssh worker-2 crictl ps')).not.toMatch(/\blate\b/);
  const [{ Status }] = JSON.parse(
    cluster.run('etcdctl endpoint status -w json', cluster.members[0]),
  );
  expect(Status.header.revision).toBeGreaterThan(1_000_000_000);
  expectHealthy(cluster);
}

/** Every member votes, every API server is ready, and a new Deployment gets a running pod. */
export function expectHealthy(cluster: RunbookCluster): void {
  const members = cluster.run('etcdctl member list', cluster.members[0]).split('\n');
  expect(members).toEqual(cluster.members.map(() => expect.stringMatching(/ started, .* false$/)));
  expect(cluster.follow(HEALTH).match(/ true \| +false \|/g)).toHaveLength(1);
  for (const node of cluster.nodes) {
    cluster.run(`kubectl --server=https://${node}:6443 get --raw /readyz`);
  }
  cluster.run('kubectl create deployment check --image=nginx');
  cluster.run('kubectl rollout status deployment/check --timeout=60s');
  cluster.run('kubectl delete deployment check');
}
