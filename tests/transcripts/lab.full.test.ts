import { sampled } from '../sampling.ts';
import { LabDriver } from './lab-driver.ts';
import { withMasks } from './mask.ts';
import { testTranscripts } from './script.ts';

/** The transcripts that CI leaves out, by what covers their subject there. */
const LEFT_OUT = {
  'stacked-machine.txt': [
    'stacked-api-server',
    'stacked-balancer',
    'stacked-follower-member',
    'stacked-leader-member',
    'stacked-two-machines',
  ],
  'external-etcd.txt': ['external-frozen'],
  'vip-power.txt': ['vip-haproxy', 'vip-keepalived', 'vip-split-brain'],
  'without-scheduler.txt': ['without-controller-manager', 'without-kube-proxy', 'without-kubelet'],
  'debug.txt': ['debug-tools', 'debugging-tasks'],
  'drain-budget.txt': ['drain'],
  'the other why-*.txt': ['why-circles', 'why-services', 'why-workloads'],
  'tests/topology/zones.full.test.ts': ['zones-three', 'zones-two'],
  'tests/cluster/': ['admission', 'jobs', 'priority', 'static-pods'],
  'tests/shell/kubectl/events.test.ts': ['events'],
  'the chapters on building and upgrading a cluster': ['administration-pages'],
};
const leftOut = new Set(Object.values(LEFT_OUT).flatMap((names) => names.map((n) => `${n}.txt`)));

testTranscripts(
  'Lab transcripts',
  new URL('lab/', import.meta.url),
  () => {
    const driver = new LabDriver();
    return withMasks((line) => driver.run(line));
  },
  (names) => sampled(names, { ci: (name) => !leftOut.has(name), deep: 14 }),
);
