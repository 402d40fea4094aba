import { findObject } from '../kit/checks/checks.ts';
import type { Check, LabView } from '../kit/definition/lesson.ts';
import { doneBy, ensure, type Start } from '../kit/starts/starts.ts';
import {
  briefly,
  condition,
  declareLab,
  goal,
  ran,
  shown,
  solutionOf,
  typed,
  type Step,
} from '../kit/tasks/index.ts';
import { COUNT_RESULTS, drain, install, KUBEADM_HINT, LIST_IMAGES } from './commands.ts';
import { replaceKubelet, SWITCH_REPOSITORY, upgradeKubelet } from './commands.ts';
import { upgradeNode, upgradeWorker } from './commands.ts';
import { checkKubelet, checkPackage } from './nodes.ts';
import { applies, checkApply, checkControlPlane, checkDrainedWorker } from './procedure.ts';
import { checkKubelets, configuresWorker, drains, finishesControlPlane } from './procedure.ts';
import { finishesKubelets, installsKubeadm, isCordoned, isSwitched } from './procedure.ts';
import { readsTrafficLog, seesKubeletVersions, seesServerVersions } from './procedure.ts';
import {
  switchesRepository,
  uncordons,
  upgradesControlPlane,
  upgradesKubelet,
} from './procedure.ts';
import { DEPLOY_SHOP, isTrafficRunning, START_TRAFFIC } from './shop.ts';
import { checkLastWorker, isAllOnLastWorker, RETRY } from './your-turn.ts';

const after = ({ tasks }: Step, check: Check): Start =>
  doneBy((view) => check(view) === undefined, tasks.flatMap(solutionOf).map(String));

const plan: Step = {
  id: 'plan',
  title: 'Plan the upgrade',
  focus: ['kube-apiserver', 'haproxy', 'kubelet'],
  highlight: ['cp-1'],
  essentialAction: 'upgrade plan',
  tasks: [
    {
      id: 'repository',
      ...shown('Point every node at the 1.36 repository', SWITCH_REPOSITORY),
      hint: 'Each minor version has its own. This installs nothing yet.',
      marks: [],
      check: switchesRepository,
    },
    {
      id: 'kubeadm',
      ...shown('Upgrade kubeadm on `cp-1`', install('cp-1', 'kubeadm')),
      hint: 'The packages are on hold, so that a routine OS update can’t change them.',
      marks: ['kubeadm set on hold'],
      check: installsKubeadm('cp-1'),
    },
    {
      id: 'plan',
      text: 'Ask kubeadm on `cp-1` for an upgrade plan.',
      hint: 'See what `kubeadm upgrade` can do.',
      command: 'ssh cp-1 kubeadm upgrade plan',
      isKeyMoment: true,
      marks: ['must be upgraded manually', 'v1.36.3'],
      check: ran({ by: /kubeadm .*\bupgrade plan\b/, on: 'cp-1' }),
    },
  ],
  done: 'kubeadm can upgrade the control plane. The kubelets are up to you.',
};

const hasKubeadm = (view: LabView): boolean => !checkPackage(view, 'cp-1', 'kubeadm');
const planned = [
  ensure(isSwitched, SWITCH_REPOSITORY),
  ensure(hasKubeadm, install('cp-1', 'kubeadm')),
];

const apply: Step = {
  id: 'apply',
  title: 'Upgrade the first node',
  focus: [
    'kube-apiserver',
    'etcd',
    'kube-scheduler',
    'kube-controller-manager',
    'haproxy',
    'Deployment/shop',
  ],
  highlight: ['cp-1'],
  starts: planned,
  needs: [condition('the new kubeadm on `cp-1`', hasKubeadm)],
  essentialAction: 'upgrade apply',
  tasks: [
    {
      id: 'diff',
      ...shown('Preview the new manifests', 'ssh cp-1 kubeadm upgrade diff v1.36.3'),
      hint: 'Look for any flag that would be removed.',
      prints: 'kube-apiserver:v1.36.3',
      marks: ['v1.36.3'],
      check: ran({ by: /kubeadm .*\bupgrade diff\b/, on: 'cp-1' }),
      isOptional: true,
    },
    {
      id: 'apply',
      text: 'Upgrade `cp-1` with the command from the plan, and watch the diagram.',
      hint: '`--yes` skips the confirmation.',
      command: 'ssh cp-1 kubeadm upgrade apply v1.36.3 --yes',
      prints: 'SUCCESS!',
      waitSeconds: 30,
      marks: ['upgraded successfully', 'SUCCESS!'],
      check: applies,
    },
    {
      id: 'traffic',
      text: 'Check `traffic.log` for failed requests.',
      hint: 'Each line ends in `ok` or `FAILED`.',
      command: COUNT_RESULTS,
      prints: 'ok',
      isKeyMoment: true,
      marks: ['ok'],
      check: readsTrafficLog,
    },
  ],
  done: 'one node’s static pods run 1.36.',
};

const applied = [...planned, after(apply, checkApply)];
const firstUpgraded = briefly(condition('`cp-1` upgraded', (view) => !checkApply(view)));

const skew: Step = {
  id: 'skew',
  title: 'Compare the versions',
  focus: ['kube-apiserver', 'haproxy', 'kubelet'],
  isDiagramSpoiler: true,
  highlight: ['cp-1'],
  starts: applied,
  needs: [firstUpgraded],
  essentialAction: 'get nodes',
  tasks: [
    {
      id: 'nodes',
      text: 'List the nodes, and read `VERSION`.',
      hint: 'Use `kubectl get`.',
      command: 'kubectl get nodes',
      prints: 'v1.35.7',
      marks: ['v1.35.7'],
      check: seesKubeletVersions,
    },
    {
      id: 'servers',
      text: 'Find out which version each API server runs.',
      isSpoiler: true,
      hint: 'Look at the images of the pods labeled `component=kube-apiserver`, in `kube-system`.',
      command: LIST_IMAGES,
      prints: 'kube-apiserver:v1.36.3',
      isKeyMoment: true,
      marks: ['v1.36.3'],
      check: seesServerVersions,
    },
  ],
  done: 'the `VERSION` column is the kubelet’s version, not the control plane’s.',
};

const otherNodes: Step = {
  id: 'control-plane',
  title: 'Upgrade cp-2 and cp-3',
  focus: ['kube-apiserver', 'haproxy', 'kube-proxy'],
  highlight: ['cp-3', 'kube-proxy'],
  starts: applied,
  needs: [firstUpgraded, condition('every node on the new repository', isSwitched)],
  essentialAction: 'cp-3 kubeadm upgrade node',
  tasks: [
    {
      id: 'kubeadm',
      text: 'Upgrade the kubeadm package on `cp-2`.',
      hint: KUBEADM_HINT,
      command: install('cp-2', 'kubeadm'),
      marks: ['kubeadm set on hold'],
      check: installsKubeadm('cp-2'),
    },
    {
      id: 'second',
      ...shown('Upgrade its control plane', 'ssh cp-2 kubeadm upgrade node'),
      hint: 'Only the first node uses `upgrade apply`.',
      prints: 'Skipping upgrade of addons',
      marks: ['Skipping upgrade of addons'],
      check: upgradesControlPlane('cp-2'),
    },
    {
      id: 'third',
      text: 'Do both on `cp-3`. What’s different in the output?',
      hint: 'Compare the lines about add-ons.',
      command: upgradeNode('cp-3').join(' && '),
      prints: 'Applied essential addon: kube-proxy',
      solution: [
        upgradeNode('cp-3').join(' && '),
        'kubectl rollout status daemonset/kube-proxy -n kube-system --timeout=2m',
        'sleep 3',
      ],
      marks: ['Applied essential addon'],
      isKeyMoment: true,
      check: finishesControlPlane,
    },
  ],
  done: 'all three API servers run 1.36, so kubeadm has upgraded kube-proxy too.',
};

const controlPlaneDone = [...applied, after(otherNodes, checkControlPlane)];
const allUpgraded = briefly(
  condition('the control plane upgraded on all three nodes', (view) => !checkControlPlane(view)),
);

const kubelets: Step = {
  id: 'kubelets',
  title: 'Upgrade the kubelets',
  focus: ['kube-apiserver', 'haproxy', 'kubelet'],
  highlight: ['cp-1'],
  starts: controlPlaneDone,
  needs: [allUpgraded],
  essentialAction: 'restart kubelet',
  tasks: [
    {
      id: 'drain',
      text: 'Drain `cp-1`.',
      hint: '`kubectl drain` needs `--ignore-daemonsets`.',
      command: drain('cp-1'),
      marks: ['cordoned', 'drained'],
      check: drains('cp-1'),
      isOptional: true,
    },
    {
      id: 'upgrade',
      ...shown('Upgrade and restart its kubelet', replaceKubelet('cp-1'), 5),
      hint: 'The node reports the new version a moment after the restart.',
      waitSeconds: 10,
      marks: ['Setting up kubelet'],
      check: upgradesKubelet('cp-1'),
    },
    {
      id: 'uncordon',
      text: 'Make `cp-1` schedulable again.',
      hint: 'Use `kubectl uncordon`.',
      command: 'kubectl uncordon cp-1',
      marks: [],
      isKeyMoment: true,
      check: uncordons('cp-1'),
    },
    {
      id: 'others',
      text: 'Do all three on `cp-2`, and then on `cp-3`.',
      hint: 'In the lab, use a `for` loop that stops at the first error. On a real cluster, check every etcd member between nodes.',
      ...typed(`for n in cp-2 cp-3; do ${upgradeKubelet('$n').join(' && ')} || break; done`, 10),
      marks: ['drained', 'uncordoned'],
      check: finishesKubelets,
    },
  ],
  done: 'the three control-plane nodes report 1.36.',
};

const kubeletsDone = [
  ...controlPlaneDone,
  after(kubelets, checkKubelets),
  ensure(
    (view) => findObject(view, '/registry/services/specs/default/shop') !== undefined,
    DEPLOY_SHOP,
  ),
  ensure(({ scene }) => isTrafficRunning(scene), START_TRAFFIC),
  ensure(
    (view) => !view.objects?.('/registry/poddisruptionbudgets/default/').length,
    'kubectl delete pdb --all',
  ),
  ensure((view) => !isCordoned(view, 'worker-2'), 'kubectl uncordon worker-2'),
];

const worker: Step = {
  id: 'worker',
  title: 'Upgrade a worker',
  focus: ['kube-apiserver', 'haproxy', 'kubelet', 'pods'],
  view: 'workloads',
  highlight: ['worker-1', 'Deployment/shop'],
  starts: kubeletsDone,
  needs: [allUpgraded],
  essentialAction: 'kubectl drain',
  predictsReversal: true,
  tasks: [
    {
      id: 'kubeadm',
      text: 'On `worker-1`, upgrade kubeadm and run `kubeadm upgrade node`.',
      hint: KUBEADM_HINT,
      command: upgradeNode('worker-1').join(' && '),
      marks: ['successfully upgraded'],
      check: configuresWorker('worker-1'),
    },
    {
      id: 'drain',
      text: 'Drain it, and watch the `shop` pods.',
      hint: '`kubectl drain` needs `--ignore-daemonsets`.',
      command: drain('worker-1'),
      prints: 'evicting pod default/shop',
      marks: ['evicting pod default/shop'],
      check: drains('worker-1'),
      isOptional: true,
    },
    {
      id: 'upgrade',
      text: 'Upgrade and restart its kubelet.',
      hint: 'It’s the same as on `cp-1`.',
      ...typed(replaceKubelet('worker-1'), 15),
      waitSeconds: 10,
      marks: ['Setting up kubelet'],
      check: upgradesKubelet('worker-1'),
    },
    {
      id: 'uncordon',
      text: 'Let pods back on.',
      answersPrediction: true,
      hint: 'Use `kubectl uncordon`.',
      command: 'kubectl uncordon worker-1',
      isKeyMoment: true,
      marks: ['uncordoned'],
      check: uncordons('worker-1', checkDrainedWorker),
    },
  ],
  done: '`worker-1` runs 1.36 and accepts pods again.',
};

const yourTurn: Step = {
  id: 'your-turn',
  title: 'Finish without an outage',
  isUnguided: true,
  view: 'network',
  keyView: 'workloads',
  highlight: ['worker-2'],
  starts: [
    ...kubeletsDone,
    after(worker, (view) => checkKubelet(view, 'worker-1')),
    ensure(({ scene }) => isAllOnLastWorker(scene), RETRY),
  ],
  needs: [allUpgraded],
  essentialAction: 'create pdb',
  tasks: [
    {
      id: 'upgrade',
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
      check: goal(checkLastWorker),
    },
  ],
  done: 'every node runs 1.36, and the shop stayed up while you drained the last one.',
};

export const lab = declareLab({
  id: 'upgrade',
  title: 'Upgrade a cluster',
  summary:
    'Take five nodes from Kubernetes 1.35 to 1.36 with kubeadm, one at a time, while customers ' +
    'keep using the shop.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [plan, apply, skew, otherNodes, kubelets, worker, yourTurn],
});

export const { words } = lab;
