import { checklistStep, powerTask, typed } from '../kit/checklists/steps.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const MANIFESTS = '/etc/kubernetes/manifests/';
const STOP_ETCD = `ssh cp-2 mv ${MANIFESTS}etcd.yaml /root/`;
const NODES = 'kubectl get nodes';
const HEALTH = 'ssh cp-1 etcdctl endpoint health --cluster';
const MEMBERS = 'ssh cp-1 etcdctl member list';
const ADD = 'ssh cp-1 etcdctl member add cp-4 --peer-urls=https://10.0.0.24:2380';
const LIST_HINT = 'Use `kubectl get`.';

export const words: LessonText = {
  id: 'stacked',
  title: 'Break a stacked control plane',
  summary:
    'Three control-plane nodes run behind a load balancer. Fail an etcd member, an API ' +
    'server, one node and then two, and replace a failed member.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'look',
      title: 'Inspect the cluster',
      highlight: ['kube-apiserver', 'etcd'],
      tasks: [
        { text: 'List the nodes.', hint: LIST_HINT, command: NODES, prints: 'Ready' },
        {
          text: 'List the control plane’s pods, which are in the `kube-system` namespace.',
          hint: '`-n` selects a namespace.',
          command: 'kubectl get pods -n kube-system',
          prints: 'etcd-cp-3',
        },
      ],
      done: 'each control-plane node runs its own API server and etcd member.',
    }),
    checklistStep({
      id: 'member',
      title: 'Stop one etcd member',
      highlight: ['cp-2/etcd'],
      tasks: [
        {
          text: `Stop etcd on \`cp-2\`: \`${STOP_ETCD}\`.`,
          hint: 'The kubelet stops a static pod when its manifest is gone.',
          command: STOP_ETCD,
        },
        {
          text: 'Watch `cp-2` for a minute, then list the nodes.',
          hint: 'If `kubectl` fails just after the member stops, run it again.',
          command: NODES,
          prints: 'NotReady',
          waitSeconds: 60,
          solution: ['sleep 65', NODES],
        },
      ],
      done: 'one member and its API server are down, and the other two still serve requests.',
    }),
    checklistStep({
      id: 'member-back',
      title: 'Restart the member',
      highlight: ['cp-2/etcd'],
      inside: 'etcd',
      tasks: [
        {
          text: 'Start etcd on `cp-2` again.',
          hint: 'Move its manifest back from `/root/`. If you froze it instead, unfreeze it.',
          command: `ssh cp-2 mv /root/etcd.yaml ${MANIFESTS}`,
        },
        {
          text: 'When all three API servers are back, list the nodes.',
          hint: 'The load balancer in the diagram counts them.',
          command: NODES,
          prints: 'Ready',
          waitSeconds: 30,
          solution: [
            'kubectl wait --for=condition=Ready node/cp-2 --timeout=6m',
            'sleep 10',
            NODES,
          ],
        },
      ],
      done: 'the member has caught up, and all three API servers are serving again.',
    }),
    checklistStep({
      id: 'server',
      title: 'Stop one API server',
      highlight: ['cp-1/kube-apiserver'],
      tasks: [
        {
          text: 'Stop the API server on `cp-1`.',
          hint: 'It’s a static pod too. Its manifest is `kube-apiserver.yaml`.',
          ...typed(`ssh cp-1 mv ${MANIFESTS}kube-apiserver.yaml /root/`, 10),
        },
        {
          text: `Check etcd: \`${HEALTH}\`.`,
          hint: '`--cluster` asks every member.',
          command: HEALTH,
          prints: 'is healthy',
        },
        {
          text: 'Check whether `kubectl` still works.',
          hint: LIST_HINT,
          command: NODES,
          prints: 'Ready',
        },
      ],
      done: 'one API server is down, and etcd still has all three members.',
    }),
    checklistStep({
      id: 'machine',
      title: 'Power off a control-plane node',
      highlight: ['cp-3'],
      inside: 'etcd',
      tasks: [
        {
          text: 'Start the API server on `cp-1` again.',
          hint: 'Move its manifest back from `/root/`.',
          ...typed(`ssh cp-1 mv /root/kube-apiserver.yaml ${MANIFESTS}`, 40),
          waitSeconds: 30,
        },
        powerTask('off', ['cp-3'], 'Select `cp-3` in the diagram, and power it off.'),
        {
          text: 'Prove that the cluster still accepts changes.',
          hint: 'Create any object. If that fails just after the power cut, try again.',
          command: 'kubectl create configmap proof',
          prints: 'created',
        },
      ],
      done: 'a whole node is down, and the API still works.',
    }),
    checklistStep({
      id: 'two-machines',
      title: 'Power off a second node',
      highlight: ['cp-2'],
      inside: 'etcd',
      tasks: [
        powerTask('off', ['cp-2'], 'Power off `cp-2` as well.'),
        { text: 'Try `kubectl`.', hint: LIST_HINT, command: NODES, fails: 'EOF' },
        {
          text: 'Try the web server: `curl worker-1`.',
          hint: 'Each worker runs one.',
          command: 'curl worker-1',
          prints: 'Hello from worker-1',
        },
        {
          text: 'Ask the last etcd member: `ssh cp-1 etcdctl endpoint status`.',
          hint: 'Its errors are near the end.',
          command: 'ssh cp-1 etcdctl endpoint status',
          prints: 'no leader',
        },
      ],
      done: 'one member of three isn’t a quorum, so the API is down.',
    }),
    checklistStep({
      id: 'back',
      title: 'Power both nodes back on',
      highlight: ['cp-2', 'cp-3'],
      tasks: [
        powerTask('on', ['cp-2'], 'Power on one of the two nodes.'),
        {
          text: 'Give it time to boot, then try `kubectl`.',
          hint: 'Booting takes a minute or two. You can skip ahead.',
          command: NODES,
          waitSeconds: 30,
          prints: 'cp-1',
          solution: [`until ${NODES}; do sleep 10; done`, NODES],
        },
        {
          ...powerTask('on', ['cp-3'], 'Power on the other, and wait for all three API servers.'),
          waitSeconds: 30,
        },
      ],
      done: 'the control plane recovered by itself.',
    }),
    checklistStep({
      id: 'replace',
      edition: 2,
      title: 'Replace a failed node',
      highlight: ['cp-3'],
      tasks: [
        {
          text: 'Power off `cp-3` again, and delete its Node object.',
          hint: 'Power it off in the diagram, then use `kubectl delete node`.',
          select: 'cp-3',
          command: 'kubectl delete node cp-3',
          solution: [
            { kind: 'power-off', machine: 'cp-3' },
            'sleep 20',
            'kubectl delete node cp-3',
          ],
        },
        {
          text: `List etcd’s members: \`${MEMBERS}\`.`,
          hint: 'The first column is each member’s ID.',
          command: MEMBERS,
          prints: 'cp-3',
        },
        {
          text: 'Remove the failed member from etcd.',
          isSpoiler: true,
          hint: '`etcdctl member remove` takes the ID in the list’s first column.',
          command: 'ssh cp-1 etcdctl member remove fba3f9d21c819624',
          // A member that was removed and added again has another ID.
          solution: [`ssh cp-1 etcdctl member remove $(${MEMBERS} | grep cp-3 | cut -d, -f1)`],
          prints: 'removed',
        },
        {
          text: `Add its replacement: \`${ADD}\`.`,
          isSpoiler: true,
          hint: 'The peer URL is where the other members will reach it.',
          command: ADD,
          prints: 'ETCD_INITIAL_CLUSTER',
        },
      ],
      done: 'you removed the failed member first, so etcd kept its quorum.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 3,
      title: 'Rejoin the repaired node',
      isUnguided: true,
      highlight: ['cp-3'],
      tasks: [
        {
          text: 'Get back to three healthy etcd members out of three, with every node `Ready`.',
          hint: 'Compare `etcdctl member list` with the hosts that you have, and read etcd’s log.',
          moreHints: [
            'Replace the member `cp-4` with one for `cp-3`, at `https://10.0.0.23:2380`.',
            'On `cp-3`, move `etcd.yaml` out, delete `/var/lib/etcd/member`, set ' +
              '`--initial-cluster-state=existing`, move the manifest back and restart the kubelet.',
          ],
          solution: [
            "for id in $(ssh cp-1 etcdctl member list | grep -v 'cp-[12]' | cut -d, -f1); do ssh " +
              'cp-1 etcdctl member remove $id; done',
            { kind: 'power-on', machine: 'cp-3' },
            'until ssh cp-3 true; do sleep 5; done',
            "ssh cp-3 'mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 10; rm -rf " +
              "/var/lib/etcd/member'",
            'ssh cp-1 etcdctl member add cp-3 --peer-urls=https://10.0.0.23:2380',
            "ssh cp-3 'sed -i s/cluster-state=new/cluster-state=existing/ etcd.yaml; " +
              "mv etcd.yaml /etc/kubernetes/manifests/; systemctl restart kubelet'",
            'sleep 60; kubectl get nodes',
          ],
        },
      ],
      done: '`cp-3` joined as a new member, so the cluster can survive a failure again.',
    }),
  ],
};
