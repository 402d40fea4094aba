import { expect, test } from 'vitest';
import type { Fault } from '../../labs/topology/fault.ts';
import { startTask, testAttempts } from './your-turn.ts';

const powerOff = (machine: string): Fault => ({ kind: 'power-off', machine });
const powerOn = (machine: string): Fault => ({ kind: 'power-on', machine });
const MANIFESTS = '/etc/kubernetes/manifests';

const etcd = (verb: string, n: number): string => `ssh etcd-${n} systemctl ${verb} etcd; sleep 3`;

testAttempts('quorum', [
  {
    what: 'partitions instead of stops',
    lines: [
      { kind: 'cut', from: 'etcd-2', to: 'etcd-1' },
      { kind: 'cut', from: 'etcd-2', to: 'etcd-3' },
      'sleep 3; ssh etcd-3 etcdctl put a b',
      { kind: 'cut', from: 'etcd-1', to: 'etcd-3' },
      'sleep 3',
      { kind: 'mend', from: 'etcd-2', to: 'etcd-3' },
      'sleep 5',
    ],
  },
  {
    what: 'move-leader',
    lines: ['etcdctl move-leader f3aa90ebec496bdd; sleep 1', etcd('stop', 1)],
    refusal: 'nothing kept the others from winning',
  },
  {
    what: 'letting etcd-3 miss the write',
    lines: [etcd('stop', 3), 'etcdctl put a b', etcd('stop', 2), etcd('start', 3)],
    refusal: 'isn’t the leader',
  },
]);

const setFlags = (nodes: string, ...flags: string[]): string =>
  `for n in ${nodes}; do ssh cp-$n "sed -i 's/--leader-elect=true/` +
  flags.map((flag) => `--leader-elect${flag}`).join('\\n    - ') +
  `/' ${MANIFESTS}/kube-controller-manager.yaml"; done; sleep 30`;
const FAST = ['-lease-duration=6s', '-renew-deadline=4s', '-retry-period=1s'];

testAttempts('leases', [
  { what: 'other timings', lines: [setFlags('1 2 3', ...FAST)] },
  { what: 'only the leader', lines: [setFlags('1', ...FAST)], refusal: '`cp-2`, `cp-3`' },
  {
    what: 'a Lease that is shorter than the renew deadline',
    lines: [setFlags('1 2 3', '-lease-duration=8s')],
    refusal: 'read its log',
  },
  { what: 'no election', lines: [setFlags('1 2 3', '=false', ...FAST)], refusal: 'turned off' },
]);

const dropBackend = (n: number): string =>
  `ssh lb-${n} "sed -i /cp-3/d /etc/haproxy/haproxy.cfg; systemctl restart haproxy"`;

testAttempts('balancer-pair', [
  {
    what: 'a weight of zero',
    lines: [1, 2].map(
      (n) =>
        `ssh lb-${n} "sed -i '/cp-3/s/check/check weight 0/' /etc/haproxy/haproxy.cfg; ` +
        'systemctl reload haproxy"',
    ),
  },
  { what: 'deleting the backend', lines: [dropBackend(2), dropBackend(1)] },
  { what: 'only the active host', lines: [dropBackend(1)], refusal: 'a failover' },
  {
    what: 'stopping the API server',
    lines: [`ssh cp-3 mv ${MANIFESTS}/kube-apiserver.yaml /root/`],
    refusal: 'have to stay running',
  },
]);

const REMOVE_CP_3 = 'sleep 10; ssh cp-1 etcdctl member remove fba3f9d21c819624';
const ADD_CP_3 = 'ssh cp-1 etcdctl member add cp-3 --peer-urls=https://10.0.0.23:2380';

testAttempts('stacked', [
  {
    what: 'joining as a learner, with a new data directory',
    lines: [
      REMOVE_CP_3,
      `${ADD_CP_3} --learner`,
      powerOn('cp-3'),
      'sleep 20',
      "ssh cp-3 \"sed -i -e 's/state=new/state=existing/' -e 's,path: /var/lib/etcd,&-2,' " +
        `${MANIFESTS}/etcd.yaml"; sleep 30`,
      'ssh cp-1 etcdctl member promote $(ssh cp-1 etcdctl member list | grep cp-3 | cut -d, -f1)',
      'sleep 60',
    ],
  },
]);

test('stacked: the card names each obstacle in turn', async () => {
  const say = await startTask('stacked');
  const onCp3 = (line: string): string => `ssh cp-3 "${line}"; sleep 15`;
  const wipe = onCp3('rm -rf /var/lib/etcd/member');
  const addCp4 = 'ssh cp-1 etcdctl member add cp-4 --peer-urls=https://10.0.0.24:2380';
  const cp4 = '$(ssh cp-1 etcdctl member list | grep 10.0.0.24 | cut -d, -f1)';
  expect(say(REMOVE_CP_3, addCp4, powerOn('cp-3'))).toContain('10.0.0.24:2380`, but no host');
  expect(say(`ssh cp-1 etcdctl member remove ${cp4}`)).toContain('isn’t in etcd’s member list');
  expect(say(ADD_CP_3)).toContain('Fix both');
  // etcd restarts between the two fixes, and writes a new data directory under its old ID.
  const fixFlag = onCp3(`sed -i s/state=new/state=existing/ ${MANIFESTS}/etcd.yaml`);
  expect(say(wipe, 'sleep 100', fixFlag)).toContain('delete it, even if you did that before');
  expect(say(onCp3(`mv ${MANIFESTS}/etcd.yaml .`), wipe)).toContain('has no manifest');
  expect(say(onCp3(`mv etcd.yaml ${MANIFESTS}/`), 'sleep 200')).toBe('passed');
});

const removeMember = (n: number): string =>
  `ssh etcd-1 etcdctl member remove $(etcdctl member list | grep etcd-${n} | cut -d, -f1); sleep 6`;

testAttempts('external', [
  {
    what: 'removing one member after its host is off',
    lines: [powerOff('etcd-3'), 'sleep 10', removeMember(3), removeMember(2), powerOff('etcd-2')],
  },
  {
    what: 'removing only one member',
    lines: [removeMember(3), powerOff('etcd-3'), powerOff('etcd-2')],
    refusal: 'one of 2 members',
  },
]);

const STOP = `ssh cp-1 'mkdir -p off; mv ${MANIFESTS}/*.yaml off/; sleep 10; rm -r /var/lib/etcd'`;
const START = `ssh cp-1 'mv off/*.yaml ${MANIFESTS}/'; sleep 40`;
const restore = (file: string, ...nodes: number[]): string =>
  `ssh cp-1 etcdutl snapshot restore ${file} --data-dir /var/lib/etcd --name cp-1 ` +
  '--initial-advertise-peer-urls https://10.0.0.21:2380 --initial-cluster ' +
  nodes.map((n) => `cp-${n}=https://10.0.0.2${n}:2380`).join(',');
const save = (file: string): string => `ssh cp-1 etcdctl snapshot save ${file}`;

/** Moves the revision further past the snapshot than a restored member gets within the test. */
const AGE_SNAPSHOT = [powerOn('cp-2'), 'sleep 150', powerOff('cp-2')];

test('backup: the old backup is refused, and the survivor’s data is accepted', async () => {
  const say = await startTask('backup');
  const bumped = `${restore('backup.db', 1)} --bump-revision 1000000000 --mark-compacted`;
  expect(say(...AGE_SNAPSHOT, save('new.db'), STOP, bumped, START)).toContain('is older than');
  expect(say(STOP, restore('new.db', 1), START)).toBe('passed');
});

test('backup: a revision that went backwards needs a bump, or restarted kubelets', async () => {
  const say = await startTask('backup');
  // A reader who has lost the survivor's data can only go on from the backup.
  const fromBackup = [STOP, restore('backup.db', 1), START, save('new.db')];
  const verdict = say(...AGE_SNAPSHOT, ...fromBackup, STOP, restore('new.db', 1), START);
  expect(verdict).toContain('kubelets are missing changes');
  expect(say('for n in 1 2; do ssh worker-$n systemctl restart kubelet; done')).toBe('passed');
});

testAttempts('backup', [
  {
    what: 'restoring the old backup',
    lines: [...AGE_SNAPSHOT, STOP, restore('backup.db', 1), START],
    refusal: 'is older than',
    needsCleanup: true,
  },
  {
    what: 'forcing a new cluster from the surviving data',
    lines: [
      `ssh cp-1 "sed -i 's/- etcd$/&\\n    - --force-new-cluster/' ${MANIFESTS}/etcd.yaml"`,
      'sleep 60',
    ],
  },
  {
    what: 'listing all three members',
    lines: [STOP, restore('backup.db', 1, 2, 3), START],
    refusal: 'one of 3 members',
    needsCleanup: true,
  },
  {
    what: 'deleting the survivor’s data',
    lines: [STOP],
    refusal: 'etcd isn’t running',
    needsCleanup: true,
  },
]);
