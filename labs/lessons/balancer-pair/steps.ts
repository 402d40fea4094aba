import type { LessonText } from '../steps.ts';

export const words: LessonText = {
  id: 'balancer-pair',
  title: 'Fail over a virtual IP',
  summary:
    'The same cluster, with two load balancers that share a virtual IP. Power off the ' +
    'one that holds it.',
  minutes: 10,
  profile: 'kubernetes-vip',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'holder',
      title: 'Find the virtual IP',
      view: 'architecture',
      highlight: ['lb-1', 'lb-2'],
      text: 'Clients connect to the virtual IP `10.0.0.10`. Which load balancer holds it?',
      done: 'one load balancer holds the virtual IP, and the other is on standby.',
      hints: [
        'A host can have several IP addresses. `ip addr` lists them.',
        'Use `ssh` to check both `lb-1` and `lb-2`.',
        'Run `for n in 1 2; do ssh lb-$n "hostname; ip addr show eth0"; done`.',
      ],
      solution: ['for n in 1 2; do ssh lb-$n "hostname; ip addr show eth0"; done'],
    },
    {
      id: 'taken-over',
      title: 'Power off the active load balancer',
      view: 'architecture',
      highlight: ['lb-1'],
      text: 'Power off the host that holds the virtual IP. Wait a minute, then list the nodes.',
      done: 'the virtual IP failed over, and every worker stayed `Ready`.',
      hints: [
        'Select that load balancer in the diagram, and choose “Power off”.',
        'The standby claims the virtual IP within seconds.',
        'Power off `lb-1`, then run `sleep 90; kubectl get nodes`.',
      ],
      solution: [{ kind: 'power-off', machine: 'lb-1' }, 'sleep 90; kubectl get nodes'],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Take an API server out of rotation',
      isUnguided: true,
      view: 'architecture',
      highlight: ['cp-3/kube-apiserver'],
      text:
        'Power `lb-1` back on. Then stop new connections through the virtual IP from reaching ' +
        '`cp-3`, even after a failover. Leave its API server running.',
      done:
        'neither HAProxy uses `cp-3`, so it stays out of rotation wherever the virtual IP ' +
        'goes.',
      hints: [
        'keepalived moves an IP address between the two hosts. What doesn’t it move?',
        'Each host has its own list of backends, and HAProxy only reads that file when it ' +
          'starts or reloads.',
        'On both `lb-1` and `lb-2`, add `disabled` to the `server cp-3` line in ' +
          '`/etc/haproxy/haproxy.cfg`, then run `systemctl reload haproxy`.',
      ],
      solution: [
        { kind: 'power-on', machine: 'lb-1' },
        'until ssh lb-1 systemctl is-active haproxy; do sleep 5; done',
        "for n in 1 2; do ssh lb-$n \"sed -i '/server cp-3/s/check/check disabled/' " +
          '/etc/haproxy/haproxy.cfg; systemctl reload haproxy"; done',
        'sleep 5; for n in 1 2; do curl -s "http://lb-$n:8404/stats;csv" | grep cp- | cut -d, ' +
          '-f2,18; done',
      ],
    },
  ],
};
