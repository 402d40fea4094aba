import { desiredReplicas } from '../kit/checks/checks.ts';
import { isReady, livePods } from '../kit/checks/api-objects.ts';
import type { Focus } from '../kit/definition/focus.ts';
import { asSpecified, deploymentSpec, keptIfWorking } from '../kit/starts/specs.ts';
import { ensure, keyExists, manifestMoved, off } from '../kit/starts/starts.ts';
import {
  briefly,
  condition,
  declareLab,
  deploymentTask,
  exists,
  facts,
  look,
  manifestTask,
  powerTask,
  provided,
  reached,
  replicas,
  secondsDown,
  sent,
  shown,
  waitTask,
  waitUntil,
} from '../kit/tasks/index.ts';
import {
  findNoticed,
  hasEvicted,
  hasStrandedReplica,
  isNotReady,
  LONG_SECONDS,
  tolerance,
} from './node-failure.ts';
import { checkYourTurn } from './your-turn.ts';

const MANAGER = 'kube-controller-manager';
const scale = (count: number): string => `kubectl scale deployment shop --replicas=${count}`;

const spec = deploymentSpec('shop', 'nginx', 3);
const shop = [
  keptIfWorking(spec),
  keyExists(spec.key, 'kubectl create deployment shop --image=nginx --replicas=3'),
];
/** The controller manager must create the pods before a later start stops it. */
const hadReplicas = ensure((view) => livePods(view, 'shop-').some(isReady), 'sleep 10');
const threeReplicas = ensure(
  (view) =>
    desiredReplicas(view, 'shop') === 3 && livePods(view, 'shop-').filter(isReady).length >= 3,
  `${scale(3)}; sleep 10`,
);

const LOOPS: Focus = ['kube-apiserver', MANAGER, 'pods'];
const HEARTBEATS: Focus = [...LOOPS, 'kubelet'];

export const lab = declareLab({
  id: 'controllers',
  title: 'Test the reconciliation loops',
  summary:
    'Delete pods, scale a ReplicaSet directly, and power off a node while the controller ' +
    'manager is stopped.',
  minutes: 40,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'replaced',
      title: 'Delete a Deployment’s pods',
      keyView: 'controllers',
      highlight: [MANAGER],
      focus: LOOPS,
      starts: [asSpecified(spec)],
      essentialAction: 'kubectl delete',
      repeats: {
        lab: 'essentials-control-plane',
        step: 'controllers',
        whatIsNew: 'creating the Deployment',
      },
      tasks: [
        {
          id: 'create',
          ...deploymentTask(
            'shop',
            'nginx',
            3,
            'Create a Deployment `shop` with three nginx replicas.',
          ),
        },
        {
          id: 'delete',
          ...shown('Delete all three by their label', 'kubectl delete pods -l app=shop', 5),
          hint: '`kubectl create deployment` gave them that label.',
          marks: ['deleted'],
          check: sent('delete', 'pods/shop-*', { count: 3 }),
        },
        {
          id: 'list',
          text: 'List the pods, and look at their names and ages.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get pods -l app=shop',
          prints: 'Running',
          marks: ['Running'],
          isKeyMoment: true,
          check: look('pods/shop-*', facts.age),
        },
      ],
      done: 'every deleted pod was replaced.',
    },
    {
      id: 'contradict',
      title: 'Scale the ReplicaSet directly',
      view: 'controllers',
      highlight: [MANAGER],
      focus: LOOPS,
      starts: shop,
      essentialAction: 'kubectl scale',
      tasks: [
        {
          id: 'scale',
          ...shown('Scale the ReplicaSet', 'kubectl scale rs -l app=shop --replicas=5', 5),
          hint: 'The ReplicaSet has the same label as its pods.',
          marks: [],
          // The Deployment controller reverts it before any check could see the state.
          check: provided(
            (_, view) =>
              desiredReplicas(view, 'shop') === 5
                ? 'The Deployment asks for five too, so there’s no conflict. Scale it to three.'
                : undefined,
            sent('update', 'replicasets/shop-*', {
              body: [/"(replicas|value)": ?5\b/, 'Ask for five replicas.'],
            }),
          ),
        },
        {
          id: 'desired',
          text: 'Check how many replicas the ReplicaSet wants now.',
          hint: 'List the ReplicaSets, and read `DESIRED`.',
          command: 'kubectl get rs',
          prints: 'shop',
          marks: ['3'],
          isKeyMoment: true,
          check: look('replicasets/shop-*', facts.desiredReplicas, { isAnyEnough: true }),
        },
        {
          id: 'owner',
          text: 'Describe it, and find what it’s controlled by.',
          isSpoiler: true,
          hint: 'Use `kubectl describe`. The line is near the top.',
          command: 'kubectl describe rs | grep Controlled',
          prints: 'Deployment/shop',
          marks: ['Deployment/shop'],
          check: look('replicasets/shop-*', facts.owner, { isAnyEnough: true }),
        },
      ],
      done: 'the Deployment controller reverted your change.',
    },
    {
      id: 'missed',
      edition: 3,
      title: 'Make changes while it’s stopped',
      view: 'controllers',
      highlight: [MANAGER],
      focus: LOOPS,
      starts: shop,
      essentialAction: 'kubectl scale',
      predictsReversal: true,
      tasks: [
        {
          id: 'stop',
          ...manifestTask(
            'stop',
            MANAGER,
            'Stop `kube-controller-manager`, by moving its manifest.',
          ),
        },
        {
          id: 'scale',
          text: 'Scale the Deployment to ten replicas, and then back to three.',
          hint: 'Run `kubectl scale deployment` twice.',
          command: `${scale(10)}; ${scale(3)}`,
          marks: [],
          check: [replicas('deployments/shop', 10), replicas('deployments/shop', 3)],
        },
        { id: 'start', ...manifestTask('start', MANAGER, 'Start the controller manager again.') },
        {
          id: 'list',
          text: 'Check whether any pod is new.',
          hint: 'List the pods, and read `AGE`.',
          command: 'kubectl get pods -l app=shop',
          prints: 'Running',
          marks: ['AGE'],
          isKeyMoment: true,
          check: look('pods/shop-*', facts.age),
        },
      ],
      done: 'the controllers only compared the final state with the pods.',
    },
    {
      id: 'unnoticed',
      title: 'Lose a worker without the controller manager',
      view: 'workloads',
      highlight: [MANAGER, 'worker-1'],
      focus: HEARTBEATS,
      keyView: 'architecture',
      starts: shop,
      essentialAction: 'power-off',
      tasks: [
        { id: 'stop', ...manifestTask('stop', MANAGER, 'Stop the controller manager again.') },
        { id: 'off', ...powerTask('off', ['worker-1'], 'Power off `worker-1`.') },
        {
          id: 'wait',
          ...waitTask(
            'Wait until it’s been off for five minutes.',
            300,
            'You can skip ahead.',
            waitUntil(({ scene }) => secondsDown(scene, 'worker-1') >= LONG_SECONDS, findNoticed),
          ),
        },
        {
          id: 'status',
          text: 'Ask the API for the node’s status.',
          hint: 'List the nodes.',
          command: 'kubectl get nodes',
          prints: 'worker-1',
          marks: ['worker-1   Ready'],
          isKeyMoment: true,
          check: look('nodes/worker-1', facts.nodeStatus),
        },
      ],
      done: 'the node is off, but the API still says `Ready`.',
    },
    {
      id: 'not-ready',
      edition: 3,
      title: 'Restart the controller manager',
      view: 'workloads',
      inside: 'controllers',
      highlight: [MANAGER, 'worker-1'],
      focus: HEARTBEATS,
      keyView: 'architecture',
      starts: [
        ...shop,
        hadReplicas,
        manifestMoved('cp-1', MANAGER),
        off('worker-1'),
        ensure(({ scene }) => secondsDown(scene, 'worker-1') >= LONG_SECONDS, 'sleep 300'),
      ],
      essentialAction: 'mv /root/',
      tasks: [
        { id: 'start', ...manifestTask('start', MANAGER, 'Start the controller manager.') },
        {
          id: 'wait',
          ...waitTask(
            'Watch `worker-1` in the diagram for a minute.',
            60,
            'The controller gives each node a full grace period from its own start.',
            waitUntil(isNotReady),
          ),
        },
        {
          id: 'taints',
          text: 'Find the taints that the node has now.',
          hint:
            '`kubectl describe node` lists them near the top. `grep -A 1 Taints` ' +
            'cuts out the rest.',
          command: 'kubectl describe node worker-1 | grep -A 1 Taints',
          prints: 'unreachable',
          marks: ['unreachable:NoExecute', 'unreachable:NoSchedule'],
          isKeyMoment: true,
          check: look('nodes/worker-1', facts.taints),
        },
      ],
      done: 'the node is `NotReady` and tainted.',
    },
    {
      id: 'noticed',
      title: 'Wait for the eviction',
      view: 'workloads',
      inside: 'controllers',
      highlight: ['Deployment/shop', 'worker-1'],
      focus: HEARTBEATS,
      starts: [...shop, off('worker-1'), ensure(isNotReady, 'sleep 60')],
      essentialAction: 'get pods',
      repeats: {
        lab: 'essentials-worker-nodes',
        step: 'eviction',
        whatIsNew: 'reading a pod’s tolerations',
      },
      tasks: [
        {
          id: 'toleration',
          text: 'Find out how long `web-1`, a pod on that node, tolerates the taint.',
          hint: 'Describe the pod, and look for `NoExecute`.',
          command: 'kubectl describe pod web-1 | grep NoExecute',
          prints: 'for 300s',
          marks: ['unreachable:NoExecute op=Exists for 300s'],
          check: look('pods/web-1', tolerance),
        },
        {
          id: 'wait',
          ...waitTask(
            'Wait for that time to run out.',
            300,
            'You can skip ahead.',
            waitUntil(hasEvicted),
          ),
        },
        {
          id: 'list',
          text: 'List the pods with their nodes.',
          hint: 'Add `-o wide`.',
          command: 'kubectl get pods -o wide',
          prints: 'Terminating',
          marks: ['Terminating', 'worker-1'],
          isKeyMoment: true,
          check: look('pods', facts.podNodes),
        },
      ],
      done: 'the failed node’s pods were evicted and replaced.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Quarantine a pod',
      isUnguided: true,
      view: 'workloads',
      inside: 'controllers',
      highlight: ['Deployment/shop'],
      starts: [...shop, threeReplicas],
      needs: [
        // The task's own check has better advice for a reader who deletes it.
        briefly(exists('deployments/shop')),
        condition('every `shop` replica on a working node', (view) => !hasStrandedReplica(view)),
      ],
      breaks: /worker-1/,
      essentialAction: 'kubectl label',
      tasks: [
        {
          id: 'quarantine',
          text:
            'Keep that pod running with no owner. `shop`, unchanged, ' +
            'must have three other replicas.',
          hint:
            'How does a ReplicaSet decide which pods to count? ' +
            'Look at `kubectl get rs -o wide`.',
          moreHints: [
            'A pod that stops matching the selector is no longer a replica, and `kubectl ' +
              'label` works on pods.',
          ],
          solution: [
            "pod=$(kubectl get pods -l app=shop | grep Running | head -1 | cut -d ' ' -f 1)",
            'kubectl label pod $pod app=quarantine --overwrite',
            'sleep 5; kubectl get pods --show-labels',
          ],
          // A `goal` would drop the needs once they had been met, which is before the node fails.
          check: reached(checkYourTurn),
        },
      ],
      done: 'the ReplicaSet released the pod and created a replacement.',
    },
  ],
});

export const { words } = lab;
