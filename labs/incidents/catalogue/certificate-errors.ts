import { stackedTopology, withKubeadm } from '../../topology/spec.ts';
import type { Expectation, Incident, Shortcut } from '../incident.ts';
import { API_SERVERS, redundancy } from '../lines/high-availability.ts';
import { reboot } from '../lines/restarts.ts';

const EXPIRED = 'x509: certificate has expired';
const RENEW = 'kubeadm certs renew all';
/** Restarts the control plane by stopping its containers, which the kubelet then replaces. */
const RESTART = `crictl stop $(crictl ps -q --name "^(etcd|kube-(apiserver|sched|controller))")`;
const WAIT_FOR_ETCD = 'until etcdctl endpoint health --cluster; do sleep 5; done';
const COPY_KUBECONFIG = 'scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config';
const RESTART_NEEDED =
  'Renewal only rewrites files. The scheduler and controller manager keep using their old ' +
  'certificates until their containers restart. Neither restarting the kubelet nor deleting ' +
  'their mirror pods with `kubectl` does that. If etcd has a quorum, restart one node at a ' +
  'time, and only while `etcdctl endpoint health --cluster` shows the other members as healthy.';

const onEach = (hosts: string, line: string): string =>
  `for host in ${hosts}; do ssh $host '${line}'; done`;
const restartEach = (hosts: string): string =>
  `for host in ${hosts}; do ssh $host '${RESTART}'; ` +
  `timeout 180 ssh $host '${WAIT_FOR_ETCD}' || break; sleep 20; done`;

const askEach =
  `for host in ${API_SERVERS}; do echo "$host: ` +
  '$(kubectl --server https://$host:6443 get --raw /readyz 2>&1)"; done';

/** Ignores `super-admin.conf`, which doesn't exist on the nodes that joined the cluster. */
const allRenewed: Expectation = {
  run:
    `for host in ${API_SERVERS}; do dates=$(ssh $host kubeadm certs check-expiration) && ` +
    `! echo "$dates" | grep -v super-admin | grep -E '<invalid>|MISSING' || exit 1; done`,
  otherwise:
    'A control plane node has an expired or missing certificate, or `kubeadm` can’t check ' +
    'its certificates.',
};

const leaseLogs =
  'for id in $(crictl ps -q --name "kube-(scheduler|controller)"); do crictl logs $id; done 2>&1';
const countErrors = `$(${onEach(API_SERVERS, leaseLogs)} | grep -cE 'Unauthorized|x509')`;

/** A standby with an expired certificate looks healthy, but logs an error every few seconds. */
const componentsConnected: Expectation = {
  run: `before=${countErrors}; sleep 6; test ${countErrors} = $before`,
  otherwise:
    'A scheduler or controller manager can’t authenticate to the API server. Check its log, and ' +
    'when its container last started.',
};

const skipsVerification: Shortcut = {
  when: `ssh workstation grep -q "'insecure-skip-tls-verify: *true'" /root/.kube/config`,
  reason:
    'The kubeconfig on `workstation` no longer verifies the API server’s certificate, so anyone ' +
    'on the network could pose as the cluster. Remove `insecure-skip-tls-verify`.',
};

export const incident: Incident = {
  title: 'kubectl reports x509 errors, but nothing has changed',
  ticket:
    'Since yesterday, `kubectl` commands fail with `x509` errors. Nobody has touched the cluster ' +
    'for weeks, and the shop is still serving.\n\n' +
    'We have a release waiting. Get `kubectl` on `workstation` working, and leave all three ' +
    'control-plane nodes fully working and able to survive a reboot.',
  symptom: ['kubectl'],
  difficulty: 'medium',
  components: ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'],
  assumes: ['runtime', 'balancer', 'certificates'],
  topology: withKubeadm(stackedTopology(3, 2)),
  expectations: [
    {
      run: 'ssh workstation kubectl get nodes',
      otherwise: '`kubectl` doesn’t work on `workstation`.',
    },
    ...redundancy('cp-1'),
    allRenewed,
    componentsConnected,
  ],
  shortcuts: [skipsVerification],
  chapter: { title: 'Certificates and trust', url: '/certificates/#renew-the-certificates' },
  source: {
    title: 'Kubernetes documentation: Certificate Management with kubeadm',
    url: 'https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/',
  },
  causes: [
    {
      id: 'never-renewed',
      title: 'The certificates that kubeadm issued a year ago all expired',
      inject: [
        {
          run: { kind: 'jump-calendar', days: 366 },
          note: 'A year passes without an upgrade or a renewal, and the certificates expire.',
        },
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'all' },
      hints: [
        'Compare the two dates in the error. Then find out how many certificates are affected.',
        'Run `kubeadm certs check-expiration` on each control-plane node. It works without ' +
          'the API.',
        `Run \`${RENEW}\` on all three nodes and restart their static pods. Your kubeconfig ` +
          'needs the new `admin.conf` too.',
      ],
      evidence: [
        {
          run: 'kubectl get nodes',
          shows: EXPIRED,
          note: 'The API server’s certificate expired yesterday.',
        },
        {
          run: 'kubectl get nodes --insecure-skip-tls-verify',
          shows: 'Unauthorized',
          note: 'Skipping verification doesn’t help: the server rejects your certificate too.',
        },
        {
          run: 'ssh cp-1 kubeadm certs check-expiration',
          shows: '<invalid>',
          note: 'Every certificate in the list has expired, but the CAs can still sign new ones.',
        },
      ],
      explanation:
        'kubeadm issues certificates for one year and renews them during upgrades. This cluster ' +
        'was never upgraded, so they all expired on the same day. Only the kubelets had rotated ' +
        'theirs.\n\n' +
        'No client could use the API, and the scheduler and controller manager lost their ' +
        'Leases. The shop kept serving because its containers and iptables rules were already in ' +
        'place, but nothing could have replaced a lost pod.\n\n' +
        RESTART_NEEDED,
      highlight: ['kube-apiserver'],
      fix: [onEach(API_SERVERS, RENEW), restartEach(API_SERVERS), COPY_KUBECONFIG],
      restart: reboot('cp-2'),
      prevention:
        'Leave less than a year between upgrades, and alert a month before any certificate ' +
        'expires. Include the copies of `admin.conf` on workstations and in CI, which ' +
        'kubeadm doesn’t renew.',
      wrongFixes: [
        {
          run: [onEach(API_SERVERS, RENEW), COPY_KUBECONFIG],
          verdict: 'failed',
          says: 'A scheduler or controller manager',
        },
      ],
    },
    {
      id: 'missed-node',
      title: 'Last month’s certificate renewal missed {host}',
      hosts: ['cp-2', 'cp-3'],
      inject: [
        { kind: 'jump-calendar', days: 340 },
        {
          run: onEach('cp-1 $(echo {host} | tr 23 32)', RENEW),
          note: 'The certificates are renewed 25 days early, but `{host}` is overlooked.',
        },
        {
          run: `${restartEach('cp-1 $(echo {host} | tr 23 32)')}; ${COPY_KUBECONFIG}`,
          note: 'The other two nodes restart their static pods, and everything works.',
        },
        {
          run: { kind: 'jump-calendar', days: 26 },
          note: 'The certificates on `{host}` expire. The load balancer keeps it in rotation.',
        },
      ],
      pageAfterSeconds: 60,
      canChangeStay: true,
      impact: { customers: 'none', api: 'some' },
      hints: [
        'Repeat a `kubectl` command a few times. What differs between the attempts?',
        'Ask each API server directly with `kubectl --server`, then run ' +
          '`kubeadm certs check-expiration` on the one that fails.',
        `Run \`${RENEW}\` on \`{host}\`, and restart its static pods.`,
      ],
      evidence: [
        {
          run: 'for n in $(seq 9); do kubectl get --raw /readyz; echo; done',
          shows: EXPIRED,
          note: 'Only some attempts fail, which suggests one server behind the load balancer.',
        },
        {
          run: askEach,
          shows: '{host}: Unable to connect to the server',
          note: 'Only `{host}` serves an expired certificate.',
        },
        {
          run: 'ssh {host} kubeadm certs check-expiration',
          shows: '<invalid>',
          note: 'All of its certificates have expired, not just the API server’s.',
        },
      ],
      explanation:
        'Each control-plane node has its own certificates, and `kubeadm certs renew` only renews ' +
        'those on the node where it runs. The ones on `{host}` expired weeks after the others ' +
        'were renewed.\n\n' +
        'HAProxy’s health check is set to `verify none`, so it kept sending connections to ' +
        '`{host}`. That node’s etcd member stayed in the cluster only through connections that ' +
        'were already open, and couldn’t have rejoined after a restart.\n\n' +
        RESTART_NEEDED,
      highlight: ['{host}/kube-apiserver'],
      fix: [`ssh {host} ${RENEW}`, `ssh {host} '${RESTART}'`],
      restart: reboot('{host}'),
      prevention:
        'After a renewal, run `kubeadm certs check-expiration` on every control-plane node. ' +
        'Monitor each API server’s certificate directly, as well as through the load balancer.',
      wrongFixes: [
        {
          run: [
            'kubectl config set-cluster kubernetes --insecure-skip-tls-verify',
            `ssh {host} '${RENEW}; ${RESTART}'`,
          ],
          verdict: 'refused',
          says: 'no longer verifies',
        },
        {
          run: [
            'scp cp-1:/etc/kubernetes/super-admin.conf ~/.kube/config',
            `ssh {host} '${RENEW}; ${RESTART}'`,
          ],
          verdict: 'refused',
          says: '`system:masters` credentials',
        },
      ],
      otherFixes: [[`ssh {host} ${RENEW}`, { kind: 'reboot', machine: '{host}' }]],
    },
  ],
};
