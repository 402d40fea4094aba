import type { LessonText } from '../steps.ts';

const SWITCH_REPOSITORY =
  'for n in cp-{1,2,3} worker-{1,2}; do ssh $n ' +
  "'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list && apt-get update'; done";

const LIST_IMAGES =
  'kubectl get pods -n kube-system -l component=kube-apiserver ' +
  '-o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image';

function install(node: string, ...packages: readonly string[]): string {
  const names = packages.join(' ');
  const versions = packages.map((name) => `${name}=1.36.3-1.1`).join(' ');
  return (
    `ssh ${node} 'apt-mark unhold ${names} && apt-get install -y ${versions} && ` +
    `apt-mark hold ${names}'`
  );
}

function upgradeKubelet(node: string): string[] {
  return [
    `kubectl drain ${node} --ignore-daemonsets --timeout=2m`,
    install(node, 'kubelet', 'kubectl'),
    `ssh ${node} 'systemctl daemon-reload && systemctl restart kubelet'`,
    `kubectl uncordon ${node}`,
  ];
}

function upgradeNode(node: string): string[] {
  return [install(node, 'kubeadm'), `ssh ${node} kubeadm upgrade node`];
}

function upgradeWorker(node: string): string[] {
  return [...upgradeNode(node), ...upgradeKubelet(node)];
}

export const words: LessonText = {
  id: 'upgrade',
  title: 'Upgrade a cluster',
  summary:
    'Take five nodes from Kubernetes 1.35 to 1.36 with kubeadm, one at a time, while customers ' +
    'keep using the shop.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'plan',
      title: 'Plan the upgrade',
      view: 'architecture',
      highlight: ['cp-1'],
      text:
        'Point `apt` at the 1.36 repository and upgrade kubeadm on `cp-1`. Then run `kubeadm ' +
        'upgrade plan` there.',
      done: 'kubeadm can upgrade the control plane. The kubelets are up to you.',
      hints: [
        'Each minor version has its own repository, set in ' +
          '`/etc/apt/sources.list.d/kubernetes.list`.',
        'Change `v1.35` to `v1.36` there and run `apt-get update`. The package is on hold, so ' +
          'use `apt-mark unhold` before you install it.',
        'Run the commands in the chapter, ending with `ssh cp-1 kubeadm upgrade plan`.',
      ],
      solution: [SWITCH_REPOSITORY, install('cp-1', 'kubeadm'), 'ssh cp-1 kubeadm upgrade plan'],
    },
    {
      id: 'apply',
      title: 'Upgrade the first node',
      view: 'architecture',
      highlight: ['cp-1'],
      text: 'Upgrade the control plane on `cp-1` to `v1.36.3`, and watch its components restart.',
      done: 'one node’s static pods run 1.36.',
      hints: [
        'The plan printed the command.',
        '`kubeadm upgrade apply` takes the version, and `--yes` skips the confirmation.',
        'Run `ssh cp-1 kubeadm upgrade apply v1.36.3 --yes`.',
      ],
      solution: ['ssh cp-1 kubeadm upgrade apply v1.36.3 --yes'],
    },
    {
      id: 'skew',
      title: 'Compare the versions',
      view: 'architecture',
      highlight: ['cp-1/kube-apiserver', 'cp-1/kubelet'],
      text: 'List the nodes, then compare their versions with the API servers’ images.',
      done: 'the `VERSION` column is the kubelet’s version, not the control plane’s.',
      hints: [
        'The API servers’ pods are in `kube-system`.',
        'They have the label `component=kube-apiserver`.',
        `Run \`kubectl get nodes\`, then \`${LIST_IMAGES}\`.`,
      ],
      solution: ['kubectl get nodes', LIST_IMAGES],
    },
    {
      id: 'control-plane',
      title: 'Upgrade cp-2 and cp-3',
      view: 'architecture',
      highlight: ['cp-2', 'cp-3'],
      text: 'Upgrade kubeadm and then the control plane on `cp-2`. Repeat that on `cp-3`.',
      done: 'all three API servers run 1.36, so kubeadm has upgraded kube-proxy too.',
      hints: [
        'Install the new kubeadm as you did on `cp-1`.',
        'Only the first node uses `upgrade apply`. The others use `upgrade node`.',
        'Install kubeadm 1.36 and run `kubeadm upgrade node`, on `cp-2` and then on `cp-3`.',
      ],
      solution: [
        ...upgradeNode('cp-2'),
        ...upgradeNode('cp-3'),
        'kubectl rollout status daemonset/kube-proxy -n kube-system --timeout=2m',
      ],
    },
    {
      id: 'kubelets',
      title: 'Upgrade the kubelets',
      view: 'architecture',
      highlight: ['cp-1/kubelet'],
      text:
        'On each control-plane node in turn: drain it, upgrade and restart the kubelet, and ' +
        'uncordon it.',
      done: 'the three control-plane nodes report 1.36.',
      hints: [
        'Upgrade the `kubelet` and `kubectl` packages as you did `kubeadm`.',
        'The node reports the new version after `systemctl restart kubelet`.',
        'Run the commands in the chapter for `cp-1`, then the loop for the other two.',
      ],
      solution: [
        `for n in cp-{1,2,3}; do ${upgradeKubelet('$n').join(' && ')} || break; done`,
        'sleep 10; kubectl get nodes',
      ],
    },
    {
      id: 'worker',
      title: 'Upgrade a worker',
      view: 'workloads',
      highlight: ['worker-1', 'Deployment/shop'],
      text:
        'On `worker-1`, upgrade kubeadm and run `kubeadm upgrade node`. Then drain it, upgrade ' +
        'and restart its kubelet, and uncordon it.',
      done: '`worker-1` runs 1.36 and accepts pods again.',
      hints: [
        'A worker needs the new kubeadm too.',
        'Upgrade its kubelet as you did on the control-plane nodes.',
        'Run the commands in the chapter, in order.',
      ],
      solution: [...upgradeWorker('worker-1'), 'sleep 15; kubectl get nodes'],
    },
    {
      id: 'your-turn',
      title: 'Finish without an outage',
      isUnguided: true,
      view: 'network',
      highlight: ['worker-2'],
      text: 'Upgrade `worker-2` without a single failed request in `traffic.log`.',
      done: 'every node runs 1.36, and the shop stayed up while you drained the last one.',
      hints: [
        'Look at where the `shop` pods run. What will a drain do to them?',
        'A drain evicts all pods at once, unless a PodDisruptionBudget makes it wait.',
        'Run `kubectl create pdb shop --selector=app=shop --min-available=1`, then repeat the ' +
          'commands for `worker-1` on `worker-2`.',
      ],
      solution: [
        'kubectl create pdb shop --selector=app=shop --min-available=1',
        ...upgradeWorker('worker-2'),
        'sleep 15; kubectl get nodes',
      ],
    },
  ],
};
