import { expect, it } from 'vitest';
import { SharedLab } from './shared-lab.ts';

const UNREACHABLE = 'node.kubernetes.io/unreachable';
const EXCLUDED = { 'node.kubernetes.io/exclude-disruption': '' };

it('NoExecute taints are removed once every node is down, ignoring excluded nodes', () => {
  const lab = SharedLab.open(
    'outage',
    '--node-monitor-grace-period=15s',
    '--node-monitor-period=2s',
  );
  const kubelets = ['n1', 'n2'].map((name) => lab.startKubelet(name));
  lab.startKubelet('excluded', EXCLUDED);
  lab.run(5);
  lab.createPod('elsewhere', 'n2');
  kubelets[0]!.isAlive = false;
  lab.run(20);
  expect(lab.taints('n1')).toEqual([`${UNREACHABLE}:NoExecute`, `${UNREACHABLE}:NoSchedule`]);
  expect(lab.nodeNamed('n1').spec?.taints?.every(({ timeAdded }) => timeAdded)).toBe(true);
  expect(lab.eventsOf('elsewhere')).toEqual([]);
  kubelets[1]!.isAlive = false;
  lab.run(30);
  for (const name of ['n1', 'n2']) expect(lab.taints(name)).toEqual([`${UNREACHABLE}:NoSchedule`]);
});
