import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const START_KUBELETS =
  'for n in 1 2 3; do scp -r kubelet.service.d etcd-$n:/etc/systemd/system/; ' +
  "ssh etcd-$n 'systemctl daemon-reload; systemctl restart kubelet'; done";
const ISSUE_ALL = 'for n in 1 2 3; do ssh etcd-1 bash issue-certs.sh etcd-$n; done';
const START_OTHERS =
  'for n in 2 3; do ssh etcd-$n kubeadm init phase etcd local --config etcd-$n.yaml; done';
const COPY_CLIENT_FILES =
  "ssh etcd-1 'cd /etc/kubernetes && tar c pki/etcd/ca.crt pki/apiserver-etcd-client.*' | " +
  'ssh cp-1 tar x -C /etc/kubernetes';
const JOIN_COMMAND = 'join=$(ssh cp-1 kubeadm token create --print-join-command)';
const UPLOAD_CERTS =
  'key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs --config kubeadm-config.yaml | ' +
  'tail -1)';

/** Skips a command that would fail its preflight checks because the host is already a node. */
function unlessJoined(host: string, command: string): string {
  return `ssh ${host} test -e /etc/kubernetes/kubelet.conf || ssh ${host} ${command}`;
}

const SERVER_CERTIFICATE = 'ssh etcd-1 kubeadm init phase certs etcd-server --config';
const INIT = 'kubeadm init --config kubeadm-config.yaml';
const JOIN_CONTROL_PLANE = '$join --control-plane --certificate-key $key';
const CONNECT =
  'mkdir -p .kube; scp cp-1:/etc/kubernetes/admin.conf .kube/config; kubectl apply -f cni.yaml';
const waitFor = (nodes: string): string =>
  `kubectl wait --for=condition=Ready ${nodes} --timeout=2m`;

export const words: LessonText = {
  id: 'build-external',
  title: 'Build a cluster with external etcd',
  summary:
    'Build a three-member etcd cluster with its own certificates, put Kubernetes on top of it, ' +
    'and find out what kubeadm leaves to you.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'kubelets',
      title: 'Start standalone kubelets',
      highlight: ['etcd'],
      tasks: [
        {
          ...shown('Read the drop-in', 'cat kubelet.service.d/20-etcd-service-manager.conf'),
          hint: 'Note that it has no `--kubeconfig`.',
          prints: 'ExecStart',
        },
        {
          text:
            'Copy its folder to `/etc/systemd/system/` on the three etcd hosts. Reload ' +
            'systemd there, and restart the kubelets.',
          hint: 'Use `scp -r`. systemd needs a `systemctl daemon-reload` before the restart.',
          command: START_KUBELETS,
        },
      ],
      done: 'each etcd host has a kubelet that runs static pods without an API server.',
    }),
    checklistStep({
      id: 'certificates',
      title: 'Issue etcd’s certificates',
      highlight: ['etcd-1'],
      tasks: [
        {
          ...shown('Create the CA', 'ssh etcd-1 kubeadm init phase certs etcd-ca'),
          hint: 'This phase writes only the CA’s certificate and key.',
        },
        {
          ...shown('Issue a server certificate for `etcd-2`', `${SERVER_CERTIFICATE} etcd-2.yaml`),
          hint: 'The file has the member’s name and IP address.',
          prints: '10.0.0.42',
        },
        {
          text: 'Do the same with `etcd-3.yaml`, and read the output.',
          hint: 'Only the file’s name changes.',
          command: `${SERVER_CERTIFICATE} etcd-3.yaml`,
          prints: 'Using existing',
        },
        {
          ...shown('This script starts afresh for each member', ISSUE_ALL),
          isSpoiler: true,
          hint: 'You can read `issue-certs.sh` on `etcd-1`.',
        },
      ],
      done: 'each member has certificates for its own address, and one host has the CA’s key.',
    }),
    checklistStep({
      id: 'members',
      title: 'Start the etcd cluster',
      highlight: ['etcd'],
      tasks: [
        {
          ...shown(
            'Start the first member',
            'ssh etcd-1 kubeadm init phase etcd local --config etcd-1.yaml',
            5,
          ),
          hint: 'This phase writes only etcd’s manifest.',
        },
        {
          text: 'On that host, check its health.',
          hint: 'Run `etcdctl endpoint health` on `etcd-1`.',
          command: 'ssh etcd-1 etcdctl endpoint health',
          fails: 'unhealthy',
        },
        {
          text: 'Start the other two, each with its own file.',
          hint: 'Run the same phase on each host. Its file is already there.',
          ...typed(START_OTHERS, 10),
          waitSeconds: 10,
        },
      ],
      done: 'etcd has three members and a leader, before Kubernetes exists.',
    }),
    checklistStep({
      id: 'init',
      title: 'Initialize the control plane',
      highlight: ['cp-1'],
      tasks: [
        {
          ...shown('Try to initialize `cp-1`', `ssh cp-1 ${INIT}`),
          hint: 'Read the preflight errors.',
          fails: 'ExternalEtcdClientCertificates',
          solution: [unlessJoined('cp-1', INIT)],
        },
        {
          text: 'Copy the three files that it’s missing from `etcd-1`, to the same paths.',
          hint:
            'They’re under `/etc/kubernetes/pki`. `scp` needs the directories to exist, and ' +
            '`tar` creates them. Leave `ca.key` where it is.',
          command: COPY_CLIENT_FILES,
        },
        {
          text: 'Initialize it again.',
          hint: 'It’s the same command.',
          command: `ssh cp-1 ${INIT}`,
          solution: [unlessJoined('cp-1', INIT)],
        },
        {
          text: 'Set up `kubectl` on the workstation, and get `cp-1` `Ready`.',
          hint: 'Copy `/etc/kubernetes/admin.conf` to `~/.kube/config`, and apply `cni.yaml`.',
          command: CONNECT,
          waitSeconds: 10,
          solution: [CONNECT, waitFor('node/cp-1')],
        },
      ],
      done: '`cp-1` is `Ready`, and its API server stores everything in your etcd cluster.',
    }),
    checklistStep({
      id: 'join',
      title: 'Join the other nodes',
      highlight: ['cp-2', 'worker-1'],
      tasks: [
        {
          ...shown('Get a join command', JOIN_COMMAND),
          hint: 'It’s kept in the shell variable `join`.',
        },
        {
          ...shown('Upload the certificates, with etcd’s client files', UPLOAD_CERTS),
          hint: 'The key that decrypts them is kept in `key`.',
        },
        {
          text: 'Join `cp-2` as a control-plane node, and watch etcd in the diagram.',
          hint: 'Add `--control-plane` and `--certificate-key` to the join command.',
          command: `ssh cp-2 ${JOIN_CONTROL_PLANE}`,
          solution: [unlessJoined('cp-2', JOIN_CONTROL_PLANE)],
        },
        {
          text: 'Join `worker-1` as a worker.',
          hint: 'The join command needs no extra flags.',
          command: 'ssh worker-1 $join',
          waitSeconds: 30,
          solution: [unlessJoined('worker-1', '$join'), waitFor('nodes --all')],
        },
      ],
      done: 'the cluster has two API servers, and etcd’s membership didn’t change.',
    }),
    checklistStep({
      id: 'reset',
      title: 'Reset an etcd host',
      highlight: ['etcd-3'],
      tasks: [
        {
          text: 'Wipe `etcd-3` with `kubeadm reset`.',
          hint: '`-f` skips the confirmation.',
          command: 'ssh etcd-3 kubeadm reset -f',
          prints: 'Deleted contents of the etcd data directory',
        },
        {
          text: 'List etcd’s members.',
          hint: 'Run `etcdctl member list` on one of the other etcd hosts.',
          command: 'ssh etcd-1 etcdctl member list',
          prints: 'etcd-3',
        },
      ],
      done: '`etcd-3` is wiped, but kubeadm didn’t remove its member from the cluster.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Bring etcd-3 back',
      isUnguided: true,
      highlight: ['etcd-3'],
      tasks: [
        {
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
        },
      ],
      done: 'etcd can survive a failure again. With stacked etcd, `kubeadm join` does this.',
    }),
  ],
};
