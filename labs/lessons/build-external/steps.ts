import { exactly } from '../../observers/account/facts.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { doneBy, leftAlone, type Start } from '../kit/starts/starts.ts';
import {
  briefly,
  condition,
  declareLab,
  goal,
  output,
  ran,
  reached,
  shown,
  solutionOf,
  typed,
  type Step,
} from '../kit/tasks/index.ts';
import { CONNECT, COPY_CLIENT_FILES, INIT, ISSUE_ALL, JOIN_COMMAND } from './commands.ts';
import { JOIN_CONTROL_PLANE, SERVER_CERTIFICATE, START_KUBELETS } from './commands.ts';
import { START_OTHERS, unlessJoined, UPLOAD_CERTS, waitFor } from './commands.ts';
import { checkCertificates, checkKubelets, checkMembers, checkReplaced } from './etcd-cluster.ts';
import { firstMember, hasAuthority, hasCertificates, hasDropIns } from './etcd-cluster.ts';
import { hasFormed, hasMembers, hostOf, issued, readsDropIn, wasWiped } from './etcd-cluster.ts';
import { checkClientFiles, checkConnected, checkInit, checkJoin } from './kubernetes.ts';
import { checkSecondNode, findNode, hasKubeconfig, hasNetworkPlugin } from './kubernetes.ts';

const KUBEADM_INIT = /kubeadm init(?! phase)/;

function after({ tasks }: Step, isSo: (view: LabView) => boolean): Start {
  return doneBy(isSo, tasks.flatMap(solutionOf).map(String));
}

const kubelets: Step = {
  id: 'kubelets',
  title: 'Start standalone kubelets',
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  highlight: ['etcd'],
  essentialAction: 'scp',
  tasks: [
    {
      id: 'read',
      ...shown('Read the drop-in', 'cat kubelet.service.d/20-etcd-service-manager.conf'),
      hint: 'Note that it has no `--kubeconfig`.',
      prints: 'ExecStart',
      marks: ['ExecStart=/usr/bin/kubelet'],
      check: readsDropIn,
      isOptional: true,
    },
    {
      id: 'start',
      text:
        'Copy its folder to `/etc/systemd/system/` on the three etcd hosts. Reload ' +
        'systemd there, and restart the kubelets.',
      hint: 'Use `scp -r`. systemd needs a `systemctl daemon-reload` before the restart.',
      command: START_KUBELETS,
      isKeyMoment: true,
      marks: [],
      check: reached(checkKubelets),
    },
  ],
  done: 'each etcd host has a kubelet that runs static pods without an API server.',
};

const kubeletsStarted = [after(kubelets, hasDropIns)];

const certificates: Step = {
  id: 'certificates',
  title: 'Issue etcd’s certificates',
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  highlight: ['etcd-1'],
  starts: kubeletsStarted,
  essentialAction: 'issue-certs.sh',
  tasks: [
    {
      id: 'ca',
      ...shown('Create the CA', 'ssh etcd-1 kubeadm init phase certs etcd-ca'),
      hint: 'This phase writes only the CA’s certificate and key.',
      marks: [],
      check: hasAuthority,
      isOptional: true,
    },
    {
      id: 'second',
      ...shown('Issue a server certificate for `etcd-2`', `${SERVER_CERTIFICATE} etcd-2.yaml`),
      hint: 'The file has the member’s name and IP address.',
      prints: '10.0.0.42',
      marks: ['10.0.0.42'],
      check: issued('etcd-2'),
      isOptional: true,
    },
    {
      id: 'third',
      text: 'Do the same with `etcd-3.yaml`, and read the output.',
      hint: 'Only the file’s name changes.',
      command: `${SERVER_CERTIFICATE} etcd-3.yaml`,
      prints: 'Using existing',
      isKeyMoment: true,
      marks: ['Using existing'],
      check: issued('etcd-3'),
      isOptional: true,
    },
    {
      id: 'script',
      ...shown('This script starts afresh for each member', ISSUE_ALL),
      isSpoiler: true,
      hint: 'You can read `issue-certs.sh` on `etcd-1`.',
      marks: ['10.0.0.43'],
      check: reached(checkCertificates),
    },
  ],
  done: 'each member has certificates for its own address, and one host has the CA’s key.',
};

// The last steps wipe etcd-3, so the certificates are required only until etcd has started.
const certified = [
  ...kubeletsStarted,
  after(certificates, (view) => hasMembers(view) || !checkCertificates(view)),
];

const members: Step = {
  id: 'members',
  title: 'Start the etcd cluster',
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  highlight: ['etcd'],
  starts: certified,
  needs: [
    briefly(condition('standalone kubelets on the etcd hosts', hasDropIns)),
    briefly(condition('each member’s certificates', hasCertificates)),
  ],
  essentialAction: 'etcd local',
  asserts: [exactly(1, 'component', { name: 'etcd', status: 'running' })],
  tasks: [
    {
      id: 'first',
      ...shown(
        'Start the first member',
        'ssh etcd-1 kubeadm init phase etcd local --config etcd-1.yaml',
        5,
      ),
      hint: 'This phase writes only etcd’s manifest.',
      marks: [],
      check: firstMember,
      isOptional: true,
    },
    {
      id: 'health',
      text: 'On that host, check its health.',
      hint: 'Run `etcdctl endpoint health` on `etcd-1`.',
      command: 'ssh etcd-1 etcdctl endpoint health',
      fails: 'unhealthy',
      isKeyMoment: true,
      marks: ['is unhealthy'],
      check: output({
        by: /etcdctl endpoint |curl .*:23(79|81)\//,
        on: 'etcd-1',
        what: 'the member’s health',
        shows: /healthy|"health"|no leader|deadline exceeded/i,
      }),
      isOptional: true,
    },
    {
      id: 'others',
      text: 'Start the other two, each with its own file.',
      hint: 'Run the same phase on each host. Its file is already there.',
      ...typed(START_OTHERS, 10),
      waitSeconds: 10,
      marks: [],
      check: reached(checkMembers, ran({ by: /kubeadm init phase etcd / })),
    },
  ],
  done: 'etcd has three members and a leader, before Kubernetes exists.',
};

const etcdStarted = [...certified, after(members, hasMembers)];
const formed = briefly(condition('an etcd cluster of three members', hasFormed));

const init: Step = {
  id: 'init',
  title: 'Initialize the control plane',
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  highlight: ['cp-1'],
  starts: etcdStarted,
  needs: [formed],
  essentialAction: 'cni.yaml',
  tasks: [
    {
      id: 'try',
      ...shown('Try to initialize `cp-1`', `ssh cp-1 ${INIT}`),
      hint: 'Read the preflight errors.',
      fails: 'ExternalEtcdClientCertificates',
      solution: [unlessJoined('cp-1', INIT)],
      marks: ["doesn't exist"],
      check: ran({
        by: KUBEADM_INIT,
        on: 'cp-1',
        fails: /ExternalEtcd/,
        otherwise: 'That didn’t use your etcd cluster. Reset `cp-1`, and add `--config`.',
      }),
      isOptional: true,
    },
    {
      id: 'copy',
      text: 'Copy the three files that it’s missing from `etcd-1`, to the same paths.',
      hint:
        'They’re under `/etc/kubernetes/pki`. `scp` needs the directories to exist, and ' +
        '`tar` creates them. Leave `ca.key` where it is.',
      command: COPY_CLIENT_FILES,
      marks: [],
      check: reached(checkClientFiles),
      isOptional: true,
    },
    {
      id: 'init',
      text: 'Initialize it again.',
      hint: 'It’s the same command.',
      command: `ssh cp-1 ${INIT}`,
      solution: [unlessJoined('cp-1', INIT)],
      marks: ['External etcd mode: Skipping'],
      check: reached(checkInit, ran({ by: KUBEADM_INIT, on: 'cp-1' })),
    },
    {
      id: 'connect',
      text: 'Set up `kubectl` on the workstation, and get `cp-1` `Ready`.',
      hint: 'Copy `/etc/kubernetes/admin.conf` to `~/.kube/config`, and apply `cni.yaml`.',
      command: CONNECT,
      waitSeconds: 10,
      solution: [CONNECT, waitFor('node/cp-1')],
      isKeyMoment: true,
      marks: [],
      check: reached(checkConnected),
    },
  ],
  done: '`cp-1` is `Ready`, and its API server stores everything in your etcd cluster.',
};

const isConnected = (view: LabView): boolean => hasKubeconfig(view) && hasNetworkPlugin(view);
const initialized = [...etcdStarted, after(init, isConnected)];

const join: Step = {
  id: 'join',
  title: 'Join the other nodes',
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  highlight: ['cp-2'],
  starts: initialized,
  needs: [briefly(condition('`cp-1` ready and `kubectl` set up', isConnected))],
  essentialAction: '--control-plane',
  tasks: [
    {
      id: 'command',
      ...shown('Get a join command', JOIN_COMMAND),
      hint: 'It’s kept in the shell variable `join`.',
      marks: [],
      check: ran({
        by: /kubeadm token create/,
        about: [/--print-join-command/, 'That printed only a token. Add `--print-join-command`.'],
      }),
      isOptional: true,
    },
    {
      id: 'upload',
      ...shown('Upload the certificates, with etcd’s client files', UPLOAD_CERTS),
      hint: 'The key that decrypts them is kept in `key`.',
      marks: [],
      check: ran({
        by: /kubeadm init phase upload-certs/,
        about: [/^(?=.*--upload-certs).*--config/, 'It needs `--upload-certs` and `--config`.'],
      }),
      isOptional: true,
    },
    {
      id: 'control-plane',
      text: 'Join `cp-2` as a control-plane node, and watch etcd in the diagram.',
      hint: 'Add `--control-plane` and `--certificate-key` to the join command.',
      command: `ssh cp-2 ${JOIN_CONTROL_PLANE}`,
      solution: [unlessJoined('cp-2', JOIN_CONTROL_PLANE)],
      marks: ['Skipping etcd check in external mode'],
      check: reached(checkSecondNode, ran({ by: /kubeadm join /, on: 'cp-2' })),
    },
    {
      id: 'worker',
      text: 'Join `worker-1` as a worker.',
      hint: 'The join command needs no extra flags.',
      command: 'ssh worker-1 $join',
      waitSeconds: 30,
      solution: [unlessJoined('worker-1', '$join'), waitFor('nodes --all')],
      isKeyMoment: true,
      marks: ['This node has joined the cluster'],
      check: reached(checkJoin, ran({ by: /kubeadm join /, on: 'worker-1' })),
    },
  ],
  done: 'the cluster has two API servers, and etcd’s membership didn’t change.',
};

const built = [
  ...initialized,
  after(join, (view) => ['cp-2', 'worker-1'].every((name) => findNode(view, name))),
];

const reset: Step = {
  id: 'reset',
  title: 'Reset an etcd host',
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  highlight: ['etcd-3'],
  starts: built,
  needs: [formed],
  essentialAction: 'kubeadm reset',
  tasks: [
    {
      id: 'wipe',
      text: 'Wipe `etcd-3` with `kubeadm reset`.',
      hint: '`-f` skips the confirmation.',
      command: 'ssh etcd-3 kubeadm reset -f',
      prints: 'Deleted contents of the etcd data directory',
      marks: ['Deleted contents of the etcd data directory'],
      check: reached(
        (view) => (wasWiped(view) ? undefined : ''),
        ran({ by: /kubeadm reset/, on: 'etcd-3' }),
      ),
    },
    {
      id: 'members',
      text: 'List etcd’s members.',
      hint: 'Run `etcdctl member list` on one of the other etcd hosts.',
      command: 'ssh etcd-1 etcdctl member list',
      prints: 'etcd-3',
      isKeyMoment: true,
      marks: ['started, etcd-3'],
      check: output({
        by: /etcdctl member list/,
        what: 'the member list',
        shows: /etcd-3|10\.0\.0\.43:2380|etcd-1[^]*etcd-2|etcd-2[^]*etcd-1/,
        tip: 'Ask `etcd-1` or `etcd-2` for all of it.',
      }),
    },
  ],
  done: '`etcd-3` is wiped, but kubeadm didn’t remove its member from the cluster.',
};

const yourTurn: Step = {
  id: 'your-turn',
  title: 'Bring etcd-3 back',
  isUnguided: true,
  highlight: ['etcd-3'],
  starts: [
    ...built,
    after(reset, ({ scene }) => hostOf(scene, 'etcd-3').isEmpty === true),
    leftAlone('etcd-3'),
  ],
  needs: [briefly(condition('`etcd-3` wiped by `kubeadm reset`', wasWiped))],
  essentialAction: 'member add',
  tasks: [
    {
      id: 'rejoin',
      text: 'Make `etcd-3` a healthy voting member again, without copying the CA’s key to it.',
      hint:
        'A member that has lost its data can’t come back under its old ID. What else did ' +
        'the reset delete or stop?',
      moreHints: [
        'Remove the old member and add a new one with `etcdctl`. Issue its ' +
          'certificates again, ' +
          'set `initial-cluster-state` to `existing`, write the manifest and start ' +
          'the kubelet. ' +
          'If etcd has already run there with `new`, reset the host again first.',
        'On `etcd-1`: `etcdctl member remove ID`, `etcdctl member add etcd-3 ' +
          '--peer-urls=https://10.0.0.43:2380` and `bash issue-certs.sh etcd-3`. ' +
          'On `etcd-3`: ' +
          'change `new` to `existing` in `etcd-3.yaml`, run `kubeadm init phase etcd local ' +
          '--config etcd-3.yaml`, then `systemctl start kubelet`.',
      ],
      solution: [
        'ssh etcd-1 bash issue-certs.sh etcd-3',
        'id=$(ssh etcd-1 etcdctl member list | grep 10.0.0.43 | cut -d, -f1)',
        'test -z "$id" || ssh etcd-1 etcdctl member remove $id',
        'sleep 5; ssh etcd-1 etcdctl member add etcd-3 --peer-urls=https://10.0.0.43:2380',
        'ssh etcd-3 "sed -i \'s/value: new/value: existing/\' etcd-3.yaml"',
        'ssh etcd-3 kubeadm init phase etcd local --config etcd-3.yaml',
        'ssh etcd-3 systemctl restart kubelet',
        'sleep 10; ssh etcd-1 etcdctl endpoint health --cluster',
      ],
      check: goal(checkReplaced),
    },
  ],
  done: 'etcd can survive a failure again. With stacked etcd, `kubeadm join` does this.',
};

export const lab = declareLab({
  id: 'build-external',
  title: 'Build a cluster with external etcd',
  summary:
    'Build a three-member etcd cluster with its own certificates, put Kubernetes on top of it, ' +
    'and find out what kubeadm leaves to you.',
  minutes: 40,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  // Hosts start out without their components, and the checks say what each one lacks.
  steps: [kubelets, certificates, members, init, join, reset, yourTurn].map((step) => ({
    ...step,
    breaks: /\//,
  })),
});

export const { words } = lab;
