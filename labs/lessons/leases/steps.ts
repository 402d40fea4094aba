import type { LessonText } from '../steps.ts';

export const words: LessonText = {
  id: 'leases',
  title: 'Fail over the controller manager',
  summary:
    'Find the active controller manager, then move the etcd leader, freeze an API server ' +
    'and power off a node to see what triggers a failover.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'holder',
      title: 'Find the leader',
      view: 'architecture',
      highlight: ['kube-controller-manager'],
      text: 'List the Leases in `kube-system`. Which node has the active controller manager?',
      done: 'the Lease holder is the leader, and the other two are on standby.',
      hints: [
        'Use `kubectl get` with the resource type `lease`.',
        'These Leases aren’t in the default namespace, so add `-n kube-system`.',
        'Run `kubectl get lease -n kube-system`.',
      ],
      solution: ['kubectl get lease -n kube-system'],
    },
    {
      id: 'two-elections',
      title: 'Move the etcd leader',
      view: 'architecture',
      highlight: ['cp-2/etcd'],
      text: 'Transfer etcd leadership to the member on `cp-2`. Then check the Lease again.',
      done: 'etcd has a new leader, and the Lease holder hasn’t changed.',
      hints: [
        '`etcdctl endpoint status --cluster -w table` shows each member’s ID.',
        '`etcdctl move-leader` takes the new leader’s ID. Run it on the current leader’s ' +
          'node.',
        'Run `ssh cp-1 etcdctl move-leader 74538ef5dc383e39`, then list the Leases.',
      ],
      solution: [
        'ssh cp-1 etcdctl move-leader 74538ef5dc383e39',
        'kubectl get lease kube-controller-manager -n kube-system',
      ],
    },
    {
      id: 'cannot-renew',
      title: 'Freeze the leader’s API server',
      view: 'architecture',
      highlight: ['cp-1/kube-apiserver'],
      text:
        'Freeze the API server on the node that holds the Lease. Wait 25 seconds, then check ' +
        'the Lease.',
      done: 'the leader couldn’t renew its Lease, so it exited and a standby took over.',
      hints: [
        'The `STOP` signal freezes a process, and `CONT` resumes it.',
        '`pkill -STOP` takes a process name. Run it over `ssh` on the leader’s node.',
        'If `cp-1` holds the Lease, run `ssh cp-1 pkill -STOP kube-apiserver`, wait, then ' +
          'list the Leases.',
      ],
      solution: [
        'ssh cp-1 pkill -STOP kube-apiserver',
        'sleep 25; kubectl get lease kube-controller-manager -n kube-system',
      ],
    },
    {
      id: 'go-on',
      title: 'Resume the API server',
      view: 'architecture',
      highlight: ['cp-1/kube-controller-manager'],
      text: 'Resume the API server and wait a minute. Does the old leader get its Lease back?',
      done: 'the old leader restarted and is now a standby.',
      hints: [
        'Another signal resumes a frozen process.',
        'The signal is `CONT`.',
        'Run `ssh cp-1 pkill -CONT kube-apiserver`, wait a minute, then list the Leases.',
      ],
      solution: [
        'ssh cp-1 pkill -CONT kube-apiserver',
        'sleep 20; kubectl get lease kube-controller-manager -n kube-system',
      ],
    },
    {
      id: 'holder-off',
      title: 'Power off the leader’s node',
      view: 'architecture',
      highlight: ['kube-controller-manager'],
      text:
        'Find the node that holds the Lease now, and power it off in the diagram. Check the ' +
        'Lease until its holder changes.',
      done: 'the Lease expired, and a standby acquired it.',
      hints: [
        'The value under `HOLDER` starts with the node name.',
        'The standbys can’t take over until the Lease expires.',
        'Power off that node in the diagram, wait 25 seconds, then run `kubectl get lease -n ' +
          'kube-system`.',
      ],
      solution: [
        { kind: 'power-off', machine: 'cp-2' },
        'sleep 25; kubectl get lease kube-controller-manager -n kube-system',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Speed up failover',
      isUnguided: true,
      view: 'architecture',
      highlight: ['kube-controller-manager'],
      text:
        'Make a standby controller manager take over after 8 seconds without a renewal, or ' +
        'sooner, whichever node is the leader. All three must stay healthy.',
      done: 'the Lease expires sooner, and a leader that can’t renew it still exits first.',
      hints: [
        'One flag sets how long a standby waits. What has to happen to the old leader before ' +
          'that time is up?',
        'Lower both the lease duration and the renew deadline in ' +
          '`/etc/kubernetes/manifests/kube-controller-manager.yaml`, on every control-plane ' +
          'node.',
        'On all three nodes, add `--leader-elect-lease-duration=8s` and ' +
          '`--leader-elect-renew-deadline=5s` below `--leader-elect=true`.',
      ],
      solution: [
        { kind: 'power-on', machine: 'cp-2' },
        'until ssh cp-2 true; do sleep 5; done',
        'for n in 1 2 3; do ssh cp-$n "sed -i \'s/--leader-elect=true/&\\n    - ' +
          "--leader-elect-lease-duration=8s\\n    - --leader-elect-renew-deadline=5s/' " +
          '/etc/kubernetes/manifests/kube-controller-manager.yaml"; done',
        'sleep 60; kubectl get lease kube-controller-manager -n kube-system -o yaml',
      ],
    },
  ],
};
