import {
  apiFails,
  declareLab,
  goal,
  output,
  power,
  powerTask,
  reached,
  shown,
  type Step,
  type Task,
} from '../kit/tasks/index.ts';
import { install, join, NEW_KEY, NEW_TOKEN, NODES, waitFor } from './commands.ts';
import { balancer, init, network, packages } from './first-node.ts';
import { checkDnsSpread, checkJoinCommand, checkRemoved, checkReplaced } from './joins.ts';
import { apiIsBack, checkThird, checkYourTurn, joined, listsRequests } from './joins.ts';
import { member, shutDown, twoMembers, wiped } from './joins.ts';
import { initialized, running, starts } from './starts.ts';

function joinTask(host: string, text: string, hint: string): Omit<Task, 'id'> {
  const flags = host.startsWith('cp-') ? ' --control-plane --certificate-key $key' : '';
  return {
    text,
    hint,
    command: `ssh ${host} $join${flags}`,
    waitSeconds: 30,
    solution: [...join(host), waitFor(host)],
    check: joined(host),
  };
}

const steps: readonly Step[] = [
  packages,
  balancer,
  init,
  network,
  {
    id: 'second',
    title: 'Join a second control-plane node',
    focus: ['kube-apiserver', 'etcd', 'haproxy'],
    highlight: ['cp-2'],
    starts: starts.second,
    needs: running,
    essentialAction: '--control-plane',
    tasks: [
      {
        id: 'command',
        ...shown('Get a join command', `${NEW_TOKEN}; echo $join`),
        hint: 'It’s kept in the shell variable `join`.',
        prints: 'kubeadm join lb:6443',
        marks: [],
        check: reached(checkJoinCommand),
      },
      {
        id: 'join',
        ...joinTask(
          'cp-2',
          'Run it on `cp-2`, with two more flags: `ssh cp-2 $join --control-plane ' +
            '--certificate-key $key`.',
          'Use the terminal in which you set both variables.',
        ),
        marks: ['Downloading the certificates'],
      },
      {
        id: 'members',
        text: 'See what that did to etcd’s member list.',
        hint: 'Run `etcdctl member list` on a control-plane node.',
        command: 'ssh cp-1 etcdctl member list',
        prints: 'cp-2',
        isKeyMoment: true,
        marks: ['cp-2'],
        check: output({
          by: /etcdctl (member list|endpoint \w+ .*--cluster)/,
          what: 'the new member',
          shows: /cp-2|10\.0\.0\.22:/,
          tip: 'List the members on `cp-1` or `cp-2`.',
        }),
        isAdded: true,
      },
    ],
    done: 'there are two API servers and two etcd members.',
  },
  {
    id: 'two-members',
    title: 'Lose one of two nodes',
    focus: ['kube-apiserver', 'etcd', 'haproxy'],
    highlight: ['cp-1/etcd', 'cp-2/etcd'],
    isDiagramSpoiler: true,
    starts: starts.twoMembers,
    needs: [initialized, twoMembers],
    essentialAction: 'poweroff',
    tasks: [
      {
        id: 'off',
        text: 'Shut down `cp-2`.',
        hint: 'Use `poweroff` there, or select it in the diagram.',
        select: 'cp-2',
        command: 'ssh cp-2 poweroff',
        waitSeconds: 30,
        solution: ['ssh cp-2 poweroff; sleep 60'],
        marks: [],
        check: shutDown('cp-2'),
      },
      {
        id: 'kubectl',
        text: 'Try `kubectl`.',
        hint: 'List the nodes, and wait for the command to finish.',
        command: NODES,
        fails: 'EOF',
        isKeyMoment: true,
        marks: ['Unable to connect'],
        check: apiFails(),
      },
      {
        id: 'status',
        text: 'Ask the etcd member on `cp-1` what’s wrong.',
        isSpoiler: true,
        hint: 'Use `etcdctl endpoint status`. Its errors are near the end.',
        command: 'ssh cp-1 etcdctl endpoint status',
        prints: 'no leader',
        marks: ['no leader'],
        check: output({
          by: /etcdctl endpoint |curl .*:23(79|81)\/|crictl logs /,
          on: 'cp-1',
          what: 'what’s wrong with the member',
          shows: /no leader|is unhealthy|"health":"false"/i,
          tip: 'Read the errors of `etcdctl endpoint status`.',
        }),
        isAdded: true,
      },
    ],
    done: 'one of two members isn’t a quorum, so the API is down.',
  },
  {
    id: 'third',
    title: 'Join the third control-plane node',
    focus: ['kube-apiserver', 'etcd', 'haproxy'],
    highlight: ['cp-3'],
    starts: starts.third,
    needs: [...running, member('cp-2')],
    essentialAction: '--control-plane',
    tasks: [
      {
        id: 'on',
        ...powerTask('on', ['cp-2'], 'Power `cp-2` back on, and wait for the API.'),
        waitSeconds: 30,
        solution: [
          { kind: 'power-on', machine: 'cp-2' },
          `until ${NODES}; do sleep 10; done; sleep 15`,
        ],
        check: [power('on', 'cp-2'), apiIsBack],
      },
      {
        id: 'join',
        ...joinTask(
          'cp-3',
          'Join `cp-3` as a control-plane node.',
          'It’s the same command as for `cp-2`.',
        ),
        isKeyMoment: true,
        marks: ['This node has joined the cluster'],
        check: joined('cp-3', checkThird),
      },
      {
        id: 'coredns',
        ...shown(
          'Move the CoreDNS replicas apart',
          'kubectl -n kube-system rollout restart deployment coredns',
          15,
        ),
        hint: 'Both started on `cp-1`. The scheduler can put their replacements on any node.',
        marks: [],
        check: reached(checkDnsSpread),
        isAdded: true,
      },
    ],
    done: 'etcd has three members, and CoreDNS runs on two nodes, so any one node can fail.',
  },
  {
    id: 'worker',
    title: 'Join a worker',
    focus: ['kube-apiserver', 'etcd', 'haproxy', 'kubelet'],
    highlight: ['worker-1'],
    starts: starts.worker,
    needs: running,
    essentialAction: 'ssh worker-1 $join',
    tasks: [
      {
        id: 'join',
        ...joinTask(
          'worker-1',
          'Join `worker-1` as a worker.',
          'Leave out `--control-plane` and `--certificate-key`.',
        ),
        marks: ['This node has joined the cluster'],
      },
      {
        id: 'requests',
        text: 'List the certificate signing requests. Their short name is `csr`.',
        hint: 'Use `kubectl get`.',
        command: 'kubectl get csr',
        prints: 'Approved,Issued',
        isKeyMoment: true,
        marks: ['system:bootstrap', 'Approved,Issued'],
        check: listsRequests,
        isAdded: true,
      },
    ],
    done: 'the kubelet on `worker-1` exchanged the token for a certificate of its own.',
  },
  {
    id: 'replace',
    title: 'Replace a control-plane node',
    focus: ['kube-apiserver', 'etcd', 'haproxy'],
    highlight: ['cp-3'],
    starts: starts.replace,
    needs: [...running, member('cp-2'), member('cp-3')],
    essentialAction: 'power-off',
    tasks: [
      {
        id: 'off',
        ...powerTask('off', ['cp-3'], 'Power off `cp-3`, as if its hardware had failed.'),
        check: shutDown('cp-3'),
      },
      {
        id: 'remove',
        text: 'Remove it from etcd’s member list, and delete its Node.',
        hint:
          '`etcdctl member remove` takes the ID that `member list` shows. Then use `kubectl ' +
          'delete node`.',
        command:
          'ssh cp-1 etcdctl member remove $(ssh cp-1 etcdctl member list | grep cp-3 | cut ' +
          '-d, -f1); kubectl delete node cp-3',
        marks: ['removed from cluster'],
        isKeyMoment: true,
        check: goal(checkRemoved),
      },
      {
        id: 'reset',
        text: 'There’s no spare host, so power `cp-3` on, and wipe it with `kubeadm reset`.',
        hint:
          'Give it a few seconds to boot. `-f` skips the confirmation, and warnings ' +
          'are expected.',
        select: 'cp-3',
        command: 'ssh cp-3 kubeadm reset -f',
        solution: [{ kind: 'power-on', machine: 'cp-3' }, 'sleep 15', 'ssh cp-3 kubeadm reset -f'],
        marks: ['Deleted contents of the etcd data directory'],
        check: wiped,
        isOptional: true,
      },
      {
        id: 'join',
        ...joinTask(
          'cp-3',
          'Join it as a control-plane node again.',
          `If the certificates have expired, upload them again with \`${NEW_KEY}\`.`,
        ),
        marks: ['This node has joined the cluster'],
        check: joined('cp-3', checkReplaced),
      },
    ],
    done: '`cp-3` is back as a new etcd member, and the API stayed available throughout.',
  },
  {
    id: 'your-turn',
    title: 'Add the last worker and clean up',
    isUnguided: true,
    highlight: ['worker-2'],
    starts: starts.yourTurn,
    needs: running,
    essentialAction: 'token delete',
    tasks: [
      {
        id: 'finish',
        text: 'Make `worker-2` a `Ready` worker, then leave the cluster with no bootstrap tokens.',
        hint: '`worker-2` is as empty as the other hosts were. What did you do to them first?',
        moreHints: [
          'Install the packages and join. Then see what `kubeadm token --help` offers.',
          'After the join, run `kubeadm token list` on `cp-1`, and pass each token to ' +
            '`kubeadm token delete`.',
        ],
        solution: [
          install('worker-2'),
          ...join('worker-2'),
          "ssh cp-1 'kubeadm token delete $(kubeadm token list | tail -n +2 | cut -d. -f1)'",
          waitFor('worker-2'),
        ],
        check: goal(checkYourTurn),
      },
    ],
    done: 'all five nodes are `Ready`. They use their own certificates, so they need no token.',
  },
];

export const lab = declareLab({
  id: 'build-stacked',
  title: 'Build a stacked cluster',
  summary:
    'Turn empty hosts into a cluster with three control-plane nodes, then replace one that fails.',
  minutes: 50,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  // Hosts start out without their components, and the checks say what each one lacks.
  steps: steps.map((step) => ({ ...step, breaks: /\// })),
});

export const { words } = lab;
