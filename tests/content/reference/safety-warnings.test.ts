// These warnings protect a real cluster. The simulator passes the procedures without them, so no
// other test would notice if one were cut, folded away or moved below its step.
import { expect, test } from 'vitest';
import { readChangeRehearsals, readRehearsals } from '../../../src/runbooks/compose-rehearsal.ts';
import { formatSections, readRunbooks } from '../../../src/runbooks/runbooks.ts';
import { pageFiles, readPageSource } from '../../../src/curriculum/page-files.ts';

/** The warning's words, the text that it must precede, and part of its source's URL. */
type Warning = readonly [says: string, before: string, source?: string];

const PATCHES = 'control-plane-flags/#patches';
const KUBELET_CONFIG = 'kubeadm-reconfigure/#persisting-kubelet-reconfiguration';
const RUNS_TWICE = 'force-delete-stateful-set-pod/';
const THRESHOLDS = 'node-pressure-eviction/#hard-eviction-thresholds';
/** A chapter's checklist comes between its introduction and this. */
const TASKS = '<div slot="why">';

const join: Warning = ['add `--patches DIR` to the join command', "JOIN=''", PATCHES];
const upgrade: Warning[] = [
  ["kubeadm doesn't remember your patches", '```sh', PATCHES],
  ['overwrites `/var/lib/kubelet/config.yaml`', '```sh', KUBELET_CONFIG],
  ['Without `--patches DIR`, kubeadm drops', 'kubeadm upgrade apply "'],
];
const upgradeOthers: Warning = ['Without `--patches DIR`, kubeadm drops', 'kubeadm upgrade node $'];
const deadHost: Warning = ["confirm that it's powered off", 'kubectl delete node', RUNS_TWICE];
const deleteNode: Warning = ['only if the host is reset or powered off', 'kubectl delete node'];
const prune: Warning = ['delete old backups', '```sh', 'etcdserver/raft.go'];
const guard: Warning = ['stops nothing unless a majority answers', '| wc -l'];
const POWER_OFF = 'is powered off before you delete its Node';

/** By page and heading. A rehearsal includes only some of its runbook's steps. */
const warnings: Readonly<Record<string, readonly Warning[]>> = {
  'reference/kubeadm-runbooks/add-worker#Add the node': [join],
  'reference/kubeadm-runbooks/add-control-plane-node#Add the node': [join],
  'reference/kubeadm-runbooks/upgrade#What it destroys': upgrade,
  'reference/kubeadm-runbooks/upgrade#Upgrade the other control-plane nodes': [upgradeOthers],
  'reference/kubeadm-runbooks/remove-worker#Remove the node': [deleteNode],
  'reference/kubeadm-runbooks/remove-dead-worker#Remove the node': [deadHost],
  'reference/kubeadm-runbooks/remove-dead-control-plane-node#Remove the node': [deadHost],
  'reference/kubeadm-runbooks/remove-control-plane-node#Remove the node': [
    deleteNode,
    ['stop its API server before you remove', 'etcdctl member remove', 'ha-topology/'],
  ],
  'reference/runbooks/back-up/stacked#What it destroys': [prune],
  'reference/runbooks/restore/stacked#Start the cluster': [deadHost],
  'reference/runbooks/recover-quorum-lost-hosts/stacked#Save the surviving data': [
    ["confirm that it's powered off", 'etcdutl snapshot restore', RUNS_TWICE],
  ],
  'reference/runbooks/replace-member/stacked#Take the member out': [guard],
  'reference/runbooks/replace-host/stacked#Take the member out': [join, deadHost],
  'reference/kubelet#Key flags and settings': [
    ['overwrites `/var/lib/kubelet/config.yaml`', '| Setting', KUBELET_CONFIG],
  ],
  'reference/kubelet#Node-pressure eviction': [
    ['list all five', '| `nodefs.inodesFree` | 5%', THRESHOLDS],
    ['list all five', '| `imagefs.inodesFree` | 5%', THRESHOLDS],
  ],
  'reference/troubleshooting#DiskPressure': [['`df -i`', '```sh', THRESHOLDS]],
  'reference/troubleshooting#Metrics API not available': [
    ['`kubelet-config` ConfigMap too', 'Approve the', KUBELET_CONFIG],
    ['Check each request before', 'Approve the', 'kubelet-tls-bootstrapping/'],
    ['requester is `system:node:NODE`', 'Approve the'],
    ['Every DNS name and IP address belongs to that node', 'Approve the'],
  ],
  'reference/timeouts-and-defaults#Timeline of a dead node': [
    [POWER_OFF, 'To fail over sooner', RUNS_TWICE],
  ],
  'rehearse/add-node#Join the cluster': [join],
  'rehearse/upgrade-cluster#Upgrade the control plane on cp-1': upgrade,
  'rehearse/upgrade-cluster#Upgrade the kubelet on worker-1': [upgradeOthers],
  'rehearse/remove-node#Drain the node': [
    ["they may still be running, so don't force", '## Reset'],
  ],
  'rehearse/remove-node#Reset the host and delete the Node': [deleteNode],
  'rehearse/back-up-etcd#Archive the certificates': [prune],
  'rehearse/replace-etcd-member#Stop etcd on the failed host': [guard],
  'rehearse/single-to-ha#Risks': [['`--patches DIR` to every upgrade', '## Check the', PATCHES]],
  'rehearse/rotate-ca#Risks': [["cut off the key's holder", '## Back up', 'rbac-good-practices/']],
  'rehearse/rotate-ca#Stop trusting the old CA': [
    ["If the key has leaked, don't wait", 'wait a few days', 'authentication-mechanisms/'],
  ],
  'upgrade#Upgrade the first control-plane node': [
    ['unless you pass `--patches`', TASKS, PATCHES],
    ["overwrites the kubelet's `config.yaml`", TASKS, KUBELET_CONFIG],
  ],
  'stacked#Replace a failed control-plane node': [[POWER_OFF, TASKS, RUNS_TWICE]],
  'build-stacked#Replace a dead control-plane node': [[POWER_OFF, TASKS, RUNS_TWICE]],
  'storage#Force deletion': [['confirm that its node is powered off', '<Tangent', RUNS_TWICE]],
  'backup#In production': [['Delete old backups from the node', '</StepperPage>']],
};

const composed = new Map([
  ...[...readRehearsals(), ...readChangeRehearsals()].map(
    ({ name, text }) => [`rehearse/${name}`, text] as const,
  ),
  ...readRunbooks().map(({ sections, slug }) => [slug, formatSections(sections)] as const),
]);

/** A page from a heading on, as one line and without its folds. */
function readFrom(place: string): string {
  const [page = '', heading] = place.split('#');
  const [, text = ''] = (composed.get(page) ?? readPageSource(page)).split(`## ${heading}\n`);
  return text.replaceAll(/<details.*?<\/details>/gs, '').replaceAll(/\s+/g, ' ');
}

test.each(Object.entries(warnings))('%s warns before the harmful step', (place, expected) => {
  const text = readFrom(place);
  for (const [says, before, source] of expected) {
    expect(text).toContain(before);
    const above = text.slice(0, text.indexOf(before));
    expect(above).toContain(says);
    if (source) expect(above).toContain(source);
  }
});

test('every runbook that restarts a kubelet with stop_pods says to check its certificate', () => {
  const users = [...composed].filter(
    ([slug, text]) => slug.startsWith('reference/') && text.includes('stop_pods()'),
  );
  expect(users).not.toEqual([]);
  const warns = (text: string): boolean => /certificate has expired.*stop_pods\(\)/s.test(text);
  expect(users.filter(([, text]) => !warns(text)).map(([slug]) => slug)).toEqual([]);
});

test('no page has a wait that ends at once if pgrep is missing', () => {
  const texts = [...composed.values(), ...[...pageFiles.keys()].map(readPageSource)];
  expect(texts.flatMap((text) => text.match(/(?:while|retry.*!) pgrep.*/g) ?? [])).toEqual([]);
});
