import type { LessonText } from '../steps.ts';

const PACKAGES = 'kubelet kubeadm kubectl';
const NEW_KEY = 'key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -1)';
const NEW_TOKEN = 'join=$(ssh cp-1 kubeadm token create --print-join-command)';

export const CONFIGURE_BALANCER =
  "ssh lb 'cp /etc/haproxy/kubernetes.cfg.example /etc/haproxy/haproxy.cfg && " +
  "systemctl restart haproxy'";

export const INIT = [
  'key=$(ssh cp-1 kubeadm certs certificate-key)',
  'ssh cp-1 kubeadm init --control-plane-endpoint lb:6443 --upload-certs ' +
    '--certificate-key $key --pod-network-cidr 10.244.0.0/16',
];

export const COPY_KUBECONFIG =
  'mkdir -p ~/.kube && scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config';

export function install(...hosts: string[]): string {
  return (
    `for h in ${hosts.join(' ')}; do ssh $h 'apt-get update && ` +
    `apt-get install -y ${PACKAGES} && apt-mark hold ${PACKAGES}' | tail -1; done`
  );
}

export function waitFor(node: string): string {
  return `kubectl wait --for=condition=Ready node/${node} --timeout=2m`;
}

/** The commands that join a host. They create a new token and key, as earlier ones may be gone. */
export function join(host: string): string[] {
  return host.startsWith('cp-')
    ? [NEW_KEY, NEW_TOKEN, `ssh ${host} $join --control-plane --certificate-key $key`]
    : [NEW_TOKEN, `ssh ${host} $join && sleep 5`];
}

export const words: LessonText = {
  id: 'build-stacked',
  title: 'Build a stacked cluster',
  summary:
    'Turn empty hosts into a cluster with three control-plane nodes, then replace one that fails.',
  minutes: 35,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'packages',
      title: 'Install the packages',
      view: 'architecture',
      highlight: ['cp-1', 'worker-1'],
      text:
        'Install `kubelet`, `kubeadm` and `kubectl` on `cp-1`, `cp-2`, `cp-3` and `worker-1`, ' +
        'and put them on hold.',
      done: 'each host has a kubelet, which keeps restarting until kubeadm configures it.',
      hints: [
        'The hosts already have the Kubernetes package repository.',
        'Run `apt-get update`, then `apt-get install` and `apt-mark hold` with the three names.',
        `Run \`${install('cp-1', 'cp-2', 'cp-3', 'worker-1')}\`.`,
      ],
      solution: [install('cp-1', 'cp-2', 'cp-3', 'worker-1')],
    },
    {
      id: 'balancer',
      title: 'Set up the load balancer',
      view: 'architecture',
      highlight: ['lb'],
      text: 'Make HAProxy on `lb` forward port 6443 to the three control-plane hosts.',
      done: '`lb:6443` accepts connections, though it has no API server to send them to yet.',
      hints: [
        'There’s an example configuration in `/etc/haproxy` on `lb`.',
        'Copy it over `haproxy.cfg`, then restart HAProxy.',
        `Run \`${CONFIGURE_BALANCER}\`.`,
      ],
      solution: [CONFIGURE_BALANCER],
    },
    {
      id: 'init',
      title: 'Initialize the first node',
      view: 'architecture',
      highlight: ['cp-1'],
      text:
        'Run `kubeadm init` on `cp-1`, with `lb:6443` as the endpoint. Copy its `admin.conf` ' +
        'to the workstation and list the nodes.',
      done: 'the control plane is running on `cp-1`, and `kubectl` reaches it through `lb`.',
      hints: [
        'You need `--control-plane-endpoint`, `--upload-certs` and `--pod-network-cidr`.',
        '`kubectl` reads `~/.kube/config`. Use `scp` to copy `/etc/kubernetes/admin.conf` there.',
        `Run \`${INIT.join('; ')}\`, then \`${COPY_KUBECONFIG}\` and \`kubectl get nodes\`.`,
      ],
      solution: [...INIT, COPY_KUBECONFIG, 'kubectl get nodes'],
    },
    {
      id: 'network',
      title: 'Install a CNI plugin',
      view: 'architecture',
      highlight: ['cp-1/kubelet'],
      text: 'Apply `cni.yaml` and wait until `cp-1` is `Ready`.',
      done: '`cp-1` is `Ready`, so pods that need the pod network can start.',
      hints: [
        'A node stays `NotReady` until it has a pod network.',
        'The plugin’s manifest is in your home directory on the workstation.',
        `Run \`kubectl apply -f cni.yaml\`, then \`${waitFor('cp-1')}\`.`,
      ],
      solution: ['kubectl apply -f cni.yaml', waitFor('cp-1')],
    },
    {
      id: 'second',
      title: 'Join a second control-plane node',
      view: 'architecture',
      highlight: ['cp-2'],
      text: 'Join `cp-2` as a control-plane node.',
      done: 'there are two API servers and two etcd members.',
      hints: [
        '`kubeadm token create --print-join-command` on `cp-1` prints the command for a worker.',
        'A control-plane node also needs `--control-plane` and `--certificate-key`.',
        `Run \`${join('cp-2').join('; ')}\`.`,
      ],
      solution: [...join('cp-2'), waitFor('cp-2')],
    },
    {
      id: 'two-members',
      title: 'Lose one of two nodes',
      view: 'architecture',
      highlight: ['cp-1/etcd', 'cp-2/etcd'],
      text: 'Shut down `cp-2`, wait 20 seconds and list the nodes.',
      done: 'one of two members isn’t a quorum, so the API is down.',
      hints: [
        '`cp-1` worked alone a moment ago. Does it still?',
        'Use `poweroff` on `cp-2`, or select it in the diagram.',
        'Run `ssh cp-2 poweroff`, wait 20 seconds, then run `kubectl get nodes`.',
      ],
      solution: ['ssh cp-2 poweroff; sleep 20', 'kubectl get nodes'],
    },
    {
      id: 'third',
      title: 'Join the third control-plane node',
      view: 'architecture',
      highlight: ['cp-3'],
      text: 'Power `cp-2` back on. Once the API is back, join `cp-3` as a control-plane node.',
      done: 'etcd has three members, so the cluster can lose any one of them.',
      hints: [
        'A join needs a working API, so `cp-2` comes first. Select it in the diagram.',
        'Then join `cp-3` in the same way as `cp-2`.',
        `Run \`${join('cp-3').join('; ')}\`.`,
      ],
      solution: [...join('cp-3'), waitFor('cp-3')],
    },
    {
      id: 'worker',
      title: 'Join a worker',
      view: 'architecture',
      highlight: ['worker-1'],
      text: 'Join `worker-1` and wait until it’s `Ready`.',
      done: 'the kubelet on `worker-1` exchanged the token for a certificate of its own.',
      hints: [
        'A worker needs only the token and the CA hash.',
        'Run the join command without `--control-plane` and `--certificate-key`.',
        `Run \`${join('worker-1').join('; ')}\`.`,
      ],
      solution: [...join('worker-1'), waitFor('worker-1')],
    },
    {
      id: 'replace',
      title: 'Replace a control-plane node',
      view: 'architecture',
      highlight: ['cp-3'],
      text:
        'Power off `cp-3`, and remove its etcd member and its Node. Then power it on, reset it ' +
        'and join it again.',
      done: '`cp-3` is back as a new etcd member, and the API stayed available throughout.',
      hints: [
        'A dead node can’t remove itself. Use `etcdctl member remove` and `kubectl delete node`.',
        '`kubeadm reset` wipes the host. Upload the certificates again before you join it.',
        'Run the commands in the chapter, in order.',
      ],
      solution: [
        { kind: 'power-off', machine: 'cp-3' },
        'sleep 20; id=$(ssh cp-1 etcdctl member list | grep cp-3 | cut -d, -f1)',
        'ssh cp-1 etcdctl member remove $id',
        'kubectl delete node cp-3',
        { kind: 'power-on', machine: 'cp-3' },
        'sleep 15; ssh cp-3 kubeadm reset -f',
        ...join('cp-3'),
        waitFor('cp-3'),
      ],
    },
    {
      id: 'your-turn',
      title: 'Add the last worker and clean up',
      isUnguided: true,
      view: 'architecture',
      highlight: ['worker-2'],
      text: 'Make `worker-2` a `Ready` worker, then leave the cluster with no bootstrap tokens.',
      done: 'all five nodes are `Ready`. They use their own certificates, so they need no token.',
      hints: [
        '`worker-2` is as empty as the other hosts were. What did you do to them first?',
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
    },
  ],
};
