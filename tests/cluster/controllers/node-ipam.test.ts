import { expect, test } from 'vitest';
import type { Event } from '../../../labs/cluster/api/index.ts';
import { parseFlags } from '../../../labs/cluster/controllers/flags.ts';
import { ControlLab } from './control-lab.ts';

/* Flags that make the controller manager give each node a pod CIDR from `range`. */

const flags = (range: string): string[] => ['--allocate-node-cidrs', `--cluster-cidr=${range}`];

function rangeOf(lab: ControlLab, name: string): string | undefined {
  const { podCIDR, podCIDRs } = lab.nodeNamed(name).spec ?? {};
  expect(podCIDRs).toEqual(podCIDR === undefined ? undefined : [podCIDR]);
  return podCIDR;
}

test('nodes get pod CIDRs in order, and keep them across a controller restart', () => {
  const lab = new ControlLab('ranges').start();
  const manager = lab.startManager(lab.node, ...flags('10.244.0.0/16'));
  lab.run(5);
  for (const name of ['n1', 'n2']) {
    lab.startKubelet(name);
    lab.run(2);
  }
  expect(['n1', 'n2'].map((name) => rangeOf(lab, name))).toEqual([
    '10.244.0.0/24',
    '10.244.1.0/24',
  ]);
  expect(manager.log.text).toContain('"Set node PodCIDR" logger="node-ipam-controller" node="n1"');
  manager.process.signal('SIGKILL');
  // n0 joins while the controller is down. It sorts first, so it is processed first.
  lab.startKubelet('n0');
  lab.run(2);
  lab.startManager(lab.node, ...flags('10.244.0.0/16'));
  lab.run(30);
  expect(['n0', 'n1', 'n2'].map((name) => rangeOf(lab, name))).toEqual([
    '10.244.2.0/24',
    '10.244.0.0/24',
    '10.244.1.0/24',
  ]);
});

test('when no CIDR is free, a node waits until another is deleted', () => {
  const lab = new ControlLab('few ranges').start();
  lab.startManager(lab.node, ...flags('10.244.0.0/23'));
  lab.run(5);
  for (const name of ['n1', 'n2', 'n3']) {
    lab.startKubelet(name);
    lab.run(2);
  }
  expect(rangeOf(lab, 'n3')).toBeUndefined();
  const reasons = lab.list<Event>('/api/v1/events').map(({ reason }) => reason);
  expect(reasons).toContain('CIDRNotAvailable');
  lab.request('DELETE', '/api/v1/nodes/n1');
  lab.run(30);
  expect(rangeOf(lab, 'n3')).toBe('10.244.0.0/24');
});

test('nodes get no pod CIDR without --allocate-node-cidrs', () => {
  const lab = new ControlLab('no ranges').start();
  lab.startManager();
  lab.startKubelet('n1');
  lab.run(10);
  expect(rangeOf(lab, 'n1')).toBeUndefined();
});

test('parses and validates the CIDR flags', () => {
  const parse = (...words: string[]) => parseFlags(['kube-controller-manager', ...words]);
  expect(parse(...flags('10.244.0.0/16'), '--node-cidr-mask-size=26')).toMatchObject({
    nodeRanges: { cluster: { address: '10.244.0.0', prefixLength: 16 }, prefixLength: 26 },
  });
  expect(parse(...flags('pods'))).toEqual({ problem: 'invalid CIDR address: pods' });
  const problem = expect.stringMatching(/^controller: invalid --cluster-cidr, mask size/);
  expect(parse(...flags('10.244.0.0/25'))).toEqual({ problem });
});
