import { expect, test } from 'vitest';
import { manifests, SmallCluster } from './cluster.ts';

test('the kubelet backs off when it can read its Lease but not write it', () => {
  const cluster = new SmallCluster();
  cluster.run(30);
  // With this tiny quota, etcd rejects writes but still serves reads.
  const full = manifests['etcd.yaml']!.replace('"--name=', '"--quota-backend-bytes=1000","--name=');
  cluster.cp.files.write('/etc/kubernetes/manifests/etcd.yaml', full);
  cluster.run(90);
  let renewals = 0;
  cluster.kernel.trace.observe((event) => {
    if ('what' in event && /PUT .*\/leases\/worker-1$/.test(event.what)) renewals += 1;
  });
  cluster.run(60);
  // Two rounds of five attempts every 10 s.
  expect(renewals).toBeGreaterThan(20);
  expect(renewals).toBeLessThan(80);
});
