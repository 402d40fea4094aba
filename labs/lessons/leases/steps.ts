import { some } from '../../observers/account/facts.ts';
import { findFreeze, findNotResumed } from '../kit/checks/frozen-api-server.ts';
import { frozen, leads } from '../kit/starts/starts.ts';
import { condition, declareLab, goal, power, shown } from '../kit/tasks/index.ts';
import {
  duration,
  holder,
  holderAfterFreeze,
  holderAfterPowerOff,
  holderAfterResume,
  holderOff,
  leaderMoved,
  memberId,
  serverFrozen,
} from './failover.ts';
import { checkFasterFailover } from './your-turn.ts';

const LEASE = 'kubectl get lease kube-controller-manager -n kube-system';
const HOLDER = `${LEASE} -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1`;
const LEASE_HINT = 'List the Leases in `kube-system`, and read `HOLDER`.';

export const lab = declareLab({
  id: 'leases',
  title: 'Fail over the controller manager',
  summary:
    'Find the active controller manager, then move the etcd leader, freeze an API server ' +
    'and power off a node to see what triggers a failover.',
  minutes: 35,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'holder',
      title: 'Find the leader',
      highlight: ['kube-controller-manager'],
      focus: ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'haproxy'],
      essentialAction: 'get lease',
      tasks: [
        {
          id: 'list',
          text: 'List the Leases in `kube-system`, and find the active controller manager.',
          hint: 'Use `kubectl get` with the resource type `lease`.',
          command: 'kubectl get lease -n kube-system',
          prints: 'kube-controller-manager',
          marks: ['kube-controller-manager', 'cp-1'],
          isKeyMoment: true,
          check: holder,
        },
        {
          id: 'duration',
          text: 'Look at that Lease as YAML. How long is it valid?',
          hint: 'Add `-o yaml`, and read `leaseDurationSeconds`.',
          command: `${LEASE} -o yaml`,
          prints: 'leaseDurationSeconds',
          marks: ['holderIdentity: cp-1', 'leaseDurationSeconds: 15'],
          check: duration,
        },
      ],
      done: 'the Lease holder is the leader, and the other two are on standby.',
    },
    {
      id: 'two-elections',
      title: 'Move the etcd leader',
      highlight: ['cp-2/etcd'],
      focus: ['kube-apiserver', 'kube-controller-manager', 'etcd', 'haproxy'],
      inside: 'etcd',
      starts: [leads('cp-1', 'etcd')],
      essentialAction: 'move-leader',
      tasks: [
        {
          id: 'id',
          text: 'On `cp-1`, look up the ID of `cp-2`’s etcd member.',
          hint: 'Run `etcdctl member list`, over `ssh`.',
          command: 'ssh cp-1 etcdctl member list',
          prints: '74538ef5dc383e39',
          check: memberId,
          isOptional: true,
        },
        {
          id: 'move',
          text: 'Make it etcd’s leader, with `etcdctl move-leader ID` on `cp-1`.',
          hint: 'The command has to reach the current leader, which the diagram marks.',
          command: 'ssh cp-1 etcdctl move-leader 74538ef5dc383e39',
          // A member that was removed and added again has another ID.
          solution: [
            "ssh cp-1 'etcdctl move-leader $(etcdctl member list | grep cp-2 | cut -d, -f1)'",
          ],
          prints: 'Leadership transferred',
          check: leaderMoved,
        },
        {
          id: 'holder',
          text: 'Check who holds the controller manager’s Lease now.',
          hint: LEASE_HINT,
          command: LEASE,
          prints: 'cp-1',
          marks: ['cp-1'],
          isKeyMoment: true,
          check: holder,
        },
      ],
      done: 'etcd has a new leader, and the Lease holder hasn’t changed.',
    },
    {
      id: 'cannot-renew',
      title: 'Freeze the leader’s API server',
      highlight: ['cp-1/kube-apiserver'],
      focus: ['kube-apiserver', 'kube-controller-manager', 'haproxy'],
      inside: 'controllers',
      starts: [leads('cp-1', 'kube-controller-manager')],
      essentialAction: '-STOP',
      // The liveness probe ends the freeze before a slow reader gets to the explanation.
      asserts: [
        some('component', { name: 'kube-apiserver', status: 'frozen' }),
        some('component', {
          name: 'kube-controller-manager',
          role: 'leader',
          localApiServer: 'running',
        }),
      ],
      tasks: [
        {
          id: 'freeze',
          ...shown(
            'Freeze the API server on the leader’s node',
            'ssh cp-1 pkill -STOP kube-apiserver',
          ),
          hint: 'If the Lease is no longer on `cp-1`, use its holder’s node.',
          check: serverFrozen,
        },
        {
          id: 'holder',
          text: 'Watch the diagram for half a minute, then check the Lease.',
          hint: LEASE_HINT,
          command: LEASE,
          prints: 'HOLDER',
          waitSeconds: 30,
          solution: ['sleep 25', LEASE],
          marks: ['HOLDER', 'cp-2'],
          isKeyMoment: true,
          check: holderAfterFreeze,
        },
      ],
      done: 'the leader couldn’t renew its Lease, so it exited and a standby took over.',
    },
    {
      id: 'go-on',
      title: 'Resume the API server',
      highlight: ['cp-1/kube-controller-manager'],
      focus: ['kube-apiserver', 'kube-controller-manager', 'haproxy'],
      starts: [frozen('cp-1', 'kube-apiserver')],
      // A slow reader finds that the liveness probe has already ended the freeze.
      needs: [condition('a frozen API server', (view) => findFreeze(view) !== undefined)],
      breaks: /^cp-\d\/kube-apiserver$/,
      essentialAction: '-CONT',
      tasks: [
        {
          id: 'resume',
          text: 'Resume the API server, with the `CONT` signal.',
          hint: 'It’s the same command, with `-CONT` instead of `-STOP`.',
          command: 'ssh cp-1 pkill -CONT kube-apiserver',
          check: goal(findNotResumed),
          isOptional: true,
        },
        {
          id: 'holder',
          text: 'Once all three controller managers are running, check the Lease.',
          hint: LEASE_HINT,
          command: LEASE,
          prints: 'HOLDER',
          waitSeconds: 30,
          solution: ['sleep 20', LEASE],
          marks: ['HOLDER', 'cp-2'],
          isKeyMoment: true,
          check: holderAfterResume,
        },
      ],
      done: 'the old leader restarted and is now a standby.',
    },
    {
      id: 'holder-off',
      title: 'Power off the leader’s node',
      highlight: ['kube-controller-manager'],
      focus: ['kube-apiserver', 'kube-controller-manager', 'haproxy'],
      inside: 'controllers',
      // A shutdown stops the node's units first.
      breaks: /^cp-\d/,
      essentialAction: 'poweroff',
      tasks: [
        {
          id: 'off',
          text: 'Power off the node that holds the Lease now.',
          hint:
            'The diagram marks its controller manager as the leader. Select that node’s name, ' +
            'then choose “Power off”.',
          solution: [`ssh $(${HOLDER}) poweroff; sleep 45`],
          check: holderOff,
        },
        {
          id: 'holder',
          text: 'Check the Lease until its holder changes. How long does it take?',
          hint: LEASE_HINT,
          command: LEASE,
          prints: 'HOLDER',
          waitSeconds: 10,
          solution: ['sleep 10', LEASE],
          marks: ['HOLDER', 'cp-3'],
          isKeyMoment: true,
          check: holderAfterPowerOff,
        },
      ],
      done: 'the Lease expired, and a standby acquired it.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Speed up failover',
      isUnguided: true,
      highlight: ['kube-controller-manager'],
      breaks: /^cp-\d/,
      essentialAction: 'lease-duration',
      tasks: [
        {
          id: 'on',
          text: 'Power the node back on.',
          hint: 'Select its name in the diagram, then choose “Power on”.',
          solution: [
            ...['cp-1', 'cp-2', 'cp-3'].map((machine) => ({ kind: 'power-on' as const, machine })),
            'for n in 1 2 3; do until ssh cp-$n true; do sleep 5; done; done',
          ],
          check: power('on', { role: 'control-plane' }),
        },
        {
          id: 'faster',
          text:
            'Make a standby take over after 8 seconds or less, whichever node is the leader. ' +
            'All three must stay healthy.',
          hint:
            'One flag sets how long a standby waits. What has to happen to the old leader ' +
            'before that time is up?',
          moreHints: [
            'Lower both the lease duration and the renew deadline in ' +
              '`/etc/kubernetes/manifests/kube-controller-manager.yaml`, on every ' +
              'control-plane node. The duration must exceed the deadline plus the retry period.',
            'On all three nodes, add `--leader-elect-lease-duration=8s` and ' +
              '`--leader-elect-renew-deadline=5s` below `--leader-elect=true`.',
          ],
          solution: [
            'for n in 1 2 3; do ssh cp-$n "sed -i \'s/--leader-elect=true/&\\n    - ' +
              "--leader-elect-lease-duration=8s\\n    - --leader-elect-renew-deadline=5s/' " +
              '/etc/kubernetes/manifests/kube-controller-manager.yaml"; done',
            'sleep 60; kubectl get lease kube-controller-manager -n kube-system -o yaml',
          ],
          check: goal(checkFasterFailover),
        },
      ],
      done: 'the Lease expires sooner, and a leader that can’t renew it still exits first.',
    },
  ],
});

export const { words } = lab;
