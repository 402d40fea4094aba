import { checklistStep, powerTask } from '../kit/checklists/steps.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const NODES = 'kubectl get nodes';

export const words: LessonText = {
  id: 'balancer-pair',
  title: 'Fail over a virtual IP',
  summary:
    'The same cluster, with two load balancers that share a virtual IP. Power off the ' +
    'one that holds it.',
  minutes: 15,
  profile: 'kubernetes-vip',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'holder',
      title: 'Find the virtual IP',
      highlight: ['lb-1', 'lb-2'],
      tasks: [
        {
          text: 'Confirm, on the host itself, which load balancer has the address `10.0.0.10`.',
          hint: '`ip addr` lists a host’s IP addresses.',
          command: 'ssh lb-1 ip addr show eth0',
          prints: '10.0.0.10',
        },
      ],
      done: 'one load balancer holds the virtual IP, and the other is on standby.',
    }),
    checklistStep({
      id: 'taken-over',
      title: 'Power off the active load balancer',
      highlight: ['lb-1'],
      tasks: [
        powerTask('off', ['lb-1'], 'Power off the host that holds the virtual IP.'),
        {
          text: 'Check whether `kubectl` still works.',
          hint: 'List the nodes.',
          command: NODES,
          prints: 'Ready',
          solution: ['sleep 60', NODES],
        },
      ],
      done: 'the virtual IP failed over, and the API stayed available.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Take an API server out of rotation',
      isUnguided: true,
      highlight: ['cp-3/kube-apiserver'],
      tasks: [
        {
          ...powerTask('on', ['lb-1'], 'Power `lb-1` back on.'),
          solution: [
            { kind: 'power-on', machine: 'lb-1' },
            'until ssh lb-1 systemctl is-active haproxy; do sleep 5; done',
          ],
        },
        {
          text: 'Keep new connections to the virtual IP away from `cp-3`, even after a failover.',
          hint: 'keepalived moves an IP address between the two hosts. What doesn’t it move?',
          moreHints: [
            'Each host has its own list of backends, and HAProxy only reads that file when ' +
              'it starts or reloads.',
            'On both `lb-1` and `lb-2`, add `disabled` to the `server cp-3` line in ' +
              '`/etc/haproxy/haproxy.cfg`, then run `systemctl reload haproxy`.',
          ],
          solution: [
            "for n in 1 2; do ssh lb-$n \"sed -i '/server cp-3/s/check/check disabled/' " +
              '/etc/haproxy/haproxy.cfg; systemctl reload haproxy"; done',
            'sleep 5; for n in 1 2; do curl -s "http://lb-$n:8404/stats;csv" | grep ' +
              'cp- | cut -d, ' +
              '-f2,18; done',
          ],
        },
      ],
      done:
        'neither HAProxy uses `cp-3`, so it stays out of rotation wherever the ' +
        'virtual IP goes.',
    }),
  ],
};
