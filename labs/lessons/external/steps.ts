import { exactly, hasQuorum, none, requests } from '../../observers/account/facts.ts';
import { API_SERVERS_SERVE } from '../../observers/account/recovery.ts';
import { withoutConfigMap } from '../kit/checks/api-objects.ts';
import { countInRotation } from '../kit/checks/checks.ts';
import { off } from '../kit/starts/starts.ts';
import {
  anyAnswer,
  anyWrite,
  apiFails,
  condition,
  declareLab,
  facts,
  goal,
  look,
  once,
  power,
  powerTask,
  secondsDown,
  waitUntil,
} from '../kit/tasks/index.ts';
import { allHealthy, countHostsOff, etcdServers, members, noLeader } from './failures.ts';
import { checkShrunk } from './your-turn.ts';

const NODES = 'kubectl get nodes';
const STATUS = 'ssh etcd-3 etcdctl endpoint status';

/** How long a node takes to turn `NotReady`, if it's going to. */
const GRACE_SECONDS = 50;
const READ = /kubectl (?!create|apply|delete|scale|run|label|annotate|patch|edit|set)/;

export const lab = declareLab({
  id: 'external',
  title: 'Break a cluster with external etcd',
  summary:
    'Three API servers use three etcd members on dedicated hosts. Power off two ' +
    'control-plane nodes, then two etcd hosts.',
  minutes: 35,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'look',
      title: 'Inspect the cluster',
      highlight: ['etcd'],
      focus: ['kube-apiserver', 'etcd', 'haproxy'],
      essentialAction: 'member list',
      tasks: [
        {
          id: 'nodes',
          text: 'List the nodes, and see which of the diagram’s hosts are missing.',
          hint: 'Use `kubectl get`.',
          command: NODES,
          prints: 'control-plane',
          marks: [],
          check: look('nodes'),
        },
        {
          id: 'members',
          text: 'Ask etcd for its members. `etcdctl` works on the workstation.',
          hint: 'Use `etcdctl member list`.',
          command: 'etcdctl member list',
          prints: 'etcd-3',
          marks: ['etcd-1', 'etcd-2', 'etcd-3'],
          isKeyMoment: true,
          check: members,
        },
      ],
      done: 'three nodes serve the API, and three separate hosts store the data.',
    },
    {
      id: 'two-planes',
      title: 'Power off two control-plane nodes',
      highlight: ['cp-1', 'cp-2'],
      focus: ['kube-apiserver', 'etcd', 'haproxy'],
      starts: [withoutConfigMap('one-is-enough')],
      essentialAction: 'power-off cp-2',
      repeats: { lab: 'essentials-external', step: 'external', whatIsNew: 'only the explanation' },
      asserts: [
        exactly(2, 'host', { role: 'control-plane', isOn: false }),
        none('component', { name: 'etcd', isWorking: false }),
        requests('api', 'works'),
      ],
      tasks: [
        {
          id: 'off',
          ...powerTask('off', ['cp-1', 'cp-2'], 'Power off `cp-1` and `cp-2`.'),
        },
        {
          id: 'write',
          text: 'Find out whether the cluster still accepts changes.',
          hint: 'Create any object. If that fails just after the power cut, try again.',
          command: 'kubectl create configmap one-is-enough',
          prints: 'created',
          marks: ['created'],
          isKeyMoment: true,
          check: anyWrite,
        },
      ],
      done: 'one API server was enough, because etcd kept all its members.',
    },
    {
      id: 'one-member',
      title: 'Power off one etcd host',
      highlight: ['etcd'],
      focus: ['kube-apiserver', 'etcd', 'haproxy'],
      inside: 'etcd',
      starts: [off('cp-1'), off('cp-2')],
      essentialAction: 'power-off etcd-1',
      asserts: [exactly(1, 'host', { role: 'etcd', isOn: false }), ...API_SERVERS_SERVE],
      tasks: [
        {
          id: 'on',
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
          check: [
            power('on', ['cp-1', 'cp-2']),
            waitUntil(({ scene }) => countInRotation(scene) === 3),
          ],
        },
        { id: 'off', ...powerTask('off', ['etcd-1'], 'Power off `etcd-1`.') },
        {
          id: 'list',
          text: 'Give the cluster a minute to react, then list the nodes.',
          hint: 'A node turns `NotReady` after 50 seconds without a heartbeat.',
          command: NODES,
          prints: 'Ready',
          waitSeconds: 60,
          solution: ['sleep 35', NODES],
          marks: [],
          isKeyMoment: true,
          check: once(
            ({ scene }) => secondsDown(scene, 'etcd-1') >= GRACE_SECONDS,
            'That was too soon. Give it a minute, then list them again.',
            look('nodes', facts.nodeStatus),
          ),
        },
        {
          id: 'servers',
          text: 'Find out why: look up `--etcd-servers` in an API server’s manifest.',
          isSpoiler: true,
          hint: 'On `cp-1`, it’s `/etc/kubernetes/manifests/kube-apiserver.yaml`.',
          command: 'ssh cp-1 grep etcd-servers /etc/kubernetes/manifests/kube-apiserver.yaml',
          prints: '10.0.0.43',
          marks: ['https://10.0.0.41:2379', 'https://10.0.0.42:2379', 'https://10.0.0.43:2379'],
          check: etcdServers,
        },
      ],
      done: 'all three API servers kept working, and every node stayed `Ready`.',
    },
    {
      id: 'two-members',
      title: 'Power off a second etcd host',
      highlight: ['etcd'],
      focus: ['kube-apiserver', 'etcd', 'haproxy'],
      inside: 'etcd',
      starts: [off('etcd-1')],
      // Its own topic, so that it has to last while the second host is off.
      needs: [{ ...power('off', 'etcd-1'), topic: 'etcd-1' }],
      essentialAction: 'power-off',
      repeats: { lab: 'essentials-external', step: 'external', whatIsNew: 'etcd’s own status' },
      asserts: [
        exactly(2, 'host', { role: 'etcd', isOn: false }),
        hasQuorum(false),
        requests('api', 'fails'),
      ],
      tasks: [
        { id: 'off', ...powerTask('off', ['etcd-2'], 'Power off `etcd-2` as well.') },
        {
          id: 'read',
          text: 'Try to read something with `kubectl`.',
          hint: 'List the nodes, and wait for the command to finish.',
          command: NODES,
          fails: 'EOF',
          marks: ['EOF'],
          check: apiFails({ command: [READ, 'That was a write. Try to read something.'] }),
        },
        {
          id: 'status',
          text: 'Find the cause: ask the last member for its status.',
          isSpoiler: true,
          hint: 'Run `etcdctl endpoint status` on `etcd-3`. Its errors are near the end.',
          command: STATUS,
          prints: 'no leader',
          marks: ['etcdserver: no leader'],
          isKeyMoment: true,
          check: noLeader,
        },
      ],
      done: 'without an etcd quorum, none of the API servers can serve requests.',
    },
    {
      id: 'back',
      title: 'Power both etcd hosts back on',
      highlight: ['etcd-1', 'etcd-2'],
      focus: ['kube-apiserver', 'etcd', 'haproxy'],
      starts: [off('etcd-1'), off('etcd-2')],
      needs: [condition('two etcd hosts off', ({ scene }) => countHostsOff(scene) >= 2, 'power')],
      breaks: /^etcd-\d$/,
      essentialAction: 'power-on etcd-2',
      // The step passes once one API server is back. The others may be in a long back-off.
      asserts: [hasQuorum(true), requests('api', 'works')],
      clearestWith: API_SERVERS_SERVE,
      tasks: [
        {
          id: 'first',
          ...powerTask('on', ['etcd-1'], 'Give etcd its quorum back.'),
          check: condition('two etcd hosts on', ({ scene }) => countHostsOff(scene) < 2, 'power'),
        },
        {
          id: 'kubectl',
          text: 'Wait until `kubectl` works again.',
          hint: 'The load balancer in the diagram counts the API servers that are ready.',
          command: NODES,
          prints: 'cp-1',
          waitSeconds: 30,
          solution: [`until ${NODES}; do sleep 10; done`, NODES],
          marks: [],
          isKeyMoment: true,
          check: once(
            ({ scene }) => countInRotation(scene) > 0,
            'No API server was ready yet. Give it time, then try again.',
            anyAnswer,
          ),
        },
        {
          id: 'second',
          ...powerTask('on', ['etcd-2'], 'Get back to three healthy members.'),
          waitSeconds: 30,
          check: allHealthy,
        },
      ],
      done: 'the cluster recovered by itself.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Keep the API up on one etcd host',
      isUnguided: true,
      highlight: ['etcd-2', 'etcd-3'],
      breaks: /^etcd-[23]/,
      essentialAction: 'member remove',
      tasks: [
        {
          id: 'shrink',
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
          check: goal(checkShrunk),
        },
      ],
      done:
        'one member of one is a quorum, but it tolerates no failures until you add the ' +
        'others back.',
    },
  ],
});

export const { words } = lab;
