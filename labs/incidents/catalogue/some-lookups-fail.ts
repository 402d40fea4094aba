import type { Incident } from '../incident.ts';
import { holds } from '../lines/objects.ts';
import { restartService } from '../lines/restarts.ts';

const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
const WORKLOADS = 'deployment/shop daemonset/storefront';
const RESTART_WORKLOADS = `kubectl rollout restart ${WORKLOADS}`;
const HOST_POD =
  '$(kubectl get pods -l app=storefront --field-selector spec.nodeName={host} -o name)';

function patchStorefront(podSpec: object): string {
  const patch = JSON.stringify({ spec: { template: { spec: podSpec } } });
  return `kubectl patch daemonset storefront -p '${patch}'`;
}

const repairKubelet = [
  `ssh {host} sed -i s/10.100.0.10/10.96.0.10/ ${KUBELET_CONFIG}`,
  'ssh {host} systemctl restart kubelet',
  RESTART_WORKLOADS,
];

export const incident: Incident = {
  title: 'DNS works in some pods and fails in others',
  ticket:
    'Customers have been getting 502s since the `storefront` pods were last replaced, and the ' +
    'logs show failed DNS lookups. But CoreDNS is healthy, and a test pod that we started ' +
    'resolved `shop` without trouble.\n\n' +
    'Every `storefront` and `shop` pod must be able to resolve Services, with no nameserver ' +
    'hard-coded in its spec. Both workers have to stay schedulable.',
  symptom: ['service/storefront'],
  difficulty: 'medium',
  components: ['CoreDNS', 'kubelet', 'workloads'],
  assumes: ['kubelet', 'names'],
  expectations: [
    {
      run:
        'for pod in $(kubectl get pods -l app=shop -o name); do ' +
        'kubectl exec $pod -- getent hosts storefront || exit 1; done',
      otherwise: 'Looking up a Service name with `kubectl exec` in a `shop` pod fails.',
    },
  ],
  shortcuts: [
    {
      when: holds(WORKLOADS, 'any(.items[]; .spec.template.spec.dnsConfig.nameservers)'),
      reason:
        'A nameserver in the pod spec hides the problem for one workload, and breaks in any ' +
        'cluster with a different DNS address. Remove it and use `dnsPolicy: ClusterFirst`.',
    },
    {
      when: holds('nodes worker-1 worker-2', 'any(.items[]; .spec.unschedulable)'),
      reason:
        'A worker is still cordoned, which leaves the shop with no spare node. Cordoning is a ' +
        'good way to limit the damage, but uncordon the node once it’s repaired.',
    },
  ],
  chapter: { title: 'Pod networking and DNS', url: '/names/#how-pods-find-coredns' },
  source: {
    title: 'Kubernetes documentation: Debugging DNS Resolution',
    url: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/',
  },
  causes: [
    {
      id: 'wrong-cluster-dns',
      title: 'The kubelet on {host} gave pods the wrong nameserver',
      hosts: ['worker-1', 'worker-2'],
      inject: [
        {
          run:
            `ssh {host} 'sed -i s/10.96.0.10/10.100.0.10/ ` +
            `${KUBELET_CONFIG} && systemctl restart kubelet'`,
          note:
            '`{host}` gets a kubelet configuration meant for another cluster. Its pods keep ' +
            'working.',
        },
        'sleep 30',
        { run: RESTART_WORKLOADS, note: 'A routine release replaces the shop’s pods.' },
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'some', api: 'none' },
      hints: [
        'Find out which `storefront` pods fail, and where they run.',
        'Compare `/etc/resolv.conf` in a failing pod with the `kube-dns` Service. What writes ' +
          'that file?',
        '`clusterDNS` is wrong in the kubelet’s configuration on `{host}`. Existing pods keep ' +
          'the old value.',
      ],
      evidence: [
        {
          run: 'kubectl logs -l app=storefront --prefix --tail=2',
          shows: 'lookup shop',
          note: 'Only one pod fails. `kubectl get pods -o wide` shows that it’s on `{host}`.',
        },
        {
          run: `kubectl exec ${HOST_POD} -- cat /etc/resolv.conf`,
          shows: 'nameserver 10.100.0.10',
          note: 'Its nameserver is `10.100.0.10`.',
        },
        {
          run: 'kubectl -n kube-system get service kube-dns',
          shows: '10.96.0.10',
          note: 'Cluster DNS has a different address.',
        },
        {
          run: `ssh {host} grep -A1 clusterDNS ${KUBELET_CONFIG}`,
          shows: '10.100.0.10',
          note: 'The wrong one comes from this node’s kubelet.',
        },
      ],
      explanation:
        'The kubelet doesn’t look up the `kube-dns` Service. It copies its own `clusterDNS` ' +
        'setting into each pod’s `/etc/resolv.conf`, and nothing checks that the two match. Pods ' +
        'on `{host}` sent their queries to an address that no Service has. The test pod happened ' +
        'to run on the other worker.\n\n' +
        'The file is written when a pod’s sandbox is created. That’s why the mistake stayed ' +
        'hidden until the next release, and why the pods must be replaced after the fix.',
      highlight: ['{host}/kubelet'],
      fix: repairKubelet,
      restart: restartService('{host}', 'kubelet'),
      shortcuts: [
        {
          when: holds(
            'services -A',
            'any(.items[]; .spec.clusterIP == "10.100.0.10" and .metadata.name != "kube-dns")',
          ),
          reason:
            'A second DNS Service makes the wrong address work, but the nodes still disagree, ' +
            'and one depends on a Service that no one expects. Correct `clusterDNS` on `{host}`, ' +
            'replace its pods, and delete that Service.',
        },
      ],
      prevention:
        'Generate kubelet configuration per cluster, and compare it across nodes. Run a DNS ' +
        'probe in a new pod on each node after you change it, because existing pods prove ' +
        'nothing.',
      wrongFixes: [
        {
          run: ['kubectl cordon {host}', ...repairKubelet],
          verdict: 'refused',
          says: 'still cordoned',
        },
        {
          run: [
            'kubectl -n kube-system expose deployment coredns --name=dns --port=53 ' +
              '--protocol=UDP --cluster-ip=10.100.0.10',
          ],
          verdict: 'refused',
          says: 'A second DNS Service',
        },
      ],
    },
    {
      id: 'default-dns-policy',
      title: 'The storefront’s DNS policy bypassed cluster DNS',
      inject: [
        {
          run: patchStorefront({ dnsPolicy: 'Default' }),
          note:
            'A change meant to spell out default values sets `dnsPolicy: Default` on ' +
            '`storefront`.',
        },
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'all', api: 'none' },
      hints: [
        'Find out which pods fail, and what they have in common.',
        'Compare `/etc/resolv.conf` in a `storefront` pod and in a `shop` pod.',
        '`storefront` has `dnsPolicy: Default`. Despite that name, the default is `ClusterFirst`.',
      ],
      evidence: [
        {
          run: 'kubectl logs -l app=storefront --prefix --tail=2',
          shows: 'lookup shop',
          note: 'Every `storefront` pod fails, on both nodes.',
        },
        {
          run: 'kubectl exec daemonset/storefront -- cat /etc/resolv.conf',
          shows: 'nameserver 10.0.0.2',
          note: 'They use the node’s resolver, and have no cluster search domains.',
        },
        {
          run: 'kubectl get daemonset storefront -o yaml | grep dnsPolicy',
          shows: 'dnsPolicy: Default',
          note: 'The DaemonSet’s pod template sets `dnsPolicy: Default`.',
        },
      ],
      explanation:
        'Despite its name, `Default` isn’t the default DNS policy. It gives a pod the node’s ' +
        'resolver configuration, and the node’s resolver knows nothing about Services. Pods that ' +
        'leave the field out, like the test pod, get `ClusterFirst` and use CoreDNS.\n\n' +
        '`storefront` has no readiness probe, so the rollout replaced every working pod.',
      view: 'workloads',
      highlight: ['DaemonSet/storefront'],
      fix: [patchStorefront({ dnsPolicy: 'ClusterFirst' })],
      prevention:
        'Leave `dnsPolicy` unset unless a pod needs something else. Run `kubectl diff` on ' +
        'changes that should have no effect, and smoke-test a real request during each rollout.',
      source: {
        title: 'Kubernetes documentation: DNS for Services and Pods',
        url: 'https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy',
      },
      wrongFixes: [
        {
          run: [
            patchStorefront({
              dnsPolicy: 'None',
              dnsConfig: { nameservers: ['10.96.0.10'], searches: ['default.svc.cluster.local'] },
            }),
          ],
          verdict: 'refused',
          says: 'nameserver in the pod spec',
        },
      ],
      otherFixes: [['kubectl rollout undo daemonset storefront']],
    },
  ],
};
