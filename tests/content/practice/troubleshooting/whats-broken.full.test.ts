// Follows the questions of "What's broken?" through outages, by the output of the page's commands.
import { expect, test } from 'vitest';
import { problems } from '../../../../content/practice/troubleshooting/index.ts';
import { sampled } from '../../../sampling.ts';
import { PlaygroundShell } from '../../reference/playground-shell.ts';
import { followQuestions, questions, type Complaint } from './whats-broken.ts';

interface Outage {
  readonly name: string;
  readonly topology: string;
  /** Workstation commands, and LabDriver verbs after a `!`. */
  readonly setup: readonly string[];
  readonly complaint?: Complaint;
  /** The control-plane nodes that are up, if that isn't only cp-1. */
  readonly hosts?: readonly string[];
  readonly leadsTo: string;
}

const ETCD_HEALTH = '/reference/runbooks/#check-etcds-health';
const LOAD_BALANCER = '/reference/load-balancer/#health-check';
const NOT_RUNNING = '#the-connection-to-the-server-on-port-6443-was-refused';

/** The outage of one of the page's own entries. */
function entry(id: string, leadsTo: string, complaint?: Complaint): Outage {
  const { setup, topology } = problems.find((problem) => problem.id === id)!;
  return { name: id, topology, setup, leadsTo, ...(complaint && { complaint }) };
}

const stop = (host: string, component: string): string =>
  `ssh ${host} mv /etc/kubernetes/manifests/${component}.yaml /opt/`;

const outages: readonly Outage[] = [
  entry('localhost-8080', '#the-connection-to-the-server-localhost8080-was-refused'),
  entry('certificate-expired', '#x509-certificate-has-expired-or-is-not-yet-valid'),
  entry('unauthorized', '#you-must-be-logged-in-to-the-server-unauthorized'),
  entry('node-not-ready', '#nodes'),
  entry('pending-no-events', '#scheduling-and-drains'),
  entry('crash-loop-back-off', '#pods'),
  entry('readiness-probe-failed', '#pods'),
  entry('failed-create', '#failedcreate-deployment-has-no-pods', 'no shop'),
  entry('service-connection-refused', '#services-and-dns', 'requests fail'),
  entry('database-space-exceeded', '/reference/runbooks/#recover-from-nospace', 'changes fail'),
  entry('server-eof', NOT_RUNNING),
  entry('slow-api', '#kubectl-is-slow-or-tls-handshake-timeout'),
  {
    name: 'a kubeconfig with another CA',
    topology: 'stacked-1-2',
    setup: [
      'CA=$(ssh cp-1 base64 -w0 /etc/kubernetes/pki/etcd/ca.crt)',
      'sed -i "s|certificate-authority-data:.*|certificate-authority-data: $CA|" ~/.kube/config',
    ],
    leadsTo: '#x509-certificate-signed-by-unknown-authority',
  },
  {
    name: 'a user without permissions',
    topology: 'stacked-1-2',
    setup: ['kubectl delete clusterrolebinding kubeadm:cluster-admins'],
    leadsTo: '#error-from-server-forbidden',
  },
  {
    name: 'kubectl’s connection refused by a stopped load balancer',
    topology: 'stacked-1-2',
    setup: ['ssh lb systemctl stop haproxy'],
    leadsTo: LOAD_BALANCER,
  },
  {
    name: 'a kubeconfig that points at the first node, which is off',
    topology: 'stacked-3-2',
    setup: ['sed -i s/lb:6443/cp-1:6443/ ~/.kube/config', '! power-off cp-1', 'sleep 10'],
    hosts: ['cp-2', 'cp-3'],
    leadsTo: LOAD_BALANCER,
  },
  {
    name: 'two of three control-plane nodes off',
    topology: 'stacked-3-2',
    setup: ['! power-off cp-2', '! power-off cp-3', 'sleep 20'],
    leadsTo: ETCD_HEALTH,
  },
  {
    name: 'a frozen etcd',
    topology: 'stacked-1-2',
    setup: ['ssh cp-1 pkill -STOP etcd', 'sleep 10'],
    leadsTo: ETCD_HEALTH,
  },
  {
    name: 'a stopped etcd',
    topology: 'stacked-1-2',
    setup: [stop('cp-1', 'etcd'), 'sleep 30'],
    leadsTo: '/reference/etcd/#if-a-member-wont-start',
  },
  {
    name: 'an API server that uses only the etcd member of a node that’s off',
    topology: 'stacked-3-2',
    setup: [
      "ssh cp-1 sed -i '/etcd-servers/s/127.0.0.1/10.0.0.22/' /etc/kubernetes/manifests/kube-apiserver.yaml",
      'sed -i s/lb:6443/cp-1:6443/ ~/.kube/config',
      'sleep 40',
      '! power-off cp-2',
      'sleep 10',
    ],
    hosts: ['cp-1', 'cp-3'],
    leadsTo: '/reference/kube-apiserver/#logs',
  },
  {
    name: 'a control-plane node whose kubelet and etcd have stopped',
    topology: 'stacked-3-2',
    setup: ["ssh cp-3 'systemctl stop kubelet; pkill -x etcd; pkill kube-apiserver'", 'sleep 70'],
    hosts: ['cp-1', 'cp-2', 'cp-3'],
    leadsTo: '/reference/etcd/#if-a-member-wont-start',
  },
  {
    name: 'one stopped etcd member of three',
    topology: 'stacked-3-2',
    setup: [stop('cp-3', 'etcd'), stop('cp-3', 'kube-apiserver'), 'sleep 30'],
    complaint: 'kubectl is flaky',
    hosts: ['cp-1', 'cp-2', 'cp-3'],
    leadsTo: '/reference/etcd/#if-a-member-wont-start',
  },
  {
    name: 'a stopped controller manager',
    topology: 'stacked-1-2',
    setup: [stop('cp-1', 'kube-controller-manager'), 'sleep 30'],
    complaint: 'changes fail',
    leadsTo: '/reference/kube-controller-manager/#health-check',
  },
];

/** An outage of the client, a node, a Service, the load balancer, etcd and a controller. */
const IN_CI = [
  'unauthorized',
  'node-not-ready',
  'service-connection-refused',
  'kubectl’s connection refused by a stopped load balancer',
  'two of three control-plane nodes off',
  'a stopped controller manager',
];
const chosen = sampled(outages, { ci: IN_CI, deep: 6, name: ({ name }) => name });

test.each(chosen)('$name leads to $leadsTo', ({ complaint, hosts, leadsTo, setup, topology }) => {
  const shell = new PlaygroundShell(topology);
  for (const line of setup) {
    if (line.startsWith('! ')) shell.apply(line.slice(2));
    else shell.attempt(line);
  }
  expect(followQuestions(shell, hosts ?? ['cp-1'], complaint)).toBe(leadsTo);
});

test('an outage reaches every destination, apart from the alarm that isn’t simulated', () => {
  const links = [...questions.values()].flatMap(({ answers }) => answers.map(({ link }) => link));
  const untested = links.filter(
    (link) => !questions.has(link) && !outages.some(({ leadsTo }) => leadsTo === link),
  );
  expect(untested).toEqual(['/reference/runbooks/#if-etcd-raises-a-corrupt-alarm']);
});
