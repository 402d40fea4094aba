import { checklistStep, powerTask } from '../kit/checklists/steps.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const NODES = 'kubectl get nodes';
const STATUS = 'ssh etcd-3 etcdctl endpoint status';

export const words: LessonText = {
  id: 'external',
  title: 'Break a cluster with external etcd',
  summary:
    'Three API servers use three etcd members on dedicated hosts. Power off two ' +
    'control-plane nodes, then two etcd hosts.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'look',
      title: 'Inspect the cluster',
      highlight: ['etcd'],
      tasks: [
        {
          text: 'List the nodes, and see which of the diagram’s hosts are missing.',
          hint: 'Use `kubectl get`.',
          command: NODES,
          prints: 'control-plane',
        },
        {
          text: 'Ask etcd for its members. `etcdctl` works on the workstation.',
          hint: 'Use `etcdctl member list`.',
          command: 'etcdctl member list',
          prints: 'etcd-3',
        },
      ],
      done: 'three nodes serve the API, and three separate hosts store the data.',
    }),
    checklistStep({
      id: 'two-planes',
      title: 'Power off two control-plane nodes',
      highlight: ['cp-1', 'cp-2'],
      tasks: [
        powerTask('off', ['cp-1', 'cp-2'], 'Power off `cp-1` and `cp-2` in the diagram.'),
        {
          text: 'Find out whether the cluster still accepts changes.',
          hint: 'Create any object. If that fails just after the power cut, try again.',
          command: 'kubectl create configmap one-is-enough',
          prints: 'created',
        },
      ],
      done: 'one API server was enough, because etcd kept all its members.',
    }),
    checklistStep({
      id: 'one-member',
      title: 'Power off one etcd host',
      highlight: ['etcd-1'],
      inside: 'etcd',
      tasks: [
        {
          ...powerTask(
            'on',
            ['cp-1', 'cp-2'],
            'Power both nodes on, and wait for all three API servers.',
          ),
          waitSeconds: 30,
          solution: [
            { kind: 'power-on', machine: 'cp-1' },
            { kind: 'power-on', machine: 'cp-2' },
            'sleep 90',
          ],
        },
        powerTask('off', ['etcd-1'], 'Power off `etcd-1`.'),
        {
          text: 'Give the cluster a minute to react, then list the nodes.',
          hint: 'A node turns `NotReady` after 50 seconds without a heartbeat.',
          command: NODES,
          prints: 'Ready',
          waitSeconds: 60,
          solution: ['sleep 35', NODES],
        },
        {
          text: 'Find out why: look up `--etcd-servers` in an API server’s manifest.',
          isSpoiler: true,
          hint: 'On `cp-1`, it’s `/etc/kubernetes/manifests/kube-apiserver.yaml`.',
          command: 'ssh cp-1 grep etcd-servers /etc/kubernetes/manifests/kube-apiserver.yaml',
          prints: '10.0.0.43',
        },
      ],
      done: 'all three API servers kept working, and every node stayed `Ready`.',
    }),
    checklistStep({
      id: 'two-members',
      title: 'Power off a second etcd host',
      highlight: ['etcd-2'],
      inside: 'etcd',
      tasks: [
        powerTask('off', ['etcd-2'], 'Power off `etcd-2` as well.'),
        {
          text: 'Try to read something with `kubectl`.',
          hint: 'List the nodes, and wait for the command to finish.',
          command: NODES,
          fails: 'EOF',
        },
        {
          text: 'Find the cause: ask the last member for its status.',
          isSpoiler: true,
          hint: 'Run `etcdctl endpoint status` on `etcd-3`. Its errors are near the end.',
          command: STATUS,
          prints: 'no leader',
        },
      ],
      done: 'without an etcd quorum, none of the API servers can serve requests.',
    }),
    checklistStep({
      id: 'back',
      title: 'Power both etcd hosts back on',
      highlight: ['etcd-1', 'etcd-2'],
      tasks: [
        powerTask('on', ['etcd-1'], 'Give etcd its quorum back.'),
        {
          text: 'Wait until `kubectl` works again.',
          hint: 'The load balancer in the diagram counts the API servers that are ready.',
          command: NODES,
          prints: 'cp-1',
          waitSeconds: 30,
          solution: [`until ${NODES}; do sleep 10; done`, NODES],
        },
        { ...powerTask('on', ['etcd-2'], 'Get back to three healthy members.'), waitSeconds: 30 },
      ],
      done: 'the cluster recovered by itself.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Keep the API up on one etcd host',
      isUnguided: true,
      highlight: ['etcd-2', 'etcd-3'],
      tasks: [
        {
          text: 'Power off both `etcd-2` and `etcd-3`, and keep the API working.',
          hint: 'A quorum is a majority of what, exactly?',
          moreHints: [
            'Members that are down still count, but removed ones don’t. Changing the member ' +
              'list needs a quorum too, so the order matters.',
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
      done:
        'one member of one is a quorum, but it tolerates no failures until you add the ' +
        'others back.',
    }),
  ],
};
