// These warnings protect a real cluster during a risky change. The simulator passes the procedures
// without them, so no other test would notice if one were cut or moved below its step.
import { expect, test } from 'vitest';
import { readChangeRehearsals } from '../../../src/runbooks/compose-rehearsal.ts';

/** The warning's words, the text that it must precede, and part of its source's URL. */
type Warning = readonly [says: string, before: string, source?: string];

const SAVE = 'etcdctl snapshot save';
const SOURCES = '## Sources';
const WAY_BACK = '## The way back';

const backup: Warning[] = [
  ['encryption-at-rest keys', SAVE, 'encrypt-data/'],
  ['a second run overwrites it', SAVE],
];
const kubeVip: Warning = ['`pkill -x kube-vip`', '```sh'];
const heartbeats: Warning = ['must print `is connected` for every', 'heartbeat() {'];

/** By rehearsal and heading. */
const warnings: Readonly<Record<string, readonly Warning[]>> = {
  'rotate-ca#Risks': [
    ['one of those kubeconfigs is for another server', '## Back up'],
    ["A CA file at another path isn't updated", '- **The controller', 'manual-rotation-of-ca'],
  ],
  'rotate-ca#Back up and create the new CA': [
    ['move it away on every host', SAVE, 'kubeadm-certs/#custom-certificates'],
    ['With external etcd', SAVE, '#back-up-etcd'],
  ],
  'rotate-ca#Trust both CAs on every node': [kubeVip],
  'rotate-ca#Trust both CAs in every client': [['only when this prints `2`', 'rollout restart']],
  "rotate-ca#Reissue the control plane's certificates": [
    kubeVip,
    ["overwrites root's `~/.kube/config`", '```sh'],
  ],
  'rotate-ca#Stop trusting the old CA': [
    kubeVip,
    ['tests only the API server that the load balancer picked', 'delete `/root/ca`'],
    ['`/root/snapshot.db` on `cp-1`', WAY_BACK],
  ],
  'rotate-ca#The way back': [["gives the key's holder full access again", '```sh']],

  'change-endpoint#Check the cluster and back it up': backup,
  'change-endpoint#Add the new name to the certificates': [
    ['the `sed` changed nothing', 'scp cluster.yaml'],
  ],
  'change-endpoint#Switch the kubeconfigs': [
    heartbeats,
    ['uses it until it restarts', '## Switch the ConfigMaps', '#manual-certificate-renewal'],
  ],
  'change-endpoint#Stop the old load balancer': [
    ['also carries other traffic', 'systemctl stop haproxy'],
    ['`/root/snapshot.db` on `cp-1`', WAY_BACK],
  ],

  'single-to-ha#Check the cluster and back it up': backup,
  'single-to-ha#Give the cluster an endpoint': [['edit `cluster.yaml` now', 'scp cluster.yaml']],
  'single-to-ha#Point the clients at the load balancer': [heartbeats],
  'single-to-ha#Join the second control-plane node': [
    ['identical on every node', 'ssh spare-1 "${JOIN:?}"', 'encrypt-data/'],
    ['`--patches DIR` if it has patches', 'ssh spare-1 "${JOIN:?}"'],
  ],
  'single-to-ha#Join the third control-plane node': [
    ["the API's backend is its last section", '>> /etc/haproxy'],
    ['With kube-vip', '>> /etc/haproxy', 'ha-considerations.md#kube-vip'],
  ],
  'single-to-ha#Test the loss of the first node': [
    ['Start only if all three etcd members are healthy', 'lab power-off cp-1'],
  ],
  'single-to-ha#Bring the first node back': [['`/root/snapshot.db`', WAY_BACK]],
  'single-to-ha#The way back': [
    ['endpoint health --cluster &&', '/server spare-/d'],
    ['get --raw /readyz &&', '/server spare-/d'],
    ['systemctl reload haproxy" &&', 'for node in'],
    ['get configmap kubeadm-config', 'upload-config'],
    ['Both nodes need `pgrep`', 'pgrep -x kube-apiserver; [ $? -eq 1 ]'],
    ['deletes `emptyDir` data', 'kubectl drain'],
    ["confirm that it's powered off", 'kubectl delete node', 'force-delete-stateful-set-pod/'],
  ],

  'stacked-to-external#Check the cluster and back it up': backup,
  'stacked-to-external#Prepare the new hosts': [
    ['no URL may use its DNS name', 'bash prepare-host.sh'],
    ['look for data only in `/var/lib/etcd`', 'bash prepare-host.sh'],
    ['`--force-new-cluster` left over', 'bash prepare-host.sh', 'op-guide/recovery/'],
  ],
  'stacked-to-external#Repoint the API servers': [["don't go on to the next node", '```sh']],
  "stacked-to-external#Update kubeadm's configuration": [
    ['Remove it from your patches', 'upload-config', 'control-plane-flags/'],
    ['Delete any `etcd-servers`', 'upload-config'],
  ],
  'stacked-to-external#Remove the stacked members': [
    ["can't see any other client", '```sh', 'kube-apiserver/'],
    ['every process named `etcd`', '```sh'],
  ],

  'shut-down#Risks': [['key service (KMS)', '## Check the']],
  'shut-down#Power off the workers': [
    ["confirm on each worker's console", '```sh', 'node-status/#condition'],
  ],
  'shut-down#Power off the control plane': [
    ['passes on any `ping` error', 'is_off() {'],
    ['also serves something else', 'ssh lb systemctl poweroff'],
    ['Confirm on each console', 'shut down any external etcd hosts'],
  ],
  'shut-down#Start the control plane': [
    ['external etcd hosts first', 'lab power-on lb'],
    ["Don't start the workers until", 'etcdctl endpoint health'],
  ],
  'shut-down#Start the workers and the applications': [
    ['cordoned before the shutdown', 'kubectl uncordon'],
    ['delete `/root/snapshot.db`', WAY_BACK],
  ],
  'shut-down#The way back': [['may still have its data', '| What you find', 'op-guide/failures/']],

  'init-timeout#Risks': [["doesn't clear external etcd", '## Read the', 'kubeadm-reset/']],
  'init-timeout#Read the error': [["don't reset yet", 'kubeadm reset -f', '#preflight-checks']],
  'init-timeout#Check the kubelet': [['copy them out of `/etc/kubernetes`', 'kubeadm reset -f']],
  'init-timeout#The way back': [['deletes the cluster', 'kubeadm reset -f']],
};

const rehearsals = readChangeRehearsals();

/** A rehearsal from a heading to its list of sources, as one line. */
function readFrom(place: string): string {
  const [page, heading] = place.split('#');
  const whole = rehearsals.find(({ name }) => name === page)?.text ?? '';
  const [, text = ''] = whole.slice(0, whole.indexOf(SOURCES)).split(`## ${heading}\n`);
  return text.replaceAll(/\s+/g, ' ');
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

test.each(rehearsals)('$name doesn’t rely on another runbook’s setup', ({ text }) => {
  expect(text).not.toContain('runbooks/#before-you-start');
});
