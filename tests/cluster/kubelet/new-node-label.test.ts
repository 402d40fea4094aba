import { expect, test } from 'vitest';
import { LabDriver } from '../../transcripts/lab-driver.ts';

test('the kubelet admits a pod that selects a label just added to its node', () => {
  const lab = new LabDriver();
  lab.run('! open playground/stacked-1-2');
  const overrides = JSON.stringify({ spec: { nodeSelector: { disk: 'ssd' } } });
  lab.run(
    '$ kubectl label node worker-2 disk=ssd; ' +
      `kubectl run fast --image=nginx --overrides='${overrides}'`,
  );
  lab.run('! wait 20s');
  expect(lab.run('$ kubectl get pod fast').join('\n')).toMatch(/fast +1\/1 +Running/);
});
