// These warnings protect a real cluster. The simulator passes the procedures without them, so no
// other test would notice if one were cut, folded away or moved below its step.
import { describe, expect, test } from 'vitest';
import { readChangeRehearsals, readRehearsals } from '../../../src/runbooks/compose-rehearsal.ts';
import { formatSections, readRunbooks } from '../../../src/runbooks/runbooks.ts';
import { topologies } from '../../../src/runbooks/topologies.ts';
import { pageFiles, readPageSource } from '../../../src/curriculum/page-files.ts';

/** The warning's words, the text that it must precede, and part of its source's URL. */
type Warning = readonly [says: string, before: string, source?: string];

const PATCHES = 'control-plane-flags/#patches';
const KUBELET_CONFIG = 'kubeadm-reconfigure/#persisting-kubelet-reconfiguration';
const RUNS_TWICE = 'force-delete-stateful-set-pod/';
const THRESHOLDS = 'node-pressure-eviction/#hard-eviction-thresholds';
/** A chapter's checklist comes between its introduction and this. */
const TASKS = '<div slot="why">';

const WRONG_RUNBOOK: Warning = ['this is the wrong runbook', 'stop_pods kube-apiserver'];
const join: Warning = ['add `--patches DIR` to the join command', 'JOIN= ', PATCHES];
const upgrade: Warning[] = [
  ['drops any edits that you made', '```sh'],
  ['overwrites `/var/lib/kubelet/config.yaml`', '```sh', KUBELET_CONFIG],
];
const patches: Warning[] = [
  ["kubeadm doesn't remember your patches", '```sh', PATCHES],
  ['Without `--patches DIR`, kubeadm drops', '```sh'],
];
const deadHost: Warning = ["confirm that it's powered off", 'kubectl delete node', RUNS_TWICE];
const deleteNode: Warning = ['only if the host is reset or powered off', 'kubectl delete node'];
const prune: Warning = ['delete old backups', '```sh', 'etcdserver/raft.go'];
const guard: Warning = ['stops nothing unless a majority answers', 'check_others_have_quorum &&'];
const POWER_OFF = 'is powered off before you delete its Node';
const ONLY_QUORUM = 'kubernetes/pull/138403';
const KUBELET_SKEW = 'version-skew-policy/#kubelet';
const OLD_KUBECONFIG = 'kubeadm-certs/#admin-certificate-copy';
const ETCD_HEALTH = 'reference/etcd/#health-check';
const PAGE_END = '</StepperPage>';
const FIRST_COMMANDS = 'title="First commands"';
const oldEtcd: Warning = ['must run 3.6.11 or later', '```sh', 'kubernetes-1-37/'];
const UNMOUNTED = "disk didn't mount looks as if it had lost its data";
const UNFINISHED = "didn't restart the control plane";
const renewal: Warning[] = [
  ["If nothing has expired on any node, don't renew**, and restart nothing", 'certs renew all'],
  ['If any prints `ok`, restart one node at a time', 'systemctl stop kubelet'],
  ['stays down, bring it back before you restart another', 'systemctl stop kubelet'],
];
const unfinished: Warning = ['unless [a renewal was left unfinished]', FIRST_COMMANDS];

const ifNothingExpired: Warning[] = [
  ["If nothing has expired on any node, don't renew", UNFINISHED],
  [UNFINISHED, 'prints an old time. Skip to'],
  ['prints an old time. Skip to', 'Otherwise, restart nothing'],
  ['Otherwise, restart nothing', 'kubeadm certs renew all'],
  ['If that works, fix the load balancer', 'kubeadm certs renew all'],
];

/** What to do about another result than the expected one. These are in that result's fold. */
const remedies: Readonly<Record<string, readonly Warning[]>> = {
  'reference/runbooks/recover-from-nospace/stacked#Make room': [
    ["First [check the kubelet's client certificate]", '`systemctl restart kubelet`'],
  ],
  'reference/runbooks/restore/stacked#Start the cluster': [deadHost],
  'reference/runbooks/restore-lost-hosts/stacked#Stop the cluster': [
    ['on **each of those hosts**', 'move the `kube-*.yaml` manifests'],
    ['never start a member that lost its data', 'Some, but not a majority'],
  ],
  'reference/kubeadm-runbooks/renew-expired-certificates#When to use it': ifNothingExpired,
  'rehearse/renew-certificates#Renew the certificates': ifNothingExpired,
};

/** By page and heading. A rehearsal includes only some of its runbook's steps. */
const warnings: Readonly<Record<string, readonly Warning[]>> = {
  'reference/kubeadm-runbooks/add-worker#Add the node': [join],
  'reference/kubeadm-runbooks/add-control-plane-node#Add the node': [join],
  'reference/kubeadm-runbooks/upgrade#What it destroys': upgrade,
  'reference/kubeadm-runbooks/upgrade#Set up': patches,
  'reference/kubeadm-runbooks/remove-worker#Remove the node': [deleteNode],
  'reference/kubeadm-runbooks/remove-dead-worker#Remove the node': [deadHost],
  'reference/kubeadm-runbooks/remove-dead-control-plane-node#Remove the node': [deadHost],
  'reference/kubeadm-runbooks/remove-control-plane-node#Remove the node': [
    deleteNode,
    ['stop its API server before you remove', 'etcdctl member remove', 'ha-topology/'],
  ],
  'reference/runbooks/back-up/stacked#What it destroys': [
    prune,
    ['a job that has stopped reports no error', '```sh'],
    ['stop if its copy off the cluster fails', '```sh'],
  ],
  'reference/kubeadm-runbooks/renew-expired-certificates#If a wait gives up': [
    ['Before you restart a kubelet, [check its client certificate]', '<details'],
  ],
  'reference/runbooks/restore/stacked#What it destroys': [
    ['move the manifests to `/etc/kubernetes/stopped` before its kubelet starts', '```sh'],
    ['rebuilt the cluster without some lost hosts, leave those out', '```sh'],
  ],
  'reference/runbooks/replace-host/stacked#Add the new host': [
    ['copy every extra file that its manifests mount', 'kubeadm token create'],
    ["Don't copy kubeadm's own certificates", 'kubeadm token create'],
  ],
  'reference/runbooks/recover-quorum-lost-hosts/stacked#Save the surviving data': [
    ["confirm that it's powered off", 'etcdutl snapshot restore', RUNS_TWICE],
    ['Compare keys only with `etcdutl` 3.6 or later', 'copy_snapshot "'],
  ],
  'reference/runbooks/replace-member/stacked#Take the member out': [
    guard,
    ['`member count is unequal`', 'fix that instead'],
    ['SIGKILL', 'stop_pods etcd'],
    ["even if you can't stop it yet", 'systemctl restart haproxy'],
    ['closes every connection through it', 'systemctl restart haproxy'],
  ],
  'reference/runbooks/replace-host/stacked#Take the member out': [join, deadHost],
  'reference/kubeadm-runbooks/upgrade#Check what kubeadm would undo': [
    ['has changed`, upgrade no other node', 'kubeadm upgrade node $'],
  ],
  'reference/kubeadm-runbooks/upgrade#Finish': [
    ["doesn't renew its certificates", 'kubeadm certs check-expiration', 'upgrade/staticpods.go'],
    ['fewer days left than `apiserver`', 'How to go back', 'kubeadm-runbooks/renew-certificates/'],
  ],
  'reference/kubeadm-runbooks/upgrade#When to use it': [oldEtcd],
  'reference/kubeadm-runbooks/renew-expired-certificates#When to use it': [
    ['An old kubeconfig causes `Unauthorized` too', '```sh', OLD_KUBECONFIG],
    ...renewal,
    ["do that first, or the restarted API servers can't reach etcd", '```sh'],
    ["can't catch a paste on several nodes at once", 'check_restart && retry'],
  ],
  'reference/kubeadm-runbooks/renew-certificates#How to go back': [
    ['check that the other members are healthy', '```sh'],
  ],
  'reference/kubeadm-runbooks#Renew certificates': [['restart nothing yet', '<Choice']],
  'reference/kubeadm-runbooks#Upgrade the cluster': [['3.6.11', '<Choice', 'kubernetes-1-37/']],
  'reference/runbooks#Before you start': [[UNMOUNTED, '<Choice']],
  'reference/runbooks/check-health/stacked#Check the cluster': [
    [UNMOUNTED, 'How to go back'],
    ["don't restart the workers' kubelets", 'How to go back'],
  ],
  'reference/runbooks/restore/stacked#Stop the cluster': [WRONG_RUNBOOK],
  'reference/runbooks/restore-lost-hosts/stacked#Stop the cluster': [
    WRONG_RUNBOOK,
    ["a disk didn't mount may still have its data", 'reimage it before'],
    ['stop, and [choose a runbook again]', 'reimage it before'],
    ['two clusters would accept writes', 'etcdutl snapshot restore'],
    ["Don't repeat the check once the control plane is running", 'Start the control plane ```'],
    ["Don't just disarm one", "Restart the API's clients"],
    ["damaged WAL or database on this disk doesn't count", 'Go on only if no member has its data'],
  ],
  'reference/kubernetes-1-37#Required before you upgrade': [
    ['every etcd member is healthy', '### Prepare etcd', ETCD_HEALTH],
  ],
  'reference/kubernetes-1-37#Prepare etcd': [
    ['one node at a time', '`image` tag in `/etc/kubernetes/manifests/etcd.yaml`'],
    ['endpoint status', 'before the next node', ETCD_HEALTH],
  ],
  'reference/etcd#Key flags and settings': [["resets the data directory's `hostPath`", '| Flag']],
  'reference/kube-proxy#Key flags and settings': [['replaces the DaemonSet', '| Flag']],
  'reference/troubleshooting#Nodes show the old version after an upgrade': [
    ['stop if one is unhealthy', FIRST_COMMANDS, ETCD_HEALTH],
  ],
  'reference/troubleshooting#x509: certificate has expired or is not yet valid': [
    ["don't renew or restart anything", FIRST_COMMANDS],
    unfinished,
  ],
  'reference/troubleshooting#You must be logged in to the server (Unauthorized)': [
    ["don't renew or restart anything", FIRST_COMMANDS, OLD_KUBECONFIG],
    unfinished,
  ],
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
  'rehearse/renew-certificates#Renew the certificates': renewal,
  'rehearse/upgrade-cluster#Upgrade the control plane on cp-1': upgrade,
  'rehearse/upgrade-cluster#Before you start': patches,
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
    ["check etcd's data directory and kube-proxy", TASKS, '#check-what-kubeadm-would-undo'],
    ['stop if one is unhealthy', TASKS, ETCD_HEALTH],
  ],
  'upgrade#Plan the upgrade': [['must run 3.6.11 or later', PAGE_END, 'kubernetes-1-37/']],
  'upgrade#Upgrade the other control-plane nodes': [["another node's etcd member is down", TASKS]],
  'upgrade#Drain and upgrade the kubelets': [['check every member before each node', TASKS]],
  'upgrade#In production': [
    ['only checks for a quorum', PAGE_END, ONLY_QUORUM],
    ["etcd's `hostPath`, kubeadm resets it", PAGE_END],
    ['turns kube-proxy back on', PAGE_END, 'enabling-ebpf'],
    ["the runbook's checks", PAGE_END, '#check-what-kubeadm-would-undo'],
  ],
  'certificates#Renew the certificates': [['shows nothing expired on any node', TASKS]],
  'stacked#Replace a failed control-plane node': [[POWER_OFF, TASKS, RUNS_TWICE]],
  'build-stacked#Replace a dead control-plane node': [[POWER_OFF, TASKS, RUNS_TWICE]],
  'storage#Force deletion': [['confirm that its node is powered off', '<Tangent', RUNS_TWICE]],
  'backup#In production': [
    ['Delete old backups from the node', PAGE_END],
    ["check that etcd's disk is mounted", PAGE_END, 'runbooks/restore/stacked/) from the top'],
    ['the next upgrade resets it', PAGE_END],
  ],
};

const composed = new Map([
  ...[...readRehearsals(), ...readChangeRehearsals()].map(
    ({ name, text }) => [`rehearse/${name}`, text] as const,
  ),
  ...readRunbooks().map(({ sections, slug }) => [slug, formatSections(sections)] as const),
]);

/** A page from a heading on. */
function readFrom(place: string): string {
  const [page = '', heading] = place.split('#');
  const [, text = ''] = (composed.get(page) ?? readPageSource(page)).split(`## ${heading}\n`);
  return text;
}

/** As one line, and without its folds. */
function flatten(text: string): string {
  return joinLines(text.replaceAll(/(?<=<(details|Tangent)).*?<\/\1>/gs, ''));
}

function joinLines(text: string): string {
  return text.replaceAll(/\s+/g, ' ');
}

test.each(Object.entries(warnings))('%s warns before the harmful step', (place, expected) => {
  expectInOrder(flatten(readFrom(place)), expected);
});

test.each(Object.entries(remedies))('%s warns before a harmful remedy', (place, expected) => {
  expectInOrder(joinLines(readFrom(place)), expected);
});

function expectInOrder(text: string, expected: readonly Warning[]): void {
  for (const [says, before, source] of expected) {
    expect(text).toContain(before);
    const above = text.slice(0, text.indexOf(before));
    expect(above).toContain(says);
    if (source) expect(above).toContain(source);
  }
}

/** Asserts that each of a page's commands has the warning between it and the one before. */
function expectEachWarned(text: string, command: string, warning: readonly string[]): void {
  const leadUps = flatten(text).split(command).slice(0, -1);
  expect(leadUps, command).not.toEqual([]);
  for (const leadUp of leadUps) {
    for (const words of warning) expect(leadUp, `before ${command}`).toContain(words);
  }
}

describe.each(['reference/kubeadm-runbooks/upgrade', 'rehearse/upgrade-cluster'])('%s', (page) => {
  const text = composed.get(page)!;

  test('checks etcd’s version and directory, and kube-proxy, before the first node', () => {
    const [intro = ''] = flatten(text).split('```sh');
    expect(intro).toMatch(/kubernetes-1-37\/.*With stacked etcd.*must run 3\.6\.11 or later/);
    expectEachWarned(text, 'kubeadm upgrade apply "', [
      'kubeadm resets a data directory that was changed by hand',
      'phases/upgrade/staticpods.go',
      "isn't the live data, so rely on [your own snapshot]",
      'kubeadm turns kube-proxy back on',
      'enabling-ebpf',
      ONLY_QUORUM,
      KUBELET_SKEW,
    ]);
    for (const remedy of ['phases/etcd/local.go', 'with `proxy: {disabled: true}`']) {
      expect(text).toContain(remedy);
    }
  });

  // kubeadm-checks.full.test.ts shows what each of these checks refuses.
  test.each([
    [/kubeadm upgrade (?:apply "|node \$)/, 'check_upgrade &&'],
    [/systemctl restart kubelet/, 'check_kubelet_upgrade &&'],
    [/kubectl drain/, 'check_api_versions &&'],
  ])('every block with %s has its check', (command, check) => {
    const blocks = text.match(/^```sh .*?^```/gms)!.filter((block) => command.test(block));
    expect(blocks).not.toEqual([]);
    for (const block of blocks) expect(block.split(command)[0]).toContain(check);
  });
});

test('no runbook has an example version that could be pasted by mistake', () => {
  const texts = readRunbooks().map(({ sections }) => formatSections(sections));
  const lines = texts.flatMap((text) => text.match(/^VERSION=.*/gm) ?? []);
  expect([...new Set(lines)]).toEqual(['VERSION=']);
});

test('every runbook that installs a new node asks for the cluster’s version', () => {
  const command = 'apt-get install -y kubeadm="${VERSION:?}-*" kubelet';
  const texts = [...composed.values()].filter((text) => text.includes(command));
  expect(texts).not.toEqual([]);
  for (const text of texts) {
    expectEachWarned(text, command, ['the version that the control plane runs', KUBELET_SKEW]);
  }
});

test.each([
  ['restore', 'etcdutl snapshot restore'],
  ['restore-lost-hosts', 'etcdutl snapshot restore'],
  ['recover-quorum', 'etcdutl snapshot restore'],
  ['recover-quorum-lost-hosts', 'etcdutl snapshot restore'],
  ['recover-diverged', 'etcdutl snapshot restore'],
  ['replace-member', 'OLD=${DATA:?}-failed'],
])('%s looks for an unmounted disk, with etcd stopped, before `%s`', (name, command) => {
  for (const topology of topologies) {
    const text = composed.get(`reference/runbooks/${name}/${topology.name}`)!;
    const afterStop = text.slice(text.search(/^ *(?:systemctl stop|stop_pods) etcd(?:$| &&)/m));
    expectEachWarned(afterStop, command, [
      UNMOUNTED,
      "isn't mounted, stop",
      'check_disk_mounted && { ls -lh',
      'also look in `lsblk -f`',
      "about as large as your backups, and there's a `.wal` file",
      'The date proves nothing',
    ]);
    const [withFolds] = joinLines(afterStop).split(command);
    expect(withFolds).toMatch(
      /Run `df "\$\{DATA:\?\}"` to confirm.*fix the mount for the next boot/,
    );
    expect(withFolds).toContain('op-guide/failures/');
  }
});

describe.each(topologies)('after the disk check, with $label,', ({ name: topology }) => {
  const START = /systemctl start|mv \/etc\/kubernetes\/stopped\/etcd\.yaml/;
  const DONE = "You're done with this page";
  const GO_ON = 'on to the next step';
  const link = (name: string): string => `/reference/runbooks/${name}/${topology}/)`;

  function readStep(name: string): string {
    const text = composed.get(`reference/runbooks/${name}/${topology}`)!;
    return text.split(/^##+ /m).find((section) => section.includes(UNMOUNTED))!;
  }

  test.each([
    ['restore', link('recover-quorum'), GO_ON],
    ['restore-lost-hosts', link('recover-quorum-lost-hosts'), GO_ON],
    ['recover-quorum', '#save-a-snapshot-from-each-survivor', link('restore')],
    [
      'recover-quorum-lost-hosts',
      '#save-a-snapshot-from-each-survivor',
      link('restore-lost-hosts'),
    ],
  ])('%s starts etcd only for a majority of the original cluster', (name, ifSome, ifNone) => {
    const step = readStep(name);
    const [intro, majority, some, none, start] = step
      .split(/^- |^(?=\*\*Only for a majority)/m)
      .map(joinLines);
    expect(intro).toContain('out of the original cluster');
    expect(flatten(step).match(/go on.{8}/gi)).toEqual(['Go on only if']);
    expect(majority).toMatch(/^\*\*A majority.*start only the members that have their data/);
    expect(start).toMatch(START);
    expect(majority).toContain(DONE);
    expect(majority).toContain(link('replace-host'));
    expect(some).toMatch(/^\*\*Some.*Leave etcd stopped/);
    expect(some).toContain(ifSome);
    expect(none).toMatch(/^\*\*None/);
    expect(none).toContain(ifNone);
    expect([intro, some, none].join()).not.toMatch(START);
  });

  test('replace-member starts the member only if it has its data', () => {
    const step = readStep('replace-member');
    const [intro, found] = joinLines(step).split('<summary>If the member has its data');
    expect(flatten(step)).toContain("If it has its data, don't replace it");
    expect(found).toMatch(START);
    expect(found).toContain(DONE);
    expect(found).toContain(GO_ON);
    expect(intro).not.toMatch(START);
  });

  test('recover-diverged never starts etcd', () => {
    const step = readStep('recover-diverged');
    expect(flatten(step)).toMatch(/Leave etcd stopped, even if a majority.*one more survivor/);
    expect(step).not.toMatch(START);
  });
});

test('stop_pods checks the kubelet’s certificate before it stops the kubelet', () => {
  const definitions = [...composed.values()].flatMap(
    (text) => text.match(/^stop_pods\(\).*?systemctl stop kubelet/gms) ?? [],
  );
  expect(definitions).not.toEqual([]);
  for (const code of definitions) expect(code).toContain('check_kubelet_certificate &&');
});

test('no page has a wait that ends at once if pgrep is missing', () => {
  const texts = [...composed.values(), ...[...pageFiles.keys()].map(readPageSource)];
  expect(texts.flatMap((text) => text.match(/(?:while|retry.*!) pgrep.*/g) ?? [])).toEqual([]);
});
