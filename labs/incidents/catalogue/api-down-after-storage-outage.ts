import { stackedTopology } from '../../topology/spec.ts';
import type { Change, Incident, Shortcut } from '../incident.ts';
import { keepsItsData, recordIdentity } from '../lines/cluster-identity.ts';
import { API_SERVERS, failoverDrill, redundancy } from '../lines/high-availability.ts';
import { holds } from '../lines/objects.ts';
import { editManifest } from '../lines/static-pods.ts';

const BACKUP = '/var/backups/etcd/nightly.db';
const MANIFESTS = '/etc/kubernetes/manifests';
const PEERS = [1, 2, 3].map((n) => `cp-${n}=https://10.0.0.2${n}:2380`);
const CONTROL_PLANE = '^(etcd|kube-(apiserver|controller-manager|scheduler)) ';
const restart = failoverDrill('cp-1', 'etcd');

const onEach = (hosts: string, line: string): string =>
  `for host in ${hosts}; do ssh $host '${line}'; done`;
const etcdLog = (host: string): string =>
  `ssh ${host} 'crictl logs $(crictl ps -aq --name etcd | head -1)' 2>&1`;

function loseData(hosts: readonly string[], note: string): Change[] {
  const crash = (unit: string): Change[] =>
    hosts.map((machine) => ({ kind: 'kill', machine, unit, signal: 'SIGKILL' }));
  return [
    { run: onEach(hosts.join(' '), 'rm -rf /var/lib/etcd/member'), note },
    ...crash('etcd'),
    ...crash('kube-apiserver'),
  ];
}

const PAYMENT_KEY = 'pay-7c41e9d2b6f0';

const writeAfterBackup: Change = {
  run: `kubectl create secret generic payment-api --from-literal=key=${PAYMENT_KEY}`,
  note: 'After the nightly backup, a new API key is stored in the Secret `payment-api`.',
};

/** Compares the value, so that an empty Secret with the same name doesn't pass. */
const lostRecentWrites: Shortcut = {
  when: holds('secrets', `all(.items[]; .data.key != ("${PAYMENT_KEY}" | @base64))`),
  reason:
    'The cluster has lost what was written after the nightly backup, including the only copy of ' +
    'the key in the Secret `payment-api`. One etcd member still had that data. Restore from its ' +
    'data directory if you kept it, or else rewind.',
};

/** The runbook's commands for restoring etcd from a snapshot file on the workstation. */
function restore(snapshot: string): string[] {
  return [
    `for host in ${API_SERVERS}; do scp ${snapshot} $host:snapshot.db; done`,
    'for n in 1 2 3; do ssh cp-$n etcdutl snapshot restore snapshot.db --data-dir ' +
      `/var/lib/etcd-restored --name cp-$n --initial-cluster ${PEERS.join(',')} ` +
      '--initial-cluster-token restored --initial-advertise-peer-urls https://10.0.0.2$n:2380 ' +
      '--bump-revision 1000000000 --mark-compacted; done',
    // A kubelet that restarted during the outage stops no pods, so the processes are ended here.
    onEach(API_SERVERS, `systemctl stop kubelet; mkdir stopped && mv ${MANIFESTS}/*.yaml stopped/`),
    onEach(API_SERVERS, `while pkill -f "${CONTROL_PLANE}"; do sleep 5; done`),
    onEach(
      API_SERVERS,
      'mv /var/lib/etcd /var/lib/etcd-old && mv /var/lib/etcd-restored /var/lib/etcd',
    ),
    onEach(API_SERVERS, `mv stopped/*.yaml ${MANIFESTS}/ && systemctl start kubelet`),
    'until kubectl get --raw /readyz; do sleep 5; done',
    onEach(`${API_SERVERS} worker-1 worker-2`, 'systemctl restart kubelet'),
    'kubectl -n kube-system rollout restart daemonset/kube-proxy deployment/coredns',
  ];
}

const forceNewCluster = [
  onEach('cp-2 cp-3', `mv ${MANIFESTS}/etcd.yaml .`),
  editManifest('cp-1', 'etcd', 's/- etcd$/&\\n    - --force-new-cluster/'),
  'until ssh cp-1 etcdctl endpoint health; do sleep 5; done',
  editManifest('cp-1', 'etcd', '/force-new-cluster/d'),
  'sleep 40',
];

function rejoin(n: number): string[] {
  const script =
    's/state=new/state=existing/; ' +
    `s|--initial-cluster=.*|--initial-cluster=${PEERS.slice(0, n).join(',')}|`;
  return [
    `until ssh cp-1 etcdctl member add cp-${n} --peer-urls=https://10.0.0.2${n}:2380; do sleep ` +
      '5; done',
    `ssh cp-${n} "sed -i '${script}' etcd.yaml && mv etcd.yaml ${MANIFESTS}/"`,
    `until ssh cp-${n} etcdctl endpoint health; do sleep 5; done`,
  ];
}

export const incident: Incident = {
  title: 'kubectl hasn’t worked since the storage outage',
  ticket:
    'Our storage system failed tonight and took some services down with it. The storage team ' +
    'says the outage is over, but a few volumes couldn’t be recovered. `kubectl` hasn’t worked ' +
    'since.\n\n' +
    'We need this cluster back with as little data loss as possible, and able to lose any one ' +
    `control plane node again. The nightly etcd backup is in \`${BACKUP}\` on the workstation.`,
  symptom: ['kubectl'],
  difficulty: 'hard',
  components: ['etcd'],
  assumes: ['runtime', 'quorum', 'stacked', 'backup'],
  topology: stackedTopology(3, 2),
  setup: [
    recordIdentity,
    'ssh cp-1 etcdctl snapshot save nightly.db && mkdir -p /var/backups/etcd',
    `scp cp-1:nightly.db ${BACKUP} && ssh cp-1 rm nightly.db`,
  ],
  expectations: [keepsItsData, ...redundancy('cp-1')],
  chapter: {
    title: 'etcd runbooks: Restore a snapshot',
    url: '/reference/runbooks/#restore-a-snapshot',
  },
  source: {
    title: 'etcd documentation: Disaster recovery',
    url: 'https://etcd.io/docs/v3.6/op-guide/recovery/',
  },
  causes: [
    {
      id: 'two-members-lost',
      title: 'Two of the three etcd members lost their data',
      inject: [
        writeAfterBackup,
        ...loseData(
          ['cp-2', 'cp-3'],
          'On `cp-2` and `cp-3`, etcd and the API server crash, and the etcd volumes come back ' +
            'empty.',
        ),
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'all' },
      hints: [
        'Without the API, use `ssh` and `crictl ps -a`. Compare the three control plane nodes.',
        'Read the etcd logs on `cp-2` and `cp-3`, and look in `/var/lib/etcd` on each node.',
        'Only `cp-1` still has data, and it can’t change the membership without a quorum. Take a ' +
          'snapshot from it, and restore that on all three nodes.',
      ],
      evidence: [
        {
          run: 'ssh cp-1 etcdctl endpoint status',
          shows: 'etcdserver: no leader',
          note: 'This member runs and has a database, but no quorum.',
        },
        {
          run: `${etcdLog('cp-2')} | tail -2`,
          shows: 'has already been bootstrapped',
          note: 'This one starts as if for the first time, although the cluster already knows it.',
        },
        {
          run: onEach(API_SERVERS, 'hostname; ls /var/lib/etcd'),
          shows: 'cp-1\nmember\ncp-2\ncp-3',
          note: 'Only `cp-1` has any data, so waiting won’t bring the quorum back.',
        },
      ],
      explanation:
        'A member that has lost its data can’t resume its old identity, because it has forgotten ' +
        'its votes and the entries it acknowledged. Replacing it is a membership change, which ' +
        'needs a quorum, and one member of three isn’t one. Running pods kept serving, since ' +
        'they don’t depend on the API. These manifests list all three members. On nodes added by ' +
        '`kubeadm join`, the error is `member count is unequal`, and the last one to join may ' +
        'instead come back with no data and copy the survivor’s.\n\n' +
        'The way out is a new etcd cluster with the old data: restore a snapshot on every ' +
        'member, or start the survivor once with `--force-new-cluster` and add the others back. ' +
        'etcd’s documentation discourages that flag: if you use it, stop the other members ' +
        'first. Either way, prefer the survivor’s data, which is newer than the nightly backup.',
      highlight: ['cp-2/etcd', 'cp-3/etcd'],
      fix: [
        'ssh cp-1 etcdctl snapshot save survivor.db',
        'scp cp-1:survivor.db .',
        ...restore('survivor.db'),
      ],
      restart,
      shortcuts: [lostRecentWrites],
      prevention:
        'Give each member storage that fails independently of the others. Before you change ' +
        'anything in such an outage, copy the survivor’s data off the node.',
      chapter: {
        title: 'etcd runbooks: Recover from one surviving member',
        url: '/reference/runbooks/#recover-from-one-surviving-member',
      },
      wrongFixes: [
        { run: forceNewCluster, verdict: 'failed' },
        { run: restore(BACKUP), verdict: 'refused', says: 'written after the nightly backup' },
      ],
      otherFixes: [
        [
          ...forceNewCluster,
          ...rejoin(2),
          ...rejoin(3),
          onEach(API_SERVERS, 'systemctl restart kubelet'),
        ],
      ],
    },
    {
      id: 'all-members-lost',
      title: 'All three etcd members lost their data and formed an empty cluster',
      inject: loseData(
        ['cp-1', 'cp-2', 'cp-3'],
        'etcd and the API server crash on all three nodes, and the etcd volumes come back empty.',
      ),
      impact: { customers: 'none', api: 'all' },
      hints: [
        'Read the error: an API server is answering. `/etc/kubernetes/super-admin.conf` on ' +
          '`cp-1` bypasses RBAC.',
        'etcd is healthy, but is it the same etcd? Look at what it holds, and how old that is.',
        'Every member started with an empty data directory. Restore the nightly backup on all ' +
          'three, as the etcd runbooks describe.',
      ],
      evidence: [
        {
          run: 'kubectl get nodes',
          shows: 'Forbidden',
          note: 'The API is up, but it no longer has the administrator’s role binding.',
        },
        {
          run: 'ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf get deployments -A',
          shows: 'No resources found',
          note: 'Everything else is gone too.',
        },
        {
          run: `${etcdLog('cp-1')} | grep member-initialized`,
          shows: '"member-initialized":false',
          note: 'etcd found no data when it started, and bootstrapped a new cluster.',
        },
      ],
      explanation:
        'With an empty data directory and `--initial-cluster-state=new`, etcd creates a new ' +
        'cluster. All three members did so together, elected a leader, and passed every health ' +
        'check. The certificates were on another volume, so clients still authenticated, but ' +
        'every object was gone, including the binding that authorizes the administrator.\n\n' +
        'Only the backup still had the data, so anything written after it is lost. The revision ' +
        'bump in the restore makes clients discard what they cached.',
      highlight: ['etcd'],
      fix: restore(BACKUP),
      restart,
      prevention:
        'Replication isn’t a backup when all replicas share one storage system. Keep snapshots ' +
        'and `/etc/kubernetes/pki` somewhere else, and rehearse the restore.',
      wrongFixes: [
        {
          run: [
            'ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf create ' +
              'clusterrolebinding admins --clusterrole=cluster-admin ' +
              '--group=kubeadm:cluster-admins',
          ],
          verdict: 'failed',
        },
      ],
    },
  ],
};
