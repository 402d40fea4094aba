import { checklistStep, powerTask } from '../kit/checklists/steps.ts';
import { deploymentTask, manifestTask, shown, waitTask } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const MANAGER = 'kube-controller-manager';
const scale = (replicas: number): string => `kubectl scale deployment shop --replicas=${replicas}`;

export const words: LessonText = {
  id: 'controllers',
  title: 'Test the reconciliation loops',
  summary:
    'Delete pods, scale a ReplicaSet directly, and power off a node while the controller ' +
    'manager is stopped.',
  minutes: 35,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'replaced',
      title: 'Delete a Deployment’s pods',
      view: 'controllers',
      highlight: [MANAGER],
      tasks: [
        deploymentTask(
          'Create a Deployment `shop` with three nginx replicas.',
          'shop --image=nginx --replicas=3',
        ),
        {
          ...shown('Delete all three by their label', 'kubectl delete pods -l app=shop', 5),
          hint: '`kubectl create deployment` gave them that label.',
        },
        {
          text: 'List the pods, and look at their names and ages.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get pods -l app=shop',
          prints: 'Running',
        },
      ],
      done: 'every deleted pod was replaced.',
    }),
    checklistStep({
      id: 'contradict',
      title: 'Scale the ReplicaSet directly',
      view: 'controllers',
      highlight: [MANAGER],
      tasks: [
        {
          ...shown('Scale the ReplicaSet', 'kubectl scale rs -l app=shop --replicas=5', 5),
          hint: 'The ReplicaSet has the same label as its pods.',
        },
        {
          text: 'Check how many replicas the ReplicaSet wants now.',
          hint: 'List the ReplicaSets, and read `DESIRED`.',
          command: 'kubectl get rs',
          prints: 'shop',
        },
        {
          text: 'Describe it, and find what it’s controlled by.',
          isSpoiler: true,
          hint: 'Use `kubectl describe`. The line is near the top.',
          command: 'kubectl describe rs | grep Controlled',
          prints: 'Deployment/shop',
        },
      ],
      done: 'the Deployment controller reverted your change.',
    }),
    checklistStep({
      id: 'missed',
      edition: 3,
      title: 'Make changes while it’s stopped',
      view: 'controllers',
      highlight: [MANAGER],
      tasks: [
        manifestTask('stop', MANAGER, 'Stop `kube-controller-manager`, by moving its manifest.'),
        {
          text: 'Scale the Deployment to ten replicas, and then back to three.',
          hint: 'Run `kubectl scale deployment` twice.',
          command: `${scale(10)}; ${scale(3)}`,
        },
        manifestTask('start', MANAGER, 'Start the controller manager again.'),
        {
          text: 'Check whether any pod is new.',
          hint: 'List the pods, and read `AGE`.',
          command: 'kubectl get pods -l app=shop',
          prints: 'Running',
        },
      ],
      done: 'the controllers only compared the final state with the pods.',
    }),
    checklistStep({
      id: 'unnoticed',
      title: 'Lose a worker without the controller manager',
      view: 'workloads',
      highlight: [MANAGER, 'worker-1'],
      tasks: [
        manifestTask('stop', MANAGER, 'Stop the controller manager again.'),
        powerTask('off', ['worker-1'], 'Power off `worker-1` in the diagram.'),
        waitTask('Wait until it’s been off for five minutes.', 300, 'You can skip ahead.'),
        {
          text: 'Ask the API for the node’s status.',
          hint: 'List the nodes.',
          command: 'kubectl get nodes',
          prints: 'worker-1',
        },
      ],
      done: 'the node is off, but the API still says `Ready`.',
    }),
    checklistStep({
      id: 'not-ready',
      edition: 3,
      title: 'Restart the controller manager',
      view: 'workloads',
      inside: 'controllers',
      highlight: [MANAGER, 'worker-1'],
      tasks: [
        manifestTask('start', MANAGER, 'Start the controller manager.'),
        waitTask(
          'Watch `worker-1` in the diagram for a minute.',
          60,
          'The controller gives each node a full grace period from its own start.',
        ),
        {
          text: 'Find the taints that the node has now.',
          hint:
            '`kubectl describe node` lists them near the top. `grep -A 1 Taints` cuts ' +
            'out the rest.',
          command: 'kubectl describe node worker-1 | grep -A 1 Taints',
          prints: 'unreachable',
        },
      ],
      done: 'the node is `NotReady` and tainted.',
    }),
    checklistStep({
      id: 'noticed',
      title: 'Wait for the eviction',
      view: 'workloads',
      inside: 'controllers',
      highlight: ['Deployment/shop', 'worker-1'],
      tasks: [
        {
          text: 'Find out how long `web-1`, a pod on that node, tolerates the taint.',
          hint: 'Describe the pod, and look for `NoExecute`.',
          command: 'kubectl describe pod web-1 | grep NoExecute',
          prints: 'for 300s',
        },
        waitTask('Wait for that time to run out.', 300, 'You can skip ahead.'),
        {
          text: 'List the pods with their nodes.',
          hint: 'Add `-o wide`.',
          command: 'kubectl get pods -o wide',
          prints: 'Terminating',
        },
      ],
      done: 'the failed node’s pods were evicted and replaced.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Quarantine a pod',
      isUnguided: true,
      view: 'workloads',
      inside: 'controllers',
      highlight: ['Deployment/shop'],
      tasks: [
        {
          text:
            'Keep that pod running with no owner. `shop`, unchanged, must have three ' +
            'other replicas.',
          hint:
            'How does a ReplicaSet decide which pods to count? Look at `kubectl get ' +
            'rs -o wide`.',
          moreHints: [
            'A pod that stops matching the selector is no longer a replica, and `kubectl ' +
              'label` works on pods.',
          ],
          solution: [
            "pod=$(kubectl get pods -l app=shop | grep Running | head -1 | cut -d ' ' -f 1)",
            'kubectl label pod $pod app=quarantine --overwrite',
            'sleep 5; kubectl get pods --show-labels',
          ],
        },
      ],
      done: 'the ReplicaSet released the pod and created a replacement.',
    }),
  ],
};
