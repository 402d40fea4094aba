import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { lesson } from '../../../labs/lessons/upgrade/lesson.ts';
import { checkSkew } from '../../../labs/shell/kubeadm/commands/upgrade/policy.ts';
import {
  externalTopology,
  stackedTopology,
  withKubeadm,
  withVersion,
  type TopologySpec,
} from '../../../labs/topology/spec.ts';
import { withKubeletClientRule, withRuntimeWarning } from '../../fidelity/kubeadm/recording.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';

/* The tests of each group share one cluster, and each continues where the last one stopped. */

const MANIFESTS = '/etc/kubernetes/manifests';
const APPLY = 'kubeadm upgrade apply v1.36.3';
const INSTALL =
  'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-mark unhold kubeadm && ' +
  'apt-get update && apt-get install -y kubeadm="1.36.3-*" && apt-mark hold kubeadm';

const lab = new LabDriver();
const say = (line: string): string =>
  lab
    .run(`$ ${line}`)
    .filter((text) => !text.startsWith('… '))
    .join('\n');
const tags = (): string => say(`cat ${MANIFESTS}/kube-* | grep -o 'v1\\.3.' | xargs`);

function open(topology: TopologySpec): void {
  // The steps highlight hosts that these smaller clusters don't have.
  const steps = lesson.words.steps.map((step) => ({ ...step, highlight: [] }));
  const words = { ...lesson.words, steps };
  lab.openLesson({ ...lesson, words, topology: withVersion(withKubeadm(topology), 'previous') });
  lab.run('! on cp-1');
}

function editConfigMap(name: string, script: string): void {
  say(`kubectl -n kube-system get cm ${name} -o yaml | sed '${script}' | kubectl replace -f -`);
}

/**
 * Adapts the recording to the lab's versions. It upgrades 1.34.0 to 1.34.3, and its attempts at
 * 1.36.0 and 1.34.9 fail. Its worker had no kube-proxy pod, which caused a warning about that pod's
 * ConfigMap.
 */
function translate(recording: string): string {
  return withRuntimeWarning(withKubeletClientRule(recording))
    .replace(/^.*No kubeproxy.config.*\n/m, '')
    .replaceAll('1.36.0', '1.38.0')
    .replace('(36 > 34)', '(38 > 36)')
    .replaceAll('1.34.0', '1.35.7')
    .replaceAll(/1\.34\.(?=\d)/g, '1.36.')
    .replaceAll('v1.34 series', 'v1.35 series')
    .replaceAll('postupgrade.go:116', 'postupgrade.go:105')
    .replaceAll('3.6.5-0', '3.6.8-0')
    .replaceAll('v1.12.1', 'v1.14.2');
}

/** The recorded API servers were always 1.34.3, whatever their manifests said. */
function mask(text: string): string {
  return text
    .replace(/Cluster version: v.*/, 'Cluster version')
    .replace(/^W\d{4} \S+ +\d+/gm, 'W')
    .replace(/(?<=manifests|config|etcd)[\d-]{6,}/g, 'N')
    .replace(/ +/g, ' ')
    .trim();
}

describe('with stacked etcd', () => {
  beforeAll(() => open(stackedTopology(2, 1)));

  test('the old kubeadm offers no new minor version, and refuses to install one', () => {
    expect(say('kubeadm upgrade plan')).toMatch(/to: stable-1\.35\n[^]*series: v1\.35\.7\s*$/);
    expect(say('kubeadm upgrade plan v1.36.3')).toContain('you have to update kubeadm to v1.36.3');
    expect(say(`${APPLY} -f`)).toContain('higher than the kubeadm minor release (36 > 35)');
    for (const node of ['cp-1', 'cp-2', 'worker-1']) say(`ssh ${node} '${INSTALL}'`);
  });

  test.each([
    ['kubeadm upgrade apply', 'Required arguments: [version]'],
    ['kubeadm upgrade apply 1.36', `version "1.36" doesn't match patterns`],
    [`${APPLY} --dry-run`, '--dry-run is not simulated'],
    [`${APPLY} --config x.yaml`, '--config is not simulated'],
    [`${APPLY} --ignore-preflight-errors=all,CreateJob`, "don't specify individual checks"],
    [`echo n | ${APPLY}`, "won't proceed"],
    ['kubeadm upgrade apply v1.36.9 -f', '[ERROR ImagePull]'],
    ['ssh worker-1 kubeadm upgrade plan', 'failed to load admin kubeconfig'],
  ])('`%s` fails without changing anything', (line, error) => {
    expect(say(line)).toContain(error);
    expect(tags()).toBe('v1.35 v1.35 v1.35');
  });

  test('plan, diff, apply and node match the recording', () => {
    // Make etcd's flags those of a node that ran `kubeadm init`, which lists only itself as a peer.
    say(`sed -i '/cluster-state=/d; s/\\(initial-cluster=[^,]*\\),.*/\\1/' ${MANIFESTS}/etcd.yaml`);
    editConfigMap('kube-proxy', 's/mode: ""/mode: iptables/');
    say('sleep 40');
    const recording = readFileSync(new URL('recorded/live-upgrade.txt', import.meta.url), 'utf8');
    for (const entry of translate(recording).split(/^(?=\$ |# on )/m)) {
      const [line = '', ...output] = entry.split('\n');
      if (line.startsWith('# on ')) lab.run(`! ${line.slice(2)}`);
      else {
        const printed = say(`{ ${line.slice(2)}; } 2>&1 || echo "[exit $?]"`);
        const [actual, expected] = [printed, output.join('\n')].map((text) =>
          line.includes('find') ? mask(text).split('\n').sort() : mask(text),
        );
        expect.soft(actual, line).toEqual(expected);
      }
    }
  });

  test('kube-proxy is upgraded and keeps its configuration, but kubelets aren’t upgraded', () => {
    lab.run('! on cp-1');
    expect(say('kubectl -n kube-system get ds kube-proxy -o wide')).toContain('proxy:v1.36.3');
    expect(say('kubectl -n kube-system get cm kube-proxy -o yaml')).toContain('mode: iptables');
    expect(say('kubectl get nodes | grep -c v1.35.7')).toBe('3');
  });

  test('a worker isn’t upgraded while its container runtime is down', () => {
    const output = say("ssh worker-1 'systemctl stop containerd; kubeadm upgrade node'");
    expect(output).toContain('[ERROR ContainerRuntimeVersion]: could not connect');
    expect(output).not.toContain('kubelet-config');
  });
});

describe('with external etcd', () => {
  const serial = (): string =>
    say('openssl x509 -noout -serial -in /etc/kubernetes/pki/apiserver.crt');

  beforeAll(() => {
    open(externalTopology(1, 1, 1));
    say(INSTALL);
  });

  test('an unhealthy cluster is refused', () => {
    say(`mv ${MANIFESTS}/kube-scheduler.yaml .; sleep 5`);
    expect(say(`${APPLY} -y`)).toMatch(/ERROR CreateJob.* in 1m0s[^]*ERROR StaticPodManifest/);
    say(`mv kube-scheduler.yaml ${MANIFESTS}; sleep 20`);
  });

  test('the old manifest is restored if the kubelet doesn’t start the new one', () => {
    const line = `${APPLY} --skip-phases=preflight --certificate-renewal=false`;
    const before = serial();
    expect(say(`systemctl stop kubelet; ${line}`)).toContain(
      'earlier state. Errors faced: static Pod hash for component kube-apiserver on Node cp-1',
    );
    expect([tags(), serial()]).toEqual(['v1.35 v1.35 v1.35', before]);
    expect(say('kubeadm upgrade plan')).toContain('NotReady control-planes in the cluster: [cp-1]');
    say('systemctl start kubelet; sleep 30');
  });

  test('an upgrade can be rerun after a power cut, and keeps only ConfigMap settings', () => {
    const before = serial();
    say(`sed -i 's/^    - kube-scheduler$/&\\n    - --v=3/' ${MANIFESTS}/kube-scheduler.yaml`);
    editConfigMap(
      'kubeadm-config',
      's/scheduler: {}/scheduler: {extraArgs: [{name: v, value: "2"}]}/',
    );
    editConfigMap('kubelet-config', 's/^    kind: KubeletConfiguration/&\\n    maxPods: 50/');
    const swapped = `until grep -q v1.36 ${MANIFESTS}/kube-apiserver.yaml; do sleep 0.2; done`;
    say(`sleep 30; ${APPLY} -y >/dev/null & ${swapped}; kill $!`);
    for (const line of ['power-off cp-1', 'wait 1s', 'power-on cp-1', 'wait 90s'])
      lab.run(`! ${line}`);
    expect(tags()).toBe('v1.36 v1.35 v1.35');
    const output = say(`${APPLY} -y`);
    expect(output).toMatch(/manifests of kube-apiserver are equal[^]*addon: kube-proxy[^]*SUCCESS/);
    expect(output).not.toContain('"etcd"');
    expect(tags()).toBe('v1.36 v1.36 v1.36');
    expect(serial()).not.toBe(before);
    expect(say(`grep -o -- --v=. ${MANIFESTS}/kube-scheduler.yaml`)).toBe('--v=2');
    expect(say('grep maxPods /var/lib/kubelet/config.yaml')).toBe('maxPods: 50');
    expect(say('ls /etc/kubernetes/tmp')).toMatch(/kubeadm-kubelet-config-\d{4}(-\d\d){5}/);
  });

  test('diff and node each warn once about another authorization-mode', () => {
    const extraArgs = '[{name: authorization-mode, value: "RBAC,Node"}]';
    editConfigMap('kubeadm-config', `s/apiServer: {}/apiServer: {extraArgs: ${extraArgs}}/`);
    for (const line of ['kubeadm upgrade diff v1.36.3', 'kubeadm upgrade node phase control-plane'])
      expect(say(line).match(/"Node,RBAC"; using "RBAC,Node"/g), line).toHaveLength(1);
  });
});

test.each([
  ['v1.36.3', 'v1.35.7', 'v1.33.0', 0, 0],
  ['v1.36.3', 'v1.35.7', 'v1.32.9', 0, 1],
  ['v1.36.3', 'v1.34.0', 'v1.34.0', 1, 0],
  ['v1.35.7', 'v1.36.3', 'v1.35.7', 0, 1],
  ['v1.34.0', 'v1.36.3', 'v1.34.0', 2, 1],
])(
  'checks version skew for an upgrade to %s from %s with a %s kubelet',
  (target, cluster, kubelet, ...counts) => {
    const errors = checkSkew({ target, cluster, kubeadm: 'v1.36.3', kubelets: [kubelet] });
    expect([errors.fatal.length, errors.skippable.length]).toEqual(counts);
  },
);
