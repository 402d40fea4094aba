import { expect, test } from 'vitest';
import { LabDriver } from '../../transcripts/lab-driver.ts';

test('a member can be added after another one was powered off and on', () => {
  const lab = new LabDriver();
  const lines = ['! open quorum', '$ ssh etcd-2 poweroff; sleep 50', '! power-on etcd-2'];
  for (const line of [...lines, '! wait 10s']) lab.run(line);
  const add = 'etcdctl member add x --learner --peer-urls https://10.0.0.99:2380';
  expect(lab.run(`$ ssh etcd-1 ${add}`).join('\n')).toContain('to cluster');
});
