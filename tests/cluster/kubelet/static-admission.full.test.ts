import { beforeAll, expect, test } from 'vitest';
import { LabDriver } from '../../transcripts/lab-driver.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const SCHEDULER = `${MANIFESTS}/kube-scheduler.yaml`;

const lab = new LabDriver();
const type = (line: string): string => lab.run(`$ ${line}`).join('\n');
const why = (subject: string): string => lab.run(`! why ${subject}`).join('\n');

function manifestOf(name: string, cpu: string, rest: object = {}): string {
  const containers = [{ name, image: 'nginx', resources: { requests: { cpu } } }];
  const spec = { containers, ...rest };
  return JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec });
}

function addStaticPod(name: string, cpu: string, rest: object = {}): void {
  type(`echo '${manifestOf(name, cpu, rest)}' > pod.json`);
  type(`scp pod.json worker-1:${MANIFESTS}/${name}.json; sleep 15`);
}

beforeAll(() => void lab.run('! open playground/stacked-1-2'));

test('a static pod whose host port is taken gets an event and a log line, but no mirror pod', () => {
  const rename = 's/^  name: kube-scheduler/  name: other/';
  type(`ssh cp-1 "sed '${rename}' ${SCHEDULER} > ${MANIFESTS}/other.yaml"; sleep 45`);
  expect(type('ssh cp-1 crictl pods')).not.toContain('other-cp-1');
  expect(type('kubectl get pods -A')).not.toContain('other-cp-1');
  expect(type('kubectl get events -n kube-system')).toMatch(/Warning +NodePorts +pod\/other-cp-1/);
  // The rescans of the directory don't try again.
  expect(type('ssh cp-1 journalctl -u kubelet').match(/Pod admission denied.*/g)).toEqual([
    expect.stringContaining('pod="kube-system/other-cp-1" reason="NodePorts"'),
  ]);
  for (const subject of ['pod/other-cp-1 -n kube-system', 'cp-1']) {
    expect(why(subject)).toContain('kube-scheduler-cp-1 already has one of its host ports');
    expect(why(subject)).toMatch(/^Cause:.*other\.yaml/m);
  }
  type(`ssh cp-1 rm ${MANIFESTS}/other.yaml; sleep 2`);
  expect(why('cp-1')).not.toContain('rejected');
});

test.each(['true', 'systemctl restart kubelet'])(
  'an edit that can’t be admitted fails the old mirror pod until it’s undone (then: %s)',
  (then) => {
    const get = 'kubectl get pod kube-scheduler-cp-1 -n kube-system';
    type(`ssh cp-1 "sed -i 's/cpu: 100m/cpu: 40/' ${SCHEDULER}; ${then}"; sleep 20`);
    expect(type('ssh cp-1 crictl ps')).not.toContain('kube-scheduler');
    expect(type(get)).toMatch(/0\/1 +UnexpectedAdmissionError/);
    expect(type(`${get} -o jsonpath={.status.message}`)).toMatch(
      /no set of running pods found to reclaim resources: \[\(res: cpu, q: \d+\), \]/,
    );
    for (const subject of ['cp-1/kube-scheduler', 'pod/kube-scheduler-cp-1 -n kube-system']) {
      expect(why(subject)).toContain('the node doesn’t have enough CPU');
      expect(why(subject)).toMatch(/^Cause:.*cpu: 40/m);
    }
    type(`ssh cp-1 "sed -i 's/cpu: 40/cpu: 100m/' ${SCHEDULER}"; sleep 40`);
    expect(type(get)).toMatch(/1\/1 +Running/);
  },
);

test('a static pod needs its node selector to match when its manifest is read', () => {
  addStaticPod('picky', '0', { nodeSelector: { disk: 'ssd' } });
  expect(why('pod/picky-worker-1')).toMatch(/^Cause:.*picky\.json/m);
  type('kubectl label node worker-1 disk=ssd');
  addStaticPod('later', '0', { nodeSelector: { disk: 'ssd' } });
  const pods = type('sleep 20; kubectl get pods');
  expect(pods).toMatch(/later-worker-1 +1\/1/);
  expect(pods).not.toContain('picky');
});

test('a static pod preempts the smallest pod that frees enough', () => {
  const allocatable = type('kubectl get node worker-1 -o jsonpath={.status.allocatable.cpu}');
  const cpus = Number.parseInt(allocatable);
  for (const [name, cpu] of Object.entries({ tiny: '50m', medium: '300m', large: '400m' })) {
    type(`echo '${manifestOf(name, cpu, { nodeName: 'worker-1' })}' | kubectl create -f -`);
  }
  type('sleep 10');
  addStaticPod('agent', `${cpus * 1_000 - 600}m`);
  const pods = type('kubectl get pods');
  for (const name of ['agent-worker-1', 'tiny', 'large']) {
    expect(pods).toMatch(new RegExp(`^${name} +1/1 +Running`, 'm'));
  }
  expect(type('kubectl get pod medium -o jsonpath={.status.reason}')).toContain('Preempting');
  expect(why('pod/medium')).toContain('to make room for a critical pod');
});
