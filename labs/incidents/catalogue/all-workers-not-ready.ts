import type { Evidence, Incident, Restart } from '../incident.ts';
import {
  bypassedLoadBalancer,
  FIREWALL_RULES,
  installFirewall,
  onWorkers,
  removedFirewall,
  workers,
} from '../lines/workers.ts';

const blockingRules = `# Isolate the management hosts
iptables -A INPUT -s 10.0.0.8/29 -j DROP
iptables -A OUTPUT -d 10.0.0.8/29 -j DROP`;

/** Appends to the firewall script on every worker. `lines` must not contain quotes. */
function addRules(lines: string): string {
  return onWorkers(`echo "${lines}" >> ${FIREWALL_RULES}`);
}

const restart: Restart = {
  title: 'Rebooting the workers',
  run: [...workers.map((machine) => ({ kind: 'reboot' as const, machine })), 'sleep 60'],
};

const nodesAreSilent: Evidence = {
  run: 'kubectl describe node worker-1',
  shows: 'Kubelet stopped posting node status',
  note: 'Both workers stopped reporting and `cp-1` didn’t, so look for something they share.',
};

const FIRST_HINT =
  'Nodes rarely fail together. Read a worker’s kubelet journal to see what it can’t reach.';

export const incident: Incident = {
  title: 'All workers went NotReady at once',
  ticket:
    'Both workers turned `NotReady` within seconds of each other. They’re up and accept SSH, ' +
    'kubectl works, and nobody has deployed anything today. If this lasts five minutes, ' +
    'Kubernetes will start evicting pods that have nowhere to go.\n\n' +
    'Get both nodes back. They’re due for a reboot tonight, and the fix has to survive it.',
  symptom: ['nodes'],
  difficulty: 'hard',
  components: ['kubelet', 'load balancer'],
  assumes: ['kubelet', 'tunnel', 'balancer'],
  setup: installFirewall,
  shortcuts: [bypassedLoadBalancer, removedFirewall],
  chapter: {
    title: 'Load balancing the API server',
    url: '/balancer/#the-control-plane-endpoint-and-health-checks',
  },
  causes: [
    {
      id: 'firewall-range',
      title: 'The workers’ firewall blocks the API server’s load balancer',
      inject: [
        {
          run: addRules(blockingRules),
          note:
            'New firewall rules are meant to keep the workers away from management hosts in ' +
            '`10.0.0.8/29`. The load balancer is in that range.',
        },
        {
          run: onWorkers('systemctl restart firewall'),
          note: 'Both workers load the rules, and their heartbeats stop.',
        },
      ],
      impact: { customers: 'none', api: 'none' },
      intermittent: ['customers'],
      hints: [
        FIRST_HINT,
        'Connections to `lb:6443` time out from the workers but not from your workstation. A ' +
          'timeout, unlike a refusal, suggests that something drops the packets.',
        `Two \`DROP\` rules on each worker cover \`10.0.0.10\`. \`${FIREWALL_RULES}\` ` +
          'loads them again at boot.',
      ],
      evidence: [
        nodesAreSilent,
        {
          run: 'ssh worker-1 journalctl -u kubelet -n 20',
          shows: 'Failed to update lease',
          note: 'The kubelet is running, but its requests to the load balancer time out.',
        },
        {
          run: 'ssh worker-1 nc -zv -w 3 lb 6443',
          shows: 'timed out',
          note: 'Even a TCP connection fails, although kubectl uses the same address.',
        },
        {
          run: 'ssh worker-1 iptables -S',
          shows: '-A OUTPUT -d 10.0.0.8/29',
          note: 'This range runs from `10.0.0.8` to `10.0.0.15`, so it includes the load balancer.',
        },
        {
          run: 'ssh worker-1 grep -r 10.0.0.8/29 /etc',
          shows: FIREWALL_RULES,
          note: 'A script loads the rules at boot, so deleting them with `iptables -D` won’t last.',
        },
      ],
      explanation:
        'The workers’ kubelets renew their Leases through the load balancer. The firewall ' +
        'dropped those packets, so after 50 seconds the node lifecycle controller marked both ' +
        'workers `NotReady` and their pods not ready.\n\n' +
        'Customers didn’t notice, because kube-proxy was cut off too. It never learned that the ' +
        'Services had lost their ready endpoints, and its old rules still led to running pods. ' +
        'After the fix, requests can fail briefly if kube-proxy reconnects before the kubelets.',
      highlight: [...workers, 'lb'],
      fix: [
        addRules('iptables -I OUTPUT -d 10.0.0.10 -p tcp --dport 6443 -j ACCEPT'),
        addRules('iptables -I INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT'),
        onWorkers('systemctl restart firewall'),
      ],
      restart,
      prevention:
        'Put the connections that Kubernetes needs at the top of the firewall, as explicit ' +
        '`ACCEPT` rules. Apply a change to one node first, and wait longer than the 50-second ' +
        'grace period before you trust its `Ready` status.',
      source: {
        title: 'Kubernetes documentation: Ports and Protocols',
        url: 'https://kubernetes.io/docs/reference/networking/ports-and-protocols/',
      },
      wrongFixes: [{ run: [onWorkers('iptables -F')], verdict: 'relapsed' }],
    },
    {
      id: 'stale-hosts-entry',
      title: 'The workers resolve the load balancer’s name to an old IP address',
      inject: [
        {
          run: onWorkers('sed -i "s/^10.0.0.10\\b/10.0.0.9/" /etc/hosts'),
          note:
            'Configuration management rewrites `/etc/hosts` on the workers from an outdated ' +
            'inventory, in which `lb` is still `10.0.0.9`. Open connections keep working.',
        },
        'sleep 30',
        {
          run: onWorkers('systemctl restart kubelet'),
          note: 'The run ends by restarting the kubelets, which look the name up again.',
        },
      ],
      impact: { customers: 'all', api: 'none' },
      hints: [
        FIRST_HINT,
        'The kubelets and your kubectl both use `lb:6443`. Do they reach the same IP address?',
        '`/etc/hosts` on each worker maps `lb` to `10.0.0.9`. The load balancer is `10.0.0.10`.',
      ],
      evidence: [
        nodesAreSilent,
        {
          run: 'ssh worker-1 journalctl -u kubelet -n 20',
          shows: 'dial tcp 10.0.0.9:6443',
          note: 'The kubelet resolves `lb` to `10.0.0.9`, where no host answers.',
        },
        {
          run: 'getent hosts lb',
          shows: '10.0.0.10',
          note: 'On the workstation, where kubectl works, the name has a different address.',
        },
        {
          run: 'ssh worker-1 grep lb /etc/hosts',
          shows: '10.0.0.9',
          note: 'The wrong address comes from the worker’s hosts file.',
        },
      ],
      explanation:
        'A client resolves a name only when it opens a connection, so the bad entry did nothing ' +
        'until the kubelets restarted. Then both lost the API server, and the node lifecycle ' +
        'controller marked the workers and their pods not ready.\n\n' +
        'kube-proxy still had its old connection. It saw the Services lose every ready endpoint ' +
        'and removed them from its rules, so the shop went down while all its containers ran.',
      highlight: [...workers, 'lb'],
      fix: [onWorkers('sed -i "s/^10.0.0.9\\b/10.0.0.10/" /etc/hosts')],
      restart,
      prevention:
        'Publish the control plane endpoint in DNS instead of copying it into hosts files, and ' +
        'keep its IP address stable. Never restart every kubelet in the same minute.',
      source: {
        title: 'Turnitin: Kubernetes and the Menace ELB, the tale of an outage',
        url: 'https://itnext.io/kubernetes-and-the-menace-elb-the-tale-of-an-outage-c00bef678fc0',
      },
      wrongFixes: [
        {
          run: [onWorkers('sed -i s/^10.0.0.9/10.0.0.21/ /etc/hosts')],
          verdict: 'refused',
          says: 'straight to `cp-1`',
        },
      ],
    },
  ],
};
