import { checklistStep, powerTask } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { ChecklistTask, LessonText } from '../kit/definition/steps.ts';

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

const NODES = 'kubectl get nodes';

function joinTask(host: string, text: string, hint: string): ChecklistTask {
  const flags = host.startsWith('cp-') ? ' --control-plane --certificate-key $key' : '';
  return {
    text,
    hint,
    command: `ssh ${host} $join${flags}`,
    waitSeconds: 30,
    solution: [...join(host), waitFor(host)],
  };
}

export const words: LessonText = {
  id: 'build-stacked',
  title: 'Build a stacked cluster',
  summary:
    'Turn empty hosts into a cluster with three control-plane nodes, then replace one that fails.',
  minutes: 50,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'packages',
      title: 'Install the packages',
      highlight: ['cp-1', 'worker-1'],
      tasks: [
        {
          ...shown(
            'Install and hold the Kubernetes packages on four hosts',
            install('cp-1', 'cp-2', 'cp-3', 'worker-1'),
          ),
          hint: 'Select the command to put it in the terminal.',
          prints: 'set on hold',
        },
        {
          text: 'The kubelet on `cp-1` keeps restarting. Find out why.',
          hint: 'It’s a systemd service, so `journalctl -u kubelet` has its log.',
          command: 'ssh cp-1 journalctl -u kubelet -n 5',
          prints: 'config.yaml',
        },
      ],
      done: 'each host has a kubelet, which keeps restarting until kubeadm configures it.',
    }),
    checklistStep({
      id: 'balancer',
      title: 'Set up the load balancer',
      highlight: ['lb'],
      tasks: [
        {
          text: 'On `lb`, read `/etc/haproxy/kubernetes.cfg.example`.',
          hint: 'Use `ssh` and `cat`.',
          command: 'ssh lb tail -n 17 /etc/haproxy/kubernetes.cfg.example',
          prints: 'cp-3',
        },
        {
          text: 'Make HAProxy use it. Its configuration file is `haproxy.cfg`, in the same folder.',
          hint: 'Copy the example over it, then restart the service `haproxy`.',
          command: CONFIGURE_BALANCER,
        },
      ],
      done: '`lb:6443` accepts connections, though it has no API server to send them to yet.',
    }),
    checklistStep({
      id: 'init',
      title: 'Initialize the first node',
      highlight: ['cp-1'],
      tasks: [
        {
          ...shown('Generate a certificate key', INIT[0]!),
          hint: 'It’s kept in the shell variable `key`.',
        },
        {
          ...shown('Initialize `cp-1`', INIT[1]!),
          hint: 'Select the command to put it in the terminal.',
          prints: 'initialized successfully',
        },
        {
          text:
            'Create `~/.kube`, and copy `cp-1`’s `/etc/kubernetes/admin.conf` there ' +
            'as `config`.',
          hint: 'Use `mkdir`, then `scp`.',
          command: COPY_KUBECONFIG,
        },
        { text: 'List the nodes.', hint: 'Use `kubectl get`.', command: NODES, prints: 'NotReady' },
      ],
      done: 'the control plane is running on `cp-1`, and `kubectl` reaches it through `lb`.',
    }),
    checklistStep({
      id: 'network',
      title: 'Install a CNI plugin',
      highlight: ['cp-1/kubelet'],
      tasks: [
        {
          text: 'Find out why `cp-1` isn’t `Ready`.',
          hint: 'Describe the Node, and read its `Ready` condition.',
          command: "kubectl describe node cp-1 | grep -o 'Network plugin.*'",
          prints: 'cni plugin not initialized',
        },
        {
          text: 'Fix that with `cni.yaml`.',
          isSpoiler: true,
          hint: 'Apply it, and give the node a few seconds.',
          command: 'kubectl apply -f cni.yaml',
          waitSeconds: 10,
          solution: ['kubectl apply -f cni.yaml', waitFor('cp-1')],
        },
      ],
      done: '`cp-1` is `Ready`, so pods that need the pod network can start.',
    }),
    checklistStep({
      id: 'second',
      title: 'Join a second control-plane node',
      highlight: ['cp-2'],
      tasks: [
        {
          ...shown('Get a join command', `${NEW_TOKEN}; echo $join`),
          hint: 'It’s kept in the shell variable `join`.',
          prints: 'kubeadm join lb:6443',
        },
        joinTask(
          'cp-2',
          'Run it on `cp-2`, with two more flags: `ssh cp-2 $join --control-plane ' +
            '--certificate-key $key`.',
          'Use the terminal in which you set both variables.',
        ),
        {
          text: 'See what that did to etcd’s member list.',
          hint: 'Run `etcdctl member list` on a control-plane node.',
          command: 'ssh cp-1 etcdctl member list',
          prints: 'cp-2',
        },
      ],
      done: 'there are two API servers and two etcd members.',
    }),
    checklistStep({
      id: 'two-members',
      title: 'Lose one of two nodes',
      highlight: ['cp-1/etcd', 'cp-2/etcd'],
      tasks: [
        {
          text: 'Shut down `cp-2`.',
          hint: 'Use `poweroff` there, or select it in the diagram.',
          select: 'cp-2',
          command: 'ssh cp-2 poweroff',
          waitSeconds: 30,
          solution: ['ssh cp-2 poweroff; sleep 60'],
        },
        {
          text: 'Try `kubectl`.',
          hint: 'List the nodes, and wait for the command to finish.',
          command: NODES,
          fails: 'EOF',
        },
        {
          text: 'Ask the etcd member on `cp-1` what’s wrong.',
          isSpoiler: true,
          hint: 'Use `etcdctl endpoint status`. Its errors are near the end.',
          command: 'ssh cp-1 etcdctl endpoint status',
          prints: 'no leader',
        },
      ],
      done: 'one of two members isn’t a quorum, so the API is down.',
    }),
    checklistStep({
      id: 'third',
      title: 'Join the third control-plane node',
      highlight: ['cp-3'],
      tasks: [
        {
          ...powerTask('on', ['cp-2'], 'Power `cp-2` back on, and wait for the API.'),
          waitSeconds: 30,
          solution: [
            { kind: 'power-on', machine: 'cp-2' },
            `until ${NODES}; do sleep 10; done; sleep 15`,
          ],
        },
        joinTask(
          'cp-3',
          'Join `cp-3` as a control-plane node.',
          'It’s the same command as for `cp-2`.',
        ),
        {
          ...shown(
            'Move the CoreDNS replicas apart',
            'kubectl -n kube-system rollout restart deployment coredns',
            15,
          ),
          hint: 'Both started on `cp-1`. The scheduler can put their replacements on any node.',
        },
      ],
      done: 'etcd has three members, and CoreDNS runs on two nodes, so any one node can fail.',
    }),
    checklistStep({
      id: 'worker',
      title: 'Join a worker',
      highlight: ['worker-1'],
      tasks: [
        joinTask(
          'worker-1',
          'Join `worker-1` as a worker.',
          'Leave out `--control-plane` and `--certificate-key`.',
        ),
        {
          text: 'List the certificate signing requests. Their short name is `csr`.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get csr',
          prints: 'Approved,Issued',
        },
      ],
      done: 'the kubelet on `worker-1` exchanged the token for a certificate of its own.',
    }),
    checklistStep({
      id: 'replace',
      title: 'Replace a control-plane node',
      highlight: ['cp-3'],
      tasks: [
        powerTask('off', ['cp-3'], 'Power off `cp-3`, as if its hardware had failed.'),
        {
          text: 'Remove it from etcd’s member list, and delete its Node.',
          hint:
            '`etcdctl member remove` takes the ID that `member list` shows. Then use `kubectl ' +
            'delete node`.',
          command:
            'ssh cp-1 etcdctl member remove $(ssh cp-1 etcdctl member list | grep cp-3 | cut ' +
            '-d, -f1); kubectl delete node cp-3',
        },
        {
          text: 'There’s no spare host, so power `cp-3` on, and wipe it with `kubeadm reset`.',
          hint:
            'Give it a few seconds to boot. `-f` skips the confirmation, and warnings ' +
            'are expected.',
          select: 'cp-3',
          command: 'ssh cp-3 kubeadm reset -f',
          solution: [
            { kind: 'power-on', machine: 'cp-3' },
            'sleep 15',
            'ssh cp-3 kubeadm reset -f',
          ],
        },
        joinTask(
          'cp-3',
          'Join it as a control-plane node again.',
          `If the certificates have expired, upload them again with \`${NEW_KEY}\`.`,
        ),
      ],
      done: '`cp-3` is back as a new etcd member, and the API stayed available throughout.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Add the last worker and clean up',
      isUnguided: true,
      highlight: ['worker-2'],
      tasks: [
        {
          text:
            'Make `worker-2` a `Ready` worker, then leave the cluster with no ' +
            'bootstrap tokens.',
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
        },
      ],
      done: 'all five nodes are `Ready`. They use their own certificates, so they need no token.',
    }),
  ],
};
