import type { LessonText } from '../steps.ts';

export const words: LessonText = {
  id: 'external',
  title: 'Break a cluster with external etcd',
  summary:
    'Three API servers use three etcd members on dedicated hosts. Power off two ' +
    'control-plane nodes, then two etcd hosts.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'look',
      title: 'Inspect the cluster',
      view: 'architecture',
      highlight: ['etcd'],
      text: 'Check the status of every etcd member, then list the nodes.',
      done: 'three nodes serve the API, and three separate hosts store the data.',
      hints: [
        '`etcdctl` and `kubectl` both work from the workstation.',
        '`endpoint status --cluster` queries every member.',
        'Run `etcdctl endpoint status --cluster -w table`, then `kubectl get nodes`.',
      ],
      solution: ['etcdctl endpoint status --cluster -w table', 'kubectl get nodes'],
    },
    {
      id: 'two-planes',
      title: 'Power off two control-plane nodes',
      view: 'architecture',
      highlight: ['cp-1', 'cp-2'],
      text: 'Power off two of the control-plane nodes. Then try to create a ConfigMap.',
      done: 'one API server was enough, because etcd kept all its members.',
      hints: [
        'Select a control-plane node in the diagram, and choose “Power off”.',
        'Give the health checks a few seconds, then run `kubectl create configmap NAME`.',
        'Power off `cp-1` and `cp-2`, then run `sleep 20; kubectl create configmap still-here`.',
      ],
      solution: [
        { kind: 'power-off', machine: 'cp-1' },
        { kind: 'power-off', machine: 'cp-2' },
        'sleep 20; kubectl create configmap one-is-enough',
      ],
    },
    {
      id: 'one-member',
      title: 'Power off one etcd host',
      view: 'architecture',
      highlight: ['etcd-1'],
      text:
        'Power both nodes back on, and once their API servers are ready, power off `etcd-1`. ' +
        'Wait a minute, then list the nodes.',
      done: 'all three API servers kept working, and every node stayed `Ready`.',
      hints: [
        'The diagram shows when the API servers are ready again.',
        'Only one host should be off, and it should be an etcd host.',
        'Power on `cp-1` and `cp-2`, wait a minute, power off `etcd-1`, wait another minute, ' +
          'then run `kubectl get nodes`.',
      ],
      solution: [
        { kind: 'power-on', machine: 'cp-1' },
        { kind: 'power-on', machine: 'cp-2' },
        'sleep 60',
        { kind: 'power-off', machine: 'etcd-1' },
        'sleep 60; kubectl get nodes',
      ],
    },
    {
      id: 'two-members',
      title: 'Power off a second etcd host',
      view: 'architecture',
      highlight: ['etcd-2'],
      text: 'Power off `etcd-2` as well. Wait 20 seconds, then try to list the nodes.',
      done: 'without an etcd quorum, none of the API servers can serve requests.',
      hints: [
        'Four of the six hosts will still be running. Is that enough?',
        'Give the load balancer’s health checks a few seconds.',
        'Power off `etcd-2`, then run `sleep 20; kubectl get nodes`.',
      ],
      solution: [{ kind: 'power-off', machine: 'etcd-2' }, 'sleep 20; kubectl get nodes'],
    },
    {
      id: 'back',
      title: 'Power both etcd hosts back on',
      view: 'architecture',
      highlight: ['etcd-1', 'etcd-2'],
      text: 'Power on both etcd hosts, and wait until you can list the nodes again.',
      done: 'the cluster recovered by itself.',
      hints: [
        'There’s nothing to repair, because the members still have their data.',
        'Two members would restore the quorum, but this step needs all three.',
        'Power on `etcd-1` and `etcd-2`, wait a minute, then run `kubectl get nodes`.',
      ],
      solution: [
        { kind: 'power-on', machine: 'etcd-1' },
        { kind: 'power-on', machine: 'etcd-2' },
        'sleep 60; kubectl get nodes',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Keep the API up on one etcd host',
      isUnguided: true,
      view: 'architecture',
      highlight: ['etcd-2', 'etcd-3'],
      text: 'Power off both `etcd-2` and `etcd-3`, and keep the API working.',
      done:
        'one member of one is a quorum, but it tolerates no failures until you add the others ' +
        'back.',
      hints: [
        'A quorum is a majority of what, exactly?',
        'Members that are down still count, but removed ones don’t. Changing the member list ' +
          'needs a quorum too, so the order matters.',
        'While both hosts are still on, run `etcdctl member list`, then `etcdctl member ' +
          'remove` with each of their IDs. Then power them off.',
      ],
      solution: [
        "for id in $(etcdctl member list | grep 'etcd-[23]' | cut -d, -f1); do " +
          'ssh etcd-1 etcdctl member remove $id; sleep 10; done',
        { kind: 'power-off', machine: 'etcd-2' },
        { kind: 'power-off', machine: 'etcd-3' },
        'sleep 20; kubectl get nodes',
      ],
    },
  ],
};
