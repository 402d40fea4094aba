import { expect, test } from 'vitest';
import { selectBlocks } from './blocks.ts';
import { kubeadmBlocks, KubeadmCluster } from './kubeadm-runbook.ts';

const RENEW = 'Renew certificates';
const UPGRADE = 'Upgrade the cluster';

function expectWorking(cluster: KubeadmCluster): void {
  cluster.run('kubectl create deployment check --image=nginx', 'cp-1');
  cluster.run('kubectl rollout status deployment/check --timeout=90s', 'cp-1');
}

/** Real kubectl prints the error of a failed uncordon, and exits with 0. */
function expectUncordonedAfterFailure(cluster: KubeadmCluster): void {
  const version = "kubectl get node cp-1 -o jsonpath='{.status.nodeInfo.kubeletVersion}' | tr -d v";
  cluster.run(`NODE=worker-1; VERSION=$(${version}); kubectl cordon $NODE`, 'cp-1');
  const failOnce = '[ "$1" = uncordon ] && [ ! -e failed ] && touch failed';
  cluster.run(`kubectl() { ${failOnce} || command kubectl "$@"; }`, 'cp-1');
  cluster.follow(UPGRADE, 'worker-1', [6]);
  expect(cluster.run('ls failed && kubectl get nodes', 'cp-1')).not.toContain('SchedulingDisabled');
}

test('certificates are renewed before expiry, and backing out restores the old ones', () => {
  const cluster = new KubeadmCluster('stacked-1-2');
  const expiry = 'openssl x509 -noout -enddate -in /etc/kubernetes/pki/apiserver.crt';
  const before = cluster.run(expiry, 'cp-1');
  cluster.apply('jump-calendar 300');
  cluster.follow(RENEW, 'cp-1');
  expect(cluster.run(expiry, 'cp-1')).not.toBe(before);

  cluster.follow('Back out of a renewal', 'cp-1');
  cluster.follow(RENEW, 'cp-1', [3, 4]);
  expect(cluster.run(expiry, 'cp-1')).toBe(before);
  expectWorking(cluster);
  expectUncordonedAfterFailure(cluster);
});

test('a worker and a control-plane node are removed and added again', () => {
  const cluster = new KubeadmCluster('stacked-3-2');
  const [reset] = selectBlocks(kubeadmBlocks, 'Remove a node', [3]);
  const [unedited, block] = reset!.commands as [string, string];
  cluster.run(unedited, 'cp-1');
  expect(cluster.attempt(block, 'cp-1').output).toContain('NODE: parameter null or not set');
  cluster.run('NODE=worker-2', 'cp-1');
  expect(cluster.attempt(block, 'cp-1').output).toBe('This host is cp-1, not worker-2');
  cluster.run('ls /etc/kubernetes/pki/ca.key', 'cp-1');
  for (const node of ['worker-2', 'cp-3']) {
    expect(cluster.remove(node)).not.toContain(node);
    expect(cluster.run('kubectl get nodes')).not.toContain(node);
    cluster.run('apt-get purge -y --allow-change-held-packages kubeadm kubelet kubectl', node);
    cluster.add(node);
    expect(cluster.follow('Verify the new node')).toMatch(new RegExp(`${node} +Ready`));
  }
  expect(cluster.run('etcdctl member list | grep -c "started.*false$"', 'cp-1')).toBe('3');
  expectWorking(cluster);
});

// A new section with commands needs a test above, or a rehearsal.
test('the page has no untested commands', () => {
  expect([...new Set(kubeadmBlocks.map(({ heading }) => heading))]).toEqual([
    'Before you start',
    RENEW,
    'Verify the renewal',
    'Back out of a renewal',
    'Add a node',
    'Verify the new node',
    'Remove a node',
    'Verify the removal',
    UPGRADE,
    'Verify the upgrade',
  ]);
});
