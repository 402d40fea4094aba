import type { LessonText } from '../steps.ts';

const START_KUBELETS =
  'for n in 1 2 3; do scp -r kubelet.service.d etcd-$n:/etc/systemd/system/; ' +
  "ssh etcd-$n 'systemctl daemon-reload; systemctl restart kubelet'; done";
const ISSUE_ALL = 'for n in 1 2 3; do ssh etcd-1 bash issue-certs.sh etcd-$n; done';
const START_MEMBERS =
  'for n in 1 2 3; do ssh etcd-$n kubeadm init phase etcd local --config etcd-$n.yaml; done';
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

export const words: LessonText = {
  id: 'build-external',
  title: 'Build a cluster with external etcd',
  summary:
    'Build a three-member etcd cluster with its own certificates, put Kubernetes on top of it, ' +
    'and find out what kubeadm leaves to you.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'kubelets',
      title: 'Start standalone kubelets',
      view: 'architecture',
      highlight: ['etcd'],
      text: 'Copy `kubelet.service.d` to the three etcd hosts, and restart their kubelets.',
      done: 'each etcd host has a kubelet that runs static pods without an API server.',
      hints: [
        'systemd looks for your own drop-ins under `/etc/systemd/system`.',
        'Copy the folder with `scp -r`. Then reload systemd and restart the kubelet on each host.',
        `Run \`${START_KUBELETS}\`.`,
      ],
      solution: [START_KUBELETS],
    },
    {
      id: 'certificates',
      title: 'Issue etcd’s certificates',
      view: 'architecture',
      highlight: ['etcd-1'],
      text: 'Create the etcd CA on `etcd-1`, then give each member its own certificates.',
      done: 'each member has certificates for its own address, and one host has the CA’s key.',
      hints: [
        '`kubeadm init phase certs` creates one certificate at a time.',
        'Run the `etcd-ca` phase on `etcd-1`, then `issue-certs.sh` there for each member.',
        `Run \`ssh etcd-1 kubeadm init phase certs etcd-ca\`, then \`${ISSUE_ALL}\`.`,
      ],
      solution: ['ssh etcd-1 kubeadm init phase certs etcd-ca', ISSUE_ALL],
    },
    {
      id: 'members',
      title: 'Start the etcd cluster',
      view: 'architecture',
      highlight: ['etcd'],
      text: 'Write etcd’s static pod manifest on each of the three hosts.',
      done: 'etcd has three members and a leader, before Kubernetes exists.',
      hints: [
        'One phase of `kubeadm init` writes only etcd’s manifest.',
        'Run `kubeadm init phase etcd local` on each host, with that host’s configuration file.',
        `Run \`${START_MEMBERS}\`.`,
      ],
      solution: [START_MEMBERS, 'sleep 10'],
    },
    {
      id: 'init',
      title: 'Initialize the control plane',
      view: 'architecture',
      highlight: ['cp-1'],
      text:
        'Copy etcd’s client files to `cp-1` and run `kubeadm init` there. Then fetch the ' +
        'kubeconfig and apply `cni.yaml`.',
      done: '`cp-1` is `Ready`, and its API server stores everything in your etcd cluster.',
      hints: [
        'The API server needs etcd’s CA certificate, and a client certificate with its key.',
        'Copy the three files that `kubeadm-config.yaml` names from `etcd-1`, then pass that ' +
          'file to `kubeadm init --config`.',
        'Run the commands in the chapter, in order.',
      ],
      solution: [
        COPY_CLIENT_FILES,
        unlessJoined('cp-1', 'kubeadm init --config kubeadm-config.yaml'),
        'mkdir -p .kube; scp cp-1:/etc/kubernetes/admin.conf .kube/config',
        'kubectl apply -f cni.yaml',
        'kubectl wait --for=condition=Ready node/cp-1 --timeout=2m',
      ],
    },
    {
      id: 'join',
      title: 'Join the other nodes',
      view: 'architecture',
      highlight: ['cp-2', 'worker-1'],
      text: 'Join `cp-2` as a control-plane node and `worker-1` as a worker.',
      done: 'the cluster has two API servers, and etcd’s membership didn’t change.',
      hints: [
        'A new control-plane node needs a bootstrap token and a certificate key.',
        'Get them on `cp-1` from `kubeadm token create` and the `upload-certs` phase.',
        'Run the commands in the chapter, in order.',
      ],
      solution: [
        JOIN_COMMAND,
        UPLOAD_CERTS,
        unlessJoined('cp-2', '$join --control-plane --certificate-key $key'),
        unlessJoined('worker-1', '$join'),
        'kubectl wait --for=condition=Ready nodes --all --timeout=2m',
      ],
    },
    {
      id: 'reset',
      title: 'Reset an etcd host',
      view: 'architecture',
      highlight: ['etcd-3'],
      text: 'Run `kubeadm reset` on `etcd-3`, then list etcd’s members.',
      done: '`etcd-3` is wiped, but kubeadm didn’t remove its member from the cluster.',
      hints: [
        '`kubeadm reset -f` doesn’t ask for confirmation.',
        'Afterwards, run `etcdctl` on one of the other etcd hosts.',
        'Run `ssh etcd-3 kubeadm reset -f`, then `ssh etcd-1 etcdctl member list`.',
      ],
      solution: ['ssh etcd-3 kubeadm reset -f', 'ssh etcd-1 etcdctl member list'],
    },
    {
      id: 'your-turn',
      title: 'Bring etcd-3 back',
      isUnguided: true,
      view: 'architecture',
      highlight: ['etcd-3'],
      text: 'Make `etcd-3` a healthy voting member again, without copying the CA’s key to it.',
      done: 'etcd can survive a failure again. With stacked etcd, `kubeadm join` does this.',
      hints: [
        'A member that has lost its data can’t come back under its old ID. What else did the ' +
          'reset delete or stop?',
        'Remove the old member and add a new one with `etcdctl`. Issue its certificates again, ' +
          'set `initial-cluster-state` to `existing`, write the manifest and start the kubelet. ' +
          'If etcd has already run there with `new`, reset the host again first.',
        'On `etcd-1`: `etcdctl member remove ID`, `etcdctl member add etcd-3 ' +
          '--peer-urls=https://10.0.0.43:2380` and `bash issue-certs.sh etcd-3`. On `etcd-3`: ' +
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
};
