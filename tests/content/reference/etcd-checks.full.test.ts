// Each check must stop its step, both when it finds its hazard and when its own command fails.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readRunbook } from '../../../src/runbooks/runbooks.ts';
import { externalSystemd, stacked } from '../../../src/runbooks/topologies.ts';
import { pasteStep, type Outcome } from './mock-host.ts';

interface Step {
  /** Makes the host ready for the step. */
  readonly given?: string;
  /** What the step prints only if it goes ahead. */
  readonly acts: string;
  /** What the step says, by the commands that create each hazard. */
  readonly hazards: Readonly<Record<string, string>>;
  /** The commands that its checks depend on. */
  readonly needs: readonly string[];
}

const HOST = readFileSync('tests/content/reference/mock-etcd-host.sh', 'utf8');
const values = {
  FAILED: 'cp-3',
  MEMBER: 'cp-3',
  CLUSTER: 'cp-3=https://10.0.0.23:2380',
  SNAPSHOT: '/root/backup.db',
};
const NEVER_JOINED = 'MEMBERS=${MEMBERS/https:??10.0.0.23:2379/}';
const LEARNER = 'MEMBERS=${MEMBERS%false}true';
const RESTORED = 'DOWN=; OLDEST=1000000500; NEWEST=1000000502';
const dataHazards = {
  'PROCESSES=etcd': 'etcd is still running',
  'findmnt() { return 1; }': "/var/lib/etcd is in /etc/fstab, but isn't mounted",
  "echo 'sdb /var/lib/ xfs' > /etc/fstab; findmnt() { return 1; }": "isn't mounted",
};

const corruption = { 'ALARMS=alarm:CORRUPT': 'There is a CORRUPT alarm' };
const lostHazards = {
  'LOST=': 'LOST is empty',
  'ODD=lost-1:2379 RESULT=0': 'lost-1 answers on port 2379',
  'ODD=lost-2:2380 RESULT=52': 'lost-2 answers on port 2380',
  "ODD=lost-2 RESULT='28 Operation timed out'": 'lost-2 answers',
  "ODD=lost-2 RESULT='28 Resolving timed out'": "Can't tell whether lost-2 answers",
};
/** Three copies of the database, one of all the member's files, and a new WAL. */
const SURVIVOR_ROOM = 'ROOT_FREE=5128';
const roomHazards = {
  'ROOT_FREE=5127': '/var/backups/ needs 5128 MiB, but has 5127 MiB free',
  'OWN_FREE=9000 ROOT_FREE=7127': 'needs 7128 MiB',
  'BACKUPS_FREE=2999': '/var/backups/ needs 3000 MiB',
  'BACKUPS_FREE=3000 ROOT_FREE=2127': '/root/ needs 2128 MiB',
};
/** An API server that still has kubeadm-config in its cache, while etcd is empty at revision 7. */
const STALE_CACHE = `IN_ETCD=; kubectl() { case $* in
  *events*) [ -z "$NO_EVENTS" ] && echo '{"metadata":{"resourceVersion":"7"},"items":[]}';;
  *resourceVersion=7\\&resourceVersionMatch=Exact*)
    [ -z "$NO_LIST" ] && echo '{"items":['$IN_ETCD']}';;
  *) echo '{"items":[{}]}';; esac; }`;
const MARKER = '/var/lib/etcd/member/restored-from';

const steps: Readonly<Record<string, Step>> = {
  'restore#run-the-preflight-checks': {
    acts: 'Preflight passed',
    hazards: {
      'unset -f etcdutl': 'A tool is missing',
      'unset -f jq': 'A tool is missing',
      'PEER_URL=': 'cp-3 is not in PEERS',
      'PEERS=cp-3=https://10.0.0.2:2380': 'PEERS has changed',
      'PEER_URL=https://10.0.0.2:2380; PEERS=cp-3=$PEER_URL': "doesn't match https://10.0.0.2:2380",
      'sed -i "s|  path: .*|&-from-backup|" $MANIFEST': "doesn't match /var/lib/etcd",
      'DATA=/other; echo "    - --wal-dir=/wal" >> $MANIFEST': 'The WAL is kept separately',
    },
    needs: ['openssl', 'cat', 'grep', 'sed'],
  },
  'replace-member#find-the-failed-member': {
    given: 'on_healthy',
    acts: 'is healthy',
    hazards: { [NEVER_JOINED]: 'cp-3 has never joined', ...corruption },
    needs: ['etcdctl', 'awk'],
  },
  'replace-member#stop-the-failed-member': {
    acts: 'RAN systemctl stop kubelet',
    hazards: {
      'NAME=cp-1': 'This host is cp-1, not cp-3',
      'DOWN=10.0.0.2[23]': 'Only 1 of the other members answer',
      'DOWN=10.0.0.22; WRONG_DATA=cp-3': 'Only 1 of the other members answer',
      'DOWN=': 'cp-3 is still a working member',
      'echo expired > /root/kubelet.pem': "The kubelet's certificate has expired",
      'echo "client-certificate-data: b2xk" > /etc/kubernetes/kubelet.conf': 'has expired',
      'cp $MANIFEST /etc/kubernetes/manifests/old': 'manifests/old would start etcd again',
    },
    needs: ['etcdctl', 'wc', 'tr', 'openssl', 'grep'],
  },
  'replace-member#set-its-data-aside': {
    acts: 'RAN mv',
    hazards: { 'NAME=cp-1': 'This host is cp-1, not cp-3', ...dataHazards },
    needs: ['pgrep', 'findmnt', 'readlink', 'awk'],
  },
  'replace-member#save-a-snapshot': {
    given: 'on_healthy',
    acts: 'RAN etcdctl snapshot save',
    hazards: {
      'DOWN=10': 'has no quorum',
      ...corruption,
      'MEMBERS=${MEMBERS##*false?}': 'is alone',
      [NEVER_JOINED]: 'cp-3 has never joined',
      'NEWEST=4': 'lacks the newest revision',
    },
    needs: ['etcdctl', 'jq', 'awk', 'wc'],
  },
  'replace-member#remove-the-member': {
    given: 'on_healthy',
    acts: 'RAN etcdctl member remove a3',
    hazards: {
      'PEERS=cp-1=x': "'cp-3' is not in PEERS",
      'PEERS=cp-3=x': 'No member has the address x',
      ...corruption,
      [NEVER_JOINED]: 'cp-3 has never joined',
      [`${NEVER_JOINED}; NO_DATA=cp-2`]: 'cp-3 has never joined',
      'DOWN=': 'is running, so it stays',
      'DOWN=10.0.0.2[23]': 'Only 1 of the other members answer',
    },
    needs: ['etcdctl', 'awk', 'grep', 'sed'],
  },
  'replace-member#start-the-learner': {
    given: 'rm -r /var/lib/etcd/member',
    acts: 'RAN mv',
    hazards: {
      'mkdir /var/lib/etcd/member': "already has a member's data",
      'NAME=cp-1': 'CLUSTER lacks this host',
      'sed -i /--initial-cluster=/d $MANIFEST': "Couldn't set the flags",
    },
    needs: ['grep', 'sed'],
  },
  'replace-member#promote-the-learner': {
    given: `on_healthy; ${LEARNER}`,
    acts: 'RAN etcdctl member promote a3',
    hazards: { 'MEMBERS=${MEMBERS%true}false': 'There is no learner' },
    needs: ['etcdctl', 'awk'],
  },
  'replace-member#back-stop-the-removed-learner': {
    given: 'ALL=$MEMBERS; MEMBERS=${MEMBERS%?a3*}',
    acts: 'RAN systemctl stop kubelet',
    hazards: {
      'NAME=cp-1': 'This host is cp-1, not cp-3',
      'MEMBERS=$ALL': 'cp-3 is still a member',
      "MEMBERS+=$'\\na4, unstarted, , '$PEER_URL', , true'": 'cp-3 is still a member',
      'DOWN=10': 'No other member answers',
    },
    needs: ['etcdctl', 'tr'],
  },
  'replace-member#take-the-node-out-of-the-load-balancer': {
    given: `mkdir /etc/haproxy; echo '  server cp-3 cp-3:6443' > /etc/haproxy/haproxy.cfg
      haproxy() { :; }`,
    // After a reload, the old worker would keep the kubelets' connections.
    acts: 'RAN systemctl restart haproxy',
    hazards: {},
    needs: ['haproxy', 'sed', 'grep'],
  },
  'replace-member#verify-the-members': {
    given: 'on_healthy',
    acts: 'is healthy',
    hazards: { [LEARNER]: 'still a learner', [NEVER_JOINED]: "hasn't started" },
    needs: ['etcdctl', 'grep'],
  },
  'restore#copy-the-snapshot-to-every-host': {
    acts: 'RAN ssh cp-3 mv',
    hazards: { 'PEERS=': 'PEERS is empty' },
    needs: ['etcdutl', 'scp'],
  },
  'restore#restore-into-a-new-directory': {
    acts: 'RAN etcdutl snapshot restore',
    hazards: {
      'mkdir /var/lib/etcd-old/member': 'is from an earlier restore',
      'ROOT_FREE=1127': '/var/lib/ needs 1128 MiB, but has 1127 MiB free',
      'OWN_FREE=9000 ROOT_FREE=3127': '/var/lib/ needs 3128 MiB',
      'OWN_FREE=100 ROOT_FREE=9000 DATA_SIZE=28': '/var/lib/etcd/ needs 1100 MiB',
    },
    needs: ['sha256sum', 'mv', 'du', 'df', 'cut', 'tail'],
  },
  'recover-from-nospace#compact-the-history': {
    given: 'on_healthy',
    acts: 'Compacted up to revision 500',
    hazards: { 'etcdctl() { echo denied; [ "$1" != compact ]; }': 'denied' },
    needs: ['etcdctl', 'jq'],
  },
  'recover-from-nospace#clear-the-alarm': {
    given: 'on_healthy; ALARMS=alarm:NOSPACE',
    acts: 'RAN etcdctl alarm disarm',
    hazards: corruption,
    needs: ['etcdctl'],
  },
  'restore#stop-the-control-plane': {
    given: 'kubectl() { return 1; }',
    acts: 'RAN systemctl stop kubelet',
    hazards: {
      'kubectl() { :; }': 'The API still reads your objects',
      [`${STALE_CACHE}; IN_ETCD={}`]: 'The API still reads your objects',
      [`${STALE_CACHE}; NO_EVENTS=yes`]: 'The API still reads your objects',
      [`${STALE_CACHE}; NO_LIST=yes`]: 'The API still reads your objects',
    },
    needs: ['openssl'],
  },
  'restore#look-for-newer-data': {
    // The snapshot's revision and its number of keys are both 500.
    given: `OWN_REVISION=500 OWN_KEYS=500; trap '[ $? != 0 ] || echo Passed' EXIT
      RELEASE=3.6.0; etcdutl() { echo "\${3:-etcdutl version: $RELEASE}"; }
      jq() { case $(cat)$2 in
        */db.revision) echo $OWN_REVISION;; */db.*) echo $OWN_KEYS;; *) echo 500;; esac; }`,
    acts: 'Passed',
    hazards: {
      'OWN_REVISION=501 OWN_KEYS=250': 'has newer data',
      'OWN_REVISION=501 OWN_KEYS=20 RELEASE=3.5.30': 'has newer data',
      ...dataHazards,
    },
    needs: ['etcdutl', 'jq', 'pgrep'],
  },
  'roll-back#back-check-every-member': {
    given: 'DOWN=',
    acts: 'Reading revision',
    hazards: { 'DEPLOYMENTS=': 'This cluster has no Deployments' },
    needs: ['etcdctl'],
  },
  'back-up#delete-old-backups': {
    given: `for n in 1 2 3 4 5 6 7 8; do BACKUP=/var/backups/etcd-2026010$n-030000
      mkdir $BACKUP; echo > $BACKUP/kubernetes.tar; done`,
    acts: "etcd-20260101-030000/kubernetes.tar'",
    hazards: { 'BACKUP=/var/backups/failed': 'This host has no new archive' },
    needs: ['ls', 'find', 'sort', 'tail'],
  },
  'restore#swap-in-the-restored-data': {
    acts: 'RAN mv',
    hazards: {
      'rm -r /var/lib/etcd-old': 'Restore the snapshot on this host first',
      'rm -r /var/lib/etcd-restored/member': 'There is no restored data',
      ...dataHazards,
    },
    needs: ['ls', 'pgrep', 'findmnt', 'stat', 'chown'],
  },
  'restore#start-etcd': {
    given: `rm -r /var/lib/etcd-restored/member; sha256sum > ${MARKER}`,
    acts: 'RAN mv',
    hazards: {
      'rm -r /var/lib/etcd-old': 'Restore the snapshot on this host first',
      'mkdir /var/lib/etcd-restored/member': 'Swap in the restored data first',
      [`rm ${MARKER}`]: "isn't newly restored",
      [`echo another snapshot > ${MARKER}`]: "isn't newly restored",
      'PROCESSES=/usr/bin/kube-apiserver': "kube-apiserver isn't stopped",
      "PROCESSES='kube-controller-manager --v=2'": "kube-controller-manager isn't stopped",
      'echo > /etc/kubernetes/manifests/kube-scheduler.yaml': "kube-scheduler isn't stopped",
    },
    needs: ['sha256sum', 'cat', 'pgrep'],
  },
  'recover-quorum-lost-hosts#save-a-snapshot-from-each-survivor': {
    given: `PEER_URL=https://10.0.0.23:2380 ETCDCTL_ENDPOINTS=https://10.0.0.23:2379
      PEERS=cp-3=$PEER_URL ${SURVIVOR_ROOM}`,
    acts: 'Go on',
    hazards: { ...lostHazards, ...roomHazards },
    needs: ['curl', 'tr'],
  },
  'restore-lost-hosts#power-off-the-lost-hosts': {
    given: "ODD=lost-1 RESULT='28 Failed to connect to lost-1'",
    acts: 'No lost host answers',
    hazards: lostHazards,
    needs: ['curl'],
  },
  'restore-lost-hosts#swap-in-the-restored-data': {
    acts: 'RAN mv',
    hazards: lostHazards,
    needs: ['curl'],
  },
  'recover-quorum#copy-each-survivors-files': {
    given: 'echo > /var/backups/snapshot.db',
    acts: 'RAN mv /var/backups/partial /var/backups/member',
    hazards: {
      'SAVED=/var/backups/never-created': "SAVED isn't a directory",
      'PROCESSES=etcd': 'etcd is still running',
    },
    needs: ['pgrep', 'cp'],
  },
  'restore#check-that-every-member-is-restored': {
    given: RESTORED,
    acts: 'Every member is restored',
    hazards: {
      'OLDEST=1; NEWEST=900': "cp-1 doesn't have the restored data",
      // The data of an earlier restore, with and without the larger bump that this one needs.
      'OLDEST=1000000800; NEWEST=1000000900': "cp-1 doesn't have the restored data",
      'BUMP=2000000000': "cp-1 doesn't have the restored data",
    },
    needs: ['etcdutl', 'jq', 'etcdctl', 'tr'],
  },
  'recover-quorum#save-a-snapshot-from-each-survivor': {
    given: SURVIVOR_ROOM,
    acts: 'Go on',
    hazards: { 'DOWN=': 'cp-3 has a quorum', ...roomHazards },
    needs: ['openssl', 'etcdctl', 'grep', 'du', 'df'],
  },
  'recover-diverged#save-a-snapshot-from-each-survivor': {
    given: SURVIVOR_ROOM,
    acts: 'Go on',
    hazards: roomHazards,
    needs: ['du', 'df'],
  },
  'check-health#check-every-member': {
    given: 'DOWN=',
    acts: 'Reading revision 500 from https://10.0.0.23:2379',
    hazards: {
      [NEVER_JOINED]: 'cp-3 has never joined',
      "MEMBERS+=$'\\na4, unstarted, , https://new:2380, , true'": "hasn't started",
    },
    needs: ['etcdctl', 'jq', 'awk'],
  },
};

function paste(place: string, more = '', given: Record<string, string> = values): Outcome {
  const [name = '', step = ''] = place.split('#');
  const host = [HOST, steps[place]?.given, more].join('\n');
  return pasteStep(readRunbook(name, stacked), 'cp-3', { host, step, values: given });
}

describe.each(Object.entries(steps))('%s', (place, { acts, hazards, needs }) => {
  function expectStopped({ code, output }: Outcome): void {
    expect(output).not.toContain(acts);
    expect(code, output).not.toBe(0);
  }

  test('goes ahead if nothing is wrong', () => {
    expect(paste(place)).toEqual({ code: 0, output: expect.stringContaining(acts) });
  });

  test.each(Object.entries(hazards))('stops after `%s`', (hazard, message) => {
    const outcome = paste(place, hazard);
    expect(/^STOP: .*/m.exec(outcome.output)?.[0], outcome.output).toContain(message);
    expectStopped(outcome);
  });

  test.for(needs)('stops if %s fails', (command) => {
    expectStopped(paste(place, `${command}() { return 2; }`));
  });
});

test.each(['stop-the-failed-member', 'set-its-data-aside', 'remove-the-member'])(
  '%s does nothing until the reader names the member',
  (step) => {
    const { output } = paste(`replace-member#${step}`, 'FAILED=cp-3', {});
    expect(output).toContain('FAILED: parameter null or not set');
    expect(output).not.toContain('RAN');
  },
);

test.each([
  ['replace-member#stop-the-failed-member', 'DOWN=; WRONG_DATA=cp-3'],
  ['replace-member#stop-the-failed-member', 'rm /etc/kubernetes/kubelet.conf'],
  ['replace-member#save-a-snapshot', 'ALARMS=alarm:NOSPACE'],
  ['replace-member#remove-the-member', `${NEVER_JOINED}; NO_DATA=cp-3`],
  [
    'restore#swap-in-the-restored-data',
    "echo 'sdb /var/lib/et xfs' > /etc/fstab; unset -f findmnt",
  ],
  ['restore#stop-the-control-plane', STALE_CACHE],
  ['restore#look-for-newer-data', 'OWN_REVISION=501 OWN_KEYS=249'],
  ['restore#look-for-newer-data', 'OWN_KEYS=20 RELEASE=3.5.30'],
  ['recover-quorum#save-a-snapshot-from-each-survivor', 'BACKUPS_FREE=3000 ROOT_FREE=2128'],
  ['restore#look-for-newer-data', 'OWN_REVISION=501; rm -r /var/lib/etcd/member'],
  ['restore#restore-into-a-new-directory', 'OWN_FREE=0 ROOT_FREE=3128'],
  ['restore#restore-into-a-new-directory', 'rm -r /var/lib/etcd'],
  ['restore#run-the-preflight-checks', 'sed -i "s|  path: .*|&-2|" $MANIFEST; DATA=$DATA-2'],
])('%s goes ahead after `%s`', (place, situation) => {
  const output = expect.stringContaining(steps[place]!.acts);
  expect(paste(place, situation)).toEqual({ code: 0, output });
});

test('newer data is discarded only once the reader says so', () => {
  const discard = (DISCARD_NEWER: string): Outcome =>
    paste('restore#look-for-newer-data', 'OWN_REVISION=501', { DISCARD_NEWER });
  expect(discard('cp-1,cp-3')).toEqual({ code: 0, output: expect.stringContaining('sion 501') });
  expect(discard('cp-1,cp-33').output).toContain('STOP: This member has newer data');
});

test('copying a snapshot keeps the file that had its name', () => {
  const host = `PEERS=cp-3=x; echo old > /root/snapshot.db; echo new > /root/backup.db
    scp() { cp "$1" "\${2#*:}"; }; ssh() { eval "\${*:2}"; }
    trap 'cat /root/snapshot-replaced-*.db /root/snapshot.db' EXIT`;
  const { output } = paste('restore#copy-the-snapshot-to-every-host', host);
  expect(output).toMatch(/^old\nnew$/m);
});

test('a second copy of a survivor’s files leaves the first as it is', () => {
  const db = '/var/backups/member/snap/db';
  const first = `mkdir -p /var/backups/member/snap; echo first copy > ${db}; trap 'cat ${db}' EXIT`;
  const { code, output } = paste('recover-quorum#copy-each-survivors-files', first);
  expect(output).toMatch(/^first copy$/m);
  expect(code).toBe(0);
});

test('restored data counts as new only until etcd has been started on it', () => {
  const { output } = paste('restore#start-etcd', 'trap check_swapped EXIT');
  expect(output).toMatch(/RAN mv.*STOP: .* isn't newly restored/s);
});

test.each([
  ['etcd --name=cp-3', true],
  ['/usr/local/bin/etcd --name=cp-3', true],
  ['etcdctl watch', false],
  ['less /var/log/etcd', false],
])('whether stop_pods ends `%s` is %s', (command, isEnded) => {
  const { output } = paste('restore#stop-etcd', `PROCESSES='${command}'`);
  expect(output.includes('RAN pkill')).toBe(isEnded);
  expect(output).toContain('Stopped etcd');
});

test.each([
  ['', 'Preflight passed'],
  ['UNIT=EnvironmentFile=-/root/env; echo "$SETTINGS" > /root/env', 'Preflight passed'],
  ['UNIT=EnvironmentFile=/root/env; echo ETCD_WAL_DIR=/wal > /root/env', 'STOP: The WAL'],
  ['UNIT="etcd --config-file /root/yml"; echo "wal-dir: /wal" > /root/yml', 'STOP: The WAL'],
  ['DATA=/var/lib/et', "STOP: etcd's configuration doesn't match"],
  ['systemctl() { return 1; }', "STOP: Can't read"],
])('under systemd, preflight after `%s` says “%s”', (situation, message) => {
  const settings = 'SETTINGS="ETCD_DATA_DIR=$DATA\nETCD_INITIAL_ADVERTISE_PEER_URLS=$PEER_URL"';
  const attempt = { host: [HOST, settings, situation].join('\n'), step: 'check-the-tools' };
  const { output } = pasteStep(readRunbook('restore', externalSystemd), 'etcd-3', attempt);
  expect(output).toContain(message);
});
