import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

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

const COUNT_RESULTS = "cut -d' ' -f2 traffic.log | sort | uniq -c";
const KUBEADM_HINT = 'Release the hold, install `kubeadm=1.36.3-1.1`, and hold it again.';

const drain = (node: string): string => upgradeKubelet(node)[0]!;
const replaceKubelet = (node: string): string => upgradeKubelet(node).slice(1, 3).join(' && ');

export const words: LessonText = {
  id: 'upgrade',
  title: 'Upgrade a cluster',
  summary:
    'Take five nodes from Kubernetes 1.35 to 1.36 with kubeadm, one at a time, while customers ' +
    'keep using the shop.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'plan',
      title: 'Plan the upgrade',
      highlight: ['cp-1'],
      tasks: [
        {
          ...shown('Point every node at the 1.36 repository', SWITCH_REPOSITORY),
          hint: 'Each minor version has its own. This installs nothing yet.',
        },
        {
          ...shown('Upgrade kubeadm on `cp-1`', install('cp-1', 'kubeadm')),
          hint: 'The packages are on hold, so that a routine OS update can’t change them.',
        },
        {
          text: 'Ask kubeadm on `cp-1` for an upgrade plan.',
          hint: 'See what `kubeadm upgrade` can do.',
          command: 'ssh cp-1 kubeadm upgrade plan',
        },
      ],
      done: 'kubeadm can upgrade the control plane. The kubelets are up to you.',
    }),
    checklistStep({
      id: 'apply',
      title: 'Upgrade the first node',
      highlight: ['cp-1'],
      tasks: [
        {
          ...shown('Preview the new manifests', 'ssh cp-1 kubeadm upgrade diff v1.36.3'),
          hint: 'Look for any flag that would be removed.',
          prints: 'kube-apiserver:v1.36.3',
        },
        {
          text: 'Upgrade `cp-1` with the command from the plan, and watch the diagram.',
          hint: '`--yes` skips the confirmation.',
          command: 'ssh cp-1 kubeadm upgrade apply v1.36.3 --yes',
          prints: 'SUCCESS!',
          waitSeconds: 30,
        },
        {
          text: 'Check `traffic.log` for failed requests.',
          hint: 'Each line ends in `ok` or `FAILED`.',
          command: COUNT_RESULTS,
          prints: 'ok',
        },
      ],
      done: 'one node’s static pods run 1.36.',
    }),
    checklistStep({
      id: 'skew',
      title: 'Compare the versions',
      highlight: ['cp-1/kube-apiserver', 'cp-1/kubelet'],
      tasks: [
        {
          text: 'List the nodes, and read `VERSION`.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get nodes',
          prints: 'v1.35.7',
        },
        {
          text: 'Find out which version each API server runs.',
          isSpoiler: true,
          hint:
            'Look at the images of the pods labeled `component=kube-apiserver`, in ' +
            '`kube-system`.',
          command: LIST_IMAGES,
          prints: 'kube-apiserver:v1.36.3',
        },
      ],
      done: 'the `VERSION` column is the kubelet’s version, not the control plane’s.',
    }),
    checklistStep({
      id: 'control-plane',
      title: 'Upgrade cp-2 and cp-3',
      highlight: ['cp-2', 'cp-3'],
      tasks: [
        {
          text: 'Upgrade the kubeadm package on `cp-2`.',
          hint: KUBEADM_HINT,
          command: install('cp-2', 'kubeadm'),
        },
        {
          ...shown('Upgrade its control plane', 'ssh cp-2 kubeadm upgrade node'),
          hint: 'Only the first node uses `upgrade apply`.',
          prints: 'Skipping upgrade of addons',
        },
        {
          text: 'Do both on `cp-3`. What’s different in the output?',
          hint: 'Compare the lines about add-ons.',
          command: upgradeNode('cp-3').join('; '),
          prints: 'Applied essential addon: kube-proxy',
          solution: [
            upgradeNode('cp-3').join('; '),
            'kubectl rollout status daemonset/kube-proxy -n kube-system --timeout=2m',
          ],
        },
      ],
      done: 'all three API servers run 1.36, so kubeadm has upgraded kube-proxy too.',
    }),
    checklistStep({
      id: 'kubelets',
      title: 'Upgrade the kubelets',
      highlight: ['cp-1/kubelet'],
      tasks: [
        {
          text: 'Drain `cp-1`.',
          hint: '`kubectl drain` needs `--ignore-daemonsets`.',
          command: drain('cp-1'),
        },
        {
          ...shown('Upgrade and restart its kubelet', replaceKubelet('cp-1'), 5),
          hint: 'The node reports the new version a moment after the restart.',
          waitSeconds: 10,
        },
        {
          text: 'Make `cp-1` schedulable again.',
          hint: 'Use `kubectl uncordon`.',
          command: 'kubectl uncordon cp-1',
        },
        {
          text: 'Do all three on `cp-2`, and then on `cp-3`.',
          hint: 'A `for` loop saves typing. Make it stop at the first error.',
          ...typed(
            `for n in cp-2 cp-3; do ${upgradeKubelet('$n').join(' && ')} || break; done`,
            10,
          ),
        },
      ],
      done: 'the three control-plane nodes report 1.36.',
    }),
    checklistStep({
      id: 'worker',
      title: 'Upgrade a worker',
      view: 'workloads',
      highlight: ['worker-1', 'Deployment/shop'],
      tasks: [
        {
          text: 'On `worker-1`, upgrade kubeadm and run `kubeadm upgrade node`.',
          hint: KUBEADM_HINT,
          command: upgradeNode('worker-1').join('; '),
        },
        {
          text: 'Drain it, and watch the `shop` pods.',
          hint: '`kubectl drain` needs `--ignore-daemonsets`.',
          command: drain('worker-1'),
          prints: 'evicting pod default/shop',
        },
        {
          text: 'Upgrade and restart its kubelet.',
          hint: 'It’s the same as on `cp-1`.',
          ...typed(replaceKubelet('worker-1'), 15),
          waitSeconds: 10,
        },
        {
          text: 'Let pods back on.',
          hint: 'Use `kubectl uncordon`.',
          command: 'kubectl uncordon worker-1',
        },
      ],
      done: '`worker-1` runs 1.36 and accepts pods again.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Finish without an outage',
      isUnguided: true,
      view: 'network',
      highlight: ['worker-2'],
      tasks: [
        {
          text: 'Upgrade `worker-2` without a single new failure in `traffic.log`.',
          hint: 'Look at where the `shop` pods run. What will a drain do to them?',
          moreHints: [
            'A drain evicts all pods at once, unless a PodDisruptionBudget makes it wait.',
            'Run `kubectl create pdb shop --selector=app=shop --min-available=1`, ' +
              'then repeat the ' +
              'commands for `worker-1` on `worker-2`.',
          ],
          solution: [
            'kubectl create pdb shop --selector=app=shop --min-available=1',
            ...upgradeWorker('worker-2'),
            'sleep 15; kubectl get nodes',
          ],
        },
      ],
      done: 'every node runs 1.36, and the shop stayed up while you drained the last one.',
    }),
  ],
};
