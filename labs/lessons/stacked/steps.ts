import type { LessonText } from '../steps.ts';

export const words: LessonText = {
  id: 'stacked',
  title: 'Break a stacked control plane',
  summary:
    'Three control-plane nodes run behind a load balancer. Fail an etcd member, an API ' +
    'server, one node and then two, and replace a failed member.',
  minutes: 35,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'look',
      title: 'Inspect the cluster',
      view: 'architecture',
      highlight: ['kube-apiserver', 'etcd'],
      text: 'List the nodes, then the pods in the `kube-system` namespace.',
      hints: [
        '`kubectl get` lists objects such as nodes and pods.',
        '`-n` selects a namespace.',
        'Run `kubectl get nodes`, then `kubectl get pods -n kube-system`.',
      ],
      solution: ['kubectl get nodes', 'kubectl get pods -n kube-system'],
      done:
        'there are five nodes, and each control-plane node runs its own API server and etcd ' +
        'member.',
    },
    {
      id: 'member',
      title: 'Stop one etcd member',
      view: 'architecture',
      highlight: ['cp-2/etcd'],
      text:
        'On one control-plane node, move etcd’s manifest out of `/etc/kubernetes/manifests`. ' +
        'Wait about a minute, then list the nodes.',
      hints: [
        'etcd is a static pod, and its manifest is `etcd.yaml`.',
        'Move the manifest with `ssh` and `mv`, then wait for the node’s heartbeats to expire.',
        'Run `ssh cp-2 mv /etc/kubernetes/manifests/etcd.yaml /root/`, `sleep 65`, then ' +
          '`kubectl get nodes`.',
      ],
      solution: [
        'ssh cp-2 mv /etc/kubernetes/manifests/etcd.yaml /root/',
        'sleep 65',
        'kubectl get nodes',
      ],
      done: 'one member and its API server are down, and the other two still serve requests.',
    },
    {
      id: 'member-back',
      title: 'Restart the member',
      view: 'architecture',
      highlight: ['cp-2/etcd'],
      text:
        'Move the manifest back. Wait until the API server has recovered, then list the ' +
        'nodes.',
      hints: [
        'The kubelet starts a static pod when its manifest reappears.',
        'Move `etcd.yaml` back to `/etc/kubernetes/manifests`, wait, then list the nodes.',
        'Run `ssh cp-2 mv /root/etcd.yaml /etc/kubernetes/manifests/`, `sleep 60`, then ' +
          '`kubectl get nodes`.',
      ],
      solution: [
        'ssh cp-2 mv /root/etcd.yaml /etc/kubernetes/manifests/',
        'sleep 60',
        'kubectl get nodes',
      ],
      done: 'the member has caught up, and all three API servers are serving again.',
    },
    {
      id: 'server',
      title: 'Stop one API server',
      view: 'architecture',
      highlight: ['cp-1/kube-apiserver'],
      text: 'Stop an API server without touching etcd. List the nodes while it’s down.',
      hints: [
        'The API server is a static pod too, with its manifest in the same directory.',
        'Move `kube-apiserver.yaml` on one node, wait 10 seconds, then list the nodes.',
        'Run `ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/`, `sleep 10`, ' +
          'then `kubectl get nodes`.',
      ],
      solution: [
        'ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/',
        'sleep 10',
        'kubectl get nodes',
        'ssh cp-1 mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/',
        'sleep 40',
      ],
      done: 'one API server is down, and etcd still has all three members.',
    },
    {
      id: 'machine',
      title: 'Power off a control-plane node',
      view: 'architecture',
      highlight: ['cp-3'],
      text:
        'Restart the API server, then power off one control-plane node. Wait a little over a ' +
        'minute and list the nodes.',
      hints: [
        'Select a control-plane node in the diagram, and choose “Power off”.',
        'A node becomes `NotReady` after 50 seconds without a heartbeat.',
        'Power off `cp-3` in the diagram, then run `sleep 75` and `kubectl get nodes`.',
      ],
      solution: [{ kind: 'power-off', machine: 'cp-3' }, 'sleep 75', 'kubectl get nodes'],
      done: 'a whole node is down, and the API still works.',
    },
    {
      id: 'two-machines',
      title: 'Power off a second node',
      view: 'architecture',
      highlight: ['cp-2'],
      text: 'Power off a second control-plane node. Wait 20 seconds, then try to list the nodes.',
      hints: [
        'Count the etcd members that will be left.',
        'Power off another control-plane node, wait 20 seconds, then list the nodes.',
        'Power off `cp-2` in the diagram, then run `sleep 20` and `kubectl get nodes`.',
      ],
      solution: [{ kind: 'power-off', machine: 'cp-2' }, 'sleep 20', 'kubectl get nodes'],
      done: 'one member of three isn’t a quorum, so the API is down.',
    },
    {
      id: 'back',
      title: 'Power both nodes back on',
      view: 'architecture',
      highlight: ['cp-2', 'cp-3'],
      text: 'Power on both nodes. Wait a minute or two, then list the nodes.',
      hints: [
        'Select each node in the diagram, and choose “Power on”.',
        'They need a minute or two to recover. The lab fast-forwards through `sleep`.',
        'Power on `cp-2` and `cp-3` in the diagram, then run `sleep 90` and `kubectl get nodes`.',
      ],
      solution: [
        { kind: 'power-on', machine: 'cp-2' },
        { kind: 'power-on', machine: 'cp-3' },
        'sleep 90',
        'kubectl get nodes',
      ],
      done: 'the control plane recovered by itself.',
    },
    {
      id: 'replace',
      edition: 2,
      title: 'Replace a failed node',
      view: 'architecture',
      highlight: ['cp-3'],
      text:
        'Power off `cp-3` and delete its Node object. Then replace its etcd member with ' +
        'one for `cp-4`, with the peer URL `https://10.0.0.24:2380`.',
      hints: [
        'etcd’s member list is separate from the Node objects in Kubernetes.',
        'Remove the failed member with `etcdctl member remove`, then use `etcdctl member add`.',
        'Power off `cp-3`, run `ssh cp-1 etcdctl member remove fba3f9d21c819624`, then `ssh ' +
          'cp-1 etcdctl member add cp-4 --peer-urls=https://10.0.0.24:2380`.',
      ],
      solution: [
        { kind: 'power-off', machine: 'cp-3' },
        'sleep 20',
        'kubectl delete node cp-3',
        'ssh cp-1 etcdctl member remove fba3f9d21c819624',
        'ssh cp-1 etcdctl member add cp-4 --peer-urls=https://10.0.0.24:2380',
      ],
      done: 'you removed the failed member first, so etcd kept its quorum.',
    },
    {
      id: 'your-turn',
      edition: 3,
      title: 'Rejoin the repaired node',
      isUnguided: true,
      view: 'architecture',
      highlight: ['cp-3'],
      text:
        '`cp-4` isn’t coming, and `cp-3` has been repaired. Get back to three healthy etcd ' +
        'members out of three, with every node `Ready`.',
      done: '`cp-3` joined as a new member, so the cluster can survive a failure again.',
      hints: [
        'Power on `cp-3`. Compare `etcdctl member list` with the hosts you have, and read the ' +
          'etcd log on `cp-3` with `crictl logs ID 2>&1 | grep -v info`.',
        'Replace the member `cp-4` with a new one for `cp-3`. A removed member can’t reuse ' +
          'its data directory, and `member add` prints the settings to start with.',
        'Remove `cp-4`, then run `etcdctl member add cp-3 ' +
          '--peer-urls=https://10.0.0.23:2380`. On `cp-3`, move `etcd.yaml` out, delete ' +
          '`/var/lib/etcd/member`, set `--initial-cluster-state=existing`, move the manifest ' +
          'back and restart the kubelet.',
      ],
      solution: [
        "for id in $(ssh cp-1 etcdctl member list | grep -v 'cp-[12]' | cut -d, -f1); do ssh " +
          'cp-1 etcdctl member remove $id; done',
        { kind: 'power-on', machine: 'cp-3' },
        'until ssh cp-3 true; do sleep 5; done',
        "ssh cp-3 'mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 10; rm -rf " +
          "/var/lib/etcd/member'",
        'ssh cp-1 etcdctl member add cp-3 --peer-urls=https://10.0.0.23:2380',
        "ssh cp-3 'sed -i s/cluster-state=new/cluster-state=existing/ etcd.yaml; mv etcd.yaml " +
          "/etc/kubernetes/manifests/; systemctl restart kubelet'",
        'sleep 60; kubectl get nodes',
      ],
    },
  ],
};
