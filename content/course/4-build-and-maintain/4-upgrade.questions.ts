import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'upgrade-kubectl-during-skew',
    step: '/upgrade/#version-skew',
    topic: 'How mixed API server versions narrow the supported skew',
    ask:
      'This cluster will stay as it is over the weekend. Your deployment pipeline reaches it ' +
      'through the load balancer. Which `kubectl` versions are supported in the meantime?',
    figure: {
      lesson: 'upgrade',
      after: 'apply',
      view: 'architecture',
      shows: [
        'kube-apiserver on cp-1: v1.36',
        'kube-apiserver on cp-2: v1.35',
        'kube-apiserver on cp-3: v1.35',
      ],
    },
    options: [
      {
        text: '1.35 to 1.37',
        why:
          'That’s the range once all three are upgraded. 1.37 is two versions ahead of `cp-2` ' +
          'and `cp-3`.',
      },
      {
        text: '1.34 to 1.36',
        why: 'That was the range before the upgrade. 1.34 is two versions behind `cp-1`.',
      },
      {
        text: '1.35 to 1.36',
        right: true,
        why:
          '`kubectl` may reach a 1.35 or a 1.36 API server, and has to be within one minor ' +
          'version of both.',
      },
      {
        text: '1.34 to 1.37',
        why:
          'Matching one API server isn’t enough, because the load balancer may choose any of ' +
          'them.',
      },
    ],
    source: 'https://kubernetes.io/releases/version-skew-policy/',
  },
  {
    id: 'upgrade-which-flag-survives',
    step: '/upgrade/#upgrade-the-first-control-plane-node',
    topic: 'Where an upgrade gets the control plane’s flags',
    ask:
      'An API server flag defaults to 400. It’s 600 under `extraArgs` in the `kubeadm-config` ' +
      'ConfigMap, and someone has changed it to 800 in the node’s manifest. What does `kubeadm ' +
      'upgrade apply` do?',
    options: [
      {
        text: 'It upgrades the API server with the flag at 600',
        right: true,
        why:
          'kubeadm regenerates the manifest from `kubeadm-config`, so `extraArgs` is applied ' +
          'and the manual edit is lost.',
      },
      {
        text: 'It upgrades the API server with the flag at 800',
        why: 'kubeadm doesn’t just change the image. It writes a whole new manifest.',
      },
      {
        text: 'It upgrades the API server with the flag at 400',
        why:
          'That would happen if the flag were only in the manifest. Settings in `extraArgs` ' +
          'survive an upgrade.',
      },
      {
        text: 'It stops until the two settings agree',
        why:
          'kubeadm doesn’t treat a manual edit as a conflict. Run `kubeadm upgrade diff` to ' +
          'see what it will overwrite.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/',
  },
  {
    id: 'upgrade-drain-control-plane',
    step: '/upgrade/#drain-and-upgrade-the-kubelets',
    topic: 'What a drain leaves running on a control-plane node',
    ask:
      'A control-plane node runs etcd, kube-proxy and a replica of the CoreDNS Deployment. You ' +
      'drain it, with `--ignore-daemonsets`, before upgrading its kubelet. Which of the three ' +
      'are still running there?',
    options: [
      {
        text: 'CoreDNS and kube-proxy',
        why:
          'etcd is a static pod, which a drain can’t evict. CoreDNS is evicted like any ' +
          'Deployment’s pod.',
      },
      {
        text: 'etcd and kube-proxy',
        right: true,
        why:
          'A drain leaves static pods and DaemonSet pods alone. CoreDNS belongs to a ' +
          'Deployment, so it’s evicted.',
      },
      {
        text: 'etcd and CoreDNS',
        why:
          'The flag leaves DaemonSet pods such as kube-proxy running. Being in `kube-system` ' +
          'doesn’t protect CoreDNS.',
      },
      {
        text: 'All three of them',
        why: 'A drain makes no exception for `kube-system`, so it evicts the CoreDNS replica.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/',
  },
  {
    id: 'upgrade-single-replica-budget',
    step: '/upgrade/#your-turn',
    topic: 'How a PodDisruptionBudget can block an upgrade',
    ask:
      'A Deployment has one healthy replica, and a PodDisruptionBudget with `minAvailable: 1`. ' +
      'You drain its node for an upgrade. The other workers have plenty of room. What happens?',
    options: [
      {
        text: 'A replacement starts, and then the pod is evicted',
        why:
          'A drain isn’t a rolling update. A replacement is created only after the eviction, ' +
          'which this budget forbids.',
      },
      {
        text: 'The pod is evicted, and then a replacement starts',
        why: 'That happens without a budget. Here, the eviction would leave no pods available.',
      },
      {
        text: 'The drain waits, and evicts after the grace period',
        why: 'The grace period starts only once an eviction is allowed. A budget doesn’t time out.',
      },
      {
        text: 'The drain waits, and no replacement is ever created',
        right: true,
        why:
          'The budget forbids the eviction, and nothing replaces a pod that’s still there. The ' +
          'drain keeps retrying until you add a replica or relax the budget.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/run-application/configure-pdb/',
  },
];
