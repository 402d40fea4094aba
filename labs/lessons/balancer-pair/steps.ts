import {
  anyAnswer,
  declareLab,
  goal,
  output,
  power,
  powerTask,
  provided,
} from '../kit/tasks/index.ts';
import { holderOff } from './failover.ts';
import { checkOutOfRotation } from './your-turn.ts';

const NODES = 'kubectl get nodes';

const BALANCERS = ['lb-1', 'lb-2'];
const ADDRESSES = /ip (.* )?(a|addr|address)\b|hostname (-I|--all-ip)/;

export const lab = declareLab({
  id: 'balancer-pair',
  title: 'Fail over a virtual IP',
  summary:
    'The same cluster, with two load balancers that share a virtual IP. Power off the ' +
    'one that holds it.',
  minutes: 18,
  profile: 'kubernetes-vip',
  firstTerminal: 'workstation',
  // No step has a focus, which would draw the two load balancers as one box.
  tabs: ['architecture'],
  steps: [
    {
      id: 'holder',
      title: 'Find the virtual IP',
      highlight: ['lb-1', 'lb-2'],
      focus: ['kube-apiserver', 'haproxy'],
      essentialAction: 'ip addr',
      tasks: [
        {
          id: 'address',
          text: 'Confirm, on the host itself, that the active load balancer has `10.0.0.10`.',
          hint: '`ip addr` lists a host’s IP addresses.',
          command: 'ssh lb-1 ip addr show eth0',
          prints: '10.0.0.10',
          marks: ['10.0.0.10'],
          isKeyMoment: true,
          check: output({
            by: ADDRESSES,
            on: BALANCERS,
            what: '`10.0.0.10`',
            shows: /\b10\.0\.0\.10\b/,
            tip: 'Only one of the two hosts has it.',
          }),
        },
      ],
      done: 'one load balancer holds the virtual IP, and the other is on standby.',
    },
    {
      id: 'taken-over',
      title: 'Power off the active load balancer',
      highlight: ['lb-1'],
      focus: ['kube-apiserver', 'haproxy'],
      essentialAction: 'power-off',
      tasks: [
        {
          id: 'off',
          ...powerTask('off', ['lb-1'], 'Power off the host that holds the virtual IP.'),
          check: holderOff,
        },
        {
          id: 'kubectl',
          text: 'Check whether `kubectl` still works.',
          hint: 'List the nodes.',
          command: NODES,
          prints: 'Ready',
          solution: ['sleep 60', NODES],
          marks: ['Ready'],
          isKeyMoment: true,
          check: provided(
            ({ addresses }) =>
              addresses.includes('10.0.0.10')
                ? undefined
                : 'That bypassed the virtual IP. Leave out `--server`.',
            anyAnswer,
          ),
        },
      ],
      done: 'the virtual IP failed over, and the API was back within seconds.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Take an API server out of rotation',
      isUnguided: true,
      highlight: ['cp-3/kube-apiserver'],
      breaks: /^(lb-|cp-3)/,
      essentialAction: 'disabled',
      tasks: [
        {
          id: 'on',
          ...powerTask('on', ['lb-1'], 'Power `lb-1` back on.'),
          solution: [
            { kind: 'power-on', machine: 'lb-1' },
            'until ssh lb-1 systemctl is-active haproxy; do sleep 5; done',
          ],
          check: power('on', BALANCERS),
        },
        {
          id: 'drain',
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
          check: goal(checkOutOfRotation),
        },
      ],
      done:
        'neither HAProxy uses `cp-3`, so it stays out of rotation wherever the ' +
        'virtual IP goes.',
    },
  ],
});

export const { words } = lab;
