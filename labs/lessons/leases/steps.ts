import { checklistStep } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const LEASE = 'kubectl get lease kube-controller-manager -n kube-system';
const HOLDER = `${LEASE} -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1`;
const LEASE_HINT = 'List the Leases in `kube-system`, and read `HOLDER`.';

export const words: LessonText = {
  id: 'leases',
  title: 'Fail over the controller manager',
  summary:
    'Find the active controller manager, then move the etcd leader, freeze an API server ' +
    'and power off a node to see what triggers a failover.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'holder',
      title: 'Find the leader',
      highlight: ['kube-controller-manager'],
      tasks: [
        {
          text: 'List the Leases in `kube-system`, and find the active controller manager.',
          hint: 'Use `kubectl get` with the resource type `lease`.',
          command: 'kubectl get lease -n kube-system',
          prints: 'kube-controller-manager',
        },
        {
          text: 'Look at that Lease as YAML. How long is it valid?',
          hint: 'Add `-o yaml`, and read `leaseDurationSeconds`.',
          command: `${LEASE} -o yaml`,
          prints: 'leaseDurationSeconds',
        },
      ],
      done: 'the Lease holder is the leader, and the other two are on standby.',
    }),
    checklistStep({
      id: 'two-elections',
      title: 'Move the etcd leader',
      highlight: ['cp-2/etcd'],
      inside: 'etcd',
      tasks: [
        {
          text: 'On `cp-1`, look up the ID of `cp-2`’s etcd member.',
          hint: 'Run `etcdctl member list`, over `ssh`.',
          command: 'ssh cp-1 etcdctl member list',
          prints: '74538ef5dc383e39',
        },
        {
          text: 'Make it etcd’s leader, with `etcdctl move-leader ID` on `cp-1`.',
          hint: 'The command has to reach the current leader, which the diagram marks.',
          command: 'ssh cp-1 etcdctl move-leader 74538ef5dc383e39',
          // A member that was removed and added again has another ID.
          solution: [
            "ssh cp-1 'etcdctl move-leader $(etcdctl member list | grep cp-2 | cut -d, -f1)'",
          ],
          prints: 'Leadership transferred',
        },
        {
          text: 'Check who holds the controller manager’s Lease now.',
          hint: LEASE_HINT,
          command: LEASE,
          prints: 'cp-1',
        },
      ],
      done: 'etcd has a new leader, and the Lease holder hasn’t changed.',
    }),
    checklistStep({
      id: 'cannot-renew',
      title: 'Freeze the leader’s API server',
      highlight: ['cp-1/kube-apiserver'],
      inside: 'controllers',
      tasks: [
        {
          ...shown(
            'Freeze the API server on the leader’s node',
            'ssh cp-1 pkill -STOP kube-apiserver',
          ),
          hint: 'If the Lease is no longer on `cp-1`, use its holder’s node.',
        },
        {
          text: 'Watch the diagram for half a minute, then check the Lease.',
          hint: LEASE_HINT,
          command: LEASE,
          prints: 'HOLDER',
          waitSeconds: 30,
          solution: ['sleep 25', LEASE],
        },
      ],
      done: 'the leader couldn’t renew its Lease, so it exited and a standby took over.',
    }),
    checklistStep({
      id: 'go-on',
      title: 'Resume the API server',
      highlight: ['cp-1/kube-controller-manager'],
      tasks: [
        {
          text: 'Resume the API server, with the `CONT` signal.',
          hint: 'It’s the same command, with `-CONT` instead of `-STOP`.',
          command: 'ssh cp-1 pkill -CONT kube-apiserver',
        },
        {
          text: 'Once all three controller managers are running, check the Lease.',
          hint: LEASE_HINT,
          command: LEASE,
          prints: 'HOLDER',
          waitSeconds: 30,
          solution: ['sleep 20', LEASE],
        },
      ],
      done: 'the old leader restarted and is now a standby.',
    }),
    checklistStep({
      id: 'holder-off',
      title: 'Power off the leader’s node',
      highlight: ['kube-controller-manager'],
      inside: 'controllers',
      tasks: [
        {
          text: 'Power off the node that holds the Lease now.',
          hint:
            'The diagram marks its controller manager as the leader. Select that node’s name, ' +
            'then choose “Power off”.',
          solution: [`ssh $(${HOLDER}) poweroff; sleep 45`],
        },
        {
          text: 'Check the Lease until its holder changes. How long does it take?',
          hint: LEASE_HINT,
          command: LEASE,
          prints: 'HOLDER',
          waitSeconds: 10,
          solution: ['sleep 10', LEASE],
        },
      ],
      done: 'the Lease expired, and a standby acquired it.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Speed up failover',
      isUnguided: true,
      highlight: ['kube-controller-manager'],
      tasks: [
        {
          text: 'Power the node back on.',
          hint: 'Select its name in the diagram, then choose “Power on”.',
          solution: [
            ...['cp-1', 'cp-2', 'cp-3'].map((machine) => ({ kind: 'power-on' as const, machine })),
            'for n in 1 2 3; do until ssh cp-$n true; do sleep 5; done; done',
          ],
        },
        {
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
        },
      ],
      done: 'the Lease expires sooner, and a leader that can’t renew it still exits first.',
    }),
  ],
};
