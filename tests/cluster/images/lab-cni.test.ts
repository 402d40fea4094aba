import { expect, test } from 'vitest';
import * as build from '../../fidelity/drills/by-hand.ts';
import { openObservedLab } from '../../site/lab/inspector/observed-lab.ts';

test('the CNI plugin reports that the cluster has no pod network range', async () => {
  const lab = await openObservedLab('playground/empty-3-2');
  for (const line of [...build.init(''), build.installCni]) lab.run(line);
  lab.wait(40);
  expect(lab.run('ssh cp-1 "cat /var/log/pods/*/lab-cni/*"')).toContain('has no spec.podCIDR');
  expect(lab.run('kubectl get nodes')).toContain('NotReady');
});
