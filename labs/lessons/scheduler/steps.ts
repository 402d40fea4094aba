import { between, none, some } from '../../observers/account/facts.ts';
import { findPod, withoutDeployment } from '../kit/checks/api-objects.ts';
import type { Focus } from '../kit/definition/focus.ts';
import { asSpecified, deploymentSpec, podSpec } from '../kit/starts/specs.ts';
import { ensure, keyExists, manifestMoved } from '../kit/starts/starts.ts';
import {
  component,
  declareLab,
  deployment,
  facts,
  goal,
  look,
  pod,
  typed,
} from '../kit/tasks/index.ts';
import * as cordon from './cordon.ts';
import { findsDecision } from './decision.ts';
import * as alone from './no-scheduler.ts';
import * as selector from './node-selector.ts';
import * as cpu from './requests.ts';
import { checkManifest, checkPlacement, yourTurnStarts } from './your-turn.ts';

const STOP = 'ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/';
const START = 'ssh cp-1 mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/';
const NODE_NAME = '{"spec":{"nodeName":"worker-1"}}';
const RUN_PLACED = `kubectl run placed --image=nginx --overrides='${NODE_NAME}'`;
const SELECTOR = '{"spec":{"nodeSelector":{"disk":"ssd"}}}';
const RUN_PICKY = `kubectl run picky --image=nginx --overrides='${SELECTOR}'`;
const request = (amount: string): string =>
  `kubectl set resources deployment big --requests=cpu=${amount}`;
const RUNNING_BIG = 'kubectl get pods -l app=big --field-selector=status.phase=Running -o name';
const WRITE_AUDIT =
  'kubectl create deployment audit --image=nginx --dry-run=client -o yaml > audit.yaml';
const PLACEMENT =
  '"nodeSelector":{"kubernetes.io/hostname":"cp-1"},' +
  '"tolerations":[{"key":"node-role.kubernetes.io/control-plane","effect":"NoSchedule"}]';

const noScheduler = manifestMoved('cp-1', 'kube-scheduler');
const hasLonely = keyExists('/registry/pods/default/lonely', 'kubectl run lonely --image=nginx');
const isLonelyUnplaced = ensure(
  (view) => !findPod(view, 'lonely')?.spec.nodeName,
  'kubectl delete pod lonely',
);
const stopped = component('kube-scheduler', 'stopped', 'cp-1');
const placedSpec = podSpec('placed', 'nginx', { 'spec.nodeName': 'worker-1' });
const pickySpec = podSpec('picky', 'nginx', { 'spec.nodeSelector': { disk: 'ssd' } });

const SCHEDULING: Focus = ['kube-apiserver', 'kube-scheduler', 'kubelet', 'pods'];

export const lab = declareLab({
  id: 'scheduler',
  title: 'Debug Pending pods',
  summary:
    'Leave pods `Pending` in three ways: a stopped scheduler, a node selector and ' +
    'resource requests. Learn to tell the causes apart.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'cycle',
      edition: 3,
      title: 'Watch a scheduling cycle',
      keyView: 'scheduler',
      highlight: ['kube-scheduler', 'Pod/first'],
      focus: ['kube-apiserver', 'kube-scheduler', 'pods'],
      starts: [
        asSpecified(podSpec('first', 'nginx')),
        ensure((view) => !findPod(view, 'first'), 'kubectl delete pod first'),
      ],
      essentialAction: 'kubectl run',
      tasks: [
        {
          id: 'create',
          text: 'Create an nginx pod named `first`, and see which node it gets.',
          hint: 'Use `kubectl run`, with `--image`.',
          ...typed('kubectl run first --image=nginx', 5),
          check: pod('first', { image: 'nginx' }),
        },
        {
          id: 'events',
          text: 'Find that decision among the pod’s events: `kubectl describe pod first`.',
          hint: 'They’re at the end of the output, and `From` names the component.',
          command: 'kubectl describe pod first',
          prints: 'Successfully assigned',
          marks: ['Successfully assigned'],
          isKeyMoment: true,
          check: findsDecision,
        },
      ],
      done: 'the scheduler filtered the nodes, scored them and bound the pod to one.',
    },
    {
      id: 'nobody-looks',
      title: 'Create a pod without a scheduler',
      view: 'workloads',
      highlight: ['kube-scheduler'],
      focus: SCHEDULING,
      starts: [asSpecified(podSpec('lonely', 'nginx')), isLonelyUnplaced],
      essentialAction: 'kube-scheduler.yaml',
      repeats: {
        lab: 'essentials-control-plane',
        step: 'scheduler',
        whatIsNew: 'checking for events',
      },
      tasks: [
        {
          id: 'stop',
          text: `Stop the scheduler: \`${STOP}\`.`,
          hint: '`ssh cp-1` runs the rest of the line on the control-plane node.',
          ...typed(STOP, 10),
          check: stopped,
        },
        {
          id: 'create',
          text: 'Create a pod named `lonely`.',
          hint: 'Use `kubectl run` again.',
          ...typed('kubectl run lonely --image=nginx', 5),
          check: alone.unscheduled,
        },
        {
          id: 'events',
          text: 'Read its events.',
          hint: '`kubectl describe pod` ends with them.',
          command: 'kubectl describe pod lonely',
          prints: 'Events:',
          marks: ['Node:             <none>', 'Events:                      <none>'],
          isKeyMoment: true,
          check: alone.noEvents,
        },
      ],
      done: 'the pod is `Pending`, with no events.',
    },
    {
      id: 'by-hand',
      title: 'Assign a node yourself',
      view: 'workloads',
      highlight: ['Pod/placed'],
      focus: SCHEDULING,
      starts: [asSpecified(placedSpec), noScheduler, isLonelyUnplaced, hasLonely],
      needs: [stopped],
      essentialAction: 'nodeName',
      tasks: [
        {
          id: 'create',
          text: `Create a pod that names its node: \`${RUN_PLACED}\`.`,
          hint: '`--overrides` sets fields that `kubectl run` has no flag for.',
          ...typed(RUN_PLACED, 5),
          marks: [],
          check: alone.placed,
        },
        {
          id: 'status',
          text: 'Use `kubectl` to find out whether it runs.',
          hint: 'List the pods, and read the `STATUS` column.',
          command: 'kubectl get pods',
          prints: 'placed',
          marks: ['placed', 'lonely'],
          isKeyMoment: true,
          check: alone.seenRunning,
        },
      ],
      done: 'the kubelet started the pod without a scheduler.',
    },
    {
      id: 'picky',
      title: 'Satisfy a node selector',
      view: 'scheduler',
      highlight: ['Pod/picky'],
      focus: SCHEDULING,
      starts: [asSpecified(pickySpec), noScheduler, hasLonely],
      needs: [stopped],
      essentialAction: 'kubectl label',
      asserts: [some('pod', { app: 'picky', isRejected: true })],
      tasks: [
        {
          id: 'start',
          text: 'Start the scheduler again.',
          hint: 'Its manifest is in `/root/` on `cp-1`. Move it back to where it was.',
          ...typed(START, 30),
          waitSeconds: 20,
          check: component('kube-scheduler', 'running', 'cp-1'),
        },
        {
          id: 'create',
          text: `Create a pod that needs an SSD: \`${RUN_PICKY}\`.`,
          hint: 'This sets the pod’s `spec.nodeSelector`.',
          ...typed(RUN_PICKY, 5),
          check: selector.created,
        },
        {
          id: 'events',
          text: 'Find out from its events why it’s `Pending`.',
          hint: 'Describe the pod.',
          command: 'kubectl describe pod picky',
          prints: 'FailedScheduling',
          marks: ['FailedScheduling', 'untolerated taint', 'node affinity/selector'],
          isKeyMoment: true,
          check: look('pods/picky', selector.reason),
        },
        {
          id: 'label',
          text: 'Get it running, without recreating it.',
          hint: 'You can’t change a pod’s selector, so change a node.',
          moreHints: ['Give a worker the label that the pod asks for.'],
          command: 'kubectl label node worker-2 disk=ssd',
          solution: ['kubectl label node worker-2 disk=ssd --overwrite', 'sleep 10'],
          check: selector.scheduled,
        },
      ],
      done: 'a node matches the selector, so the pod was scheduled.',
    },
    {
      id: 'full',
      title: 'Request a whole CPU per pod',
      view: 'scheduler',
      highlight: ['worker-1', 'worker-2'],
      focus: SCHEDULING,
      keyView: 'workloads',
      starts: [asSpecified(deploymentSpec('big', 'nginx', 5))],
      essentialAction: 'set resources',
      tasks: [
        {
          id: 'create',
          text: 'Create a Deployment `big` with five nginx replicas.',
          hint: 'Use `kubectl create deployment`, with `--image` and `--replicas`.',
          ...typed('kubectl create deployment big --image=nginx --replicas=5', 5),
          check: deployment('big', { image: 'nginx', replicas: 5 }),
        },
        {
          id: 'request',
          text: `Give each one a request: \`${request('1')}\`.`,
          hint: 'The Deployment replaces its pods with ones that have the request.',
          ...typed(request('1'), 20),
          marks: [],
          check: cpu.filled,
        },
        {
          id: 'count',
          text: 'Count how many are running.',
          hint: 'List the pods. `-l app=big` selects only these.',
          command: 'kubectl get pods -l app=big',
          prints: 'Pending',
          marks: ['Pending'],
          isKeyMoment: true,
          check: cpu.counted,
        },
      ],
      done: 'the workers are idle, but all their CPU is requested.',
    },
    {
      id: 'fit',
      edition: 3,
      title: 'Make five replicas fit',
      view: 'workloads',
      inside: 'scheduler',
      highlight: ['Deployment/big'],
      focus: SCHEDULING,
      starts: cpu.fitStarts,
      needs: [cpu.tooBig],
      essentialAction: 'kubectl delete',
      asserts: [
        // With five replicas, `maxSurge` and `maxUnavailable` leave room for three new pods.
        between(3, Infinity, 'pod', { app: 'big', isRejected: true }),
      ],
      tasks: [
        {
          id: 'lower',
          text: 'Lower the request to `500m`.',
          hint: 'Use `kubectl set resources` again.',
          ...typed(request('500m'), 20),
          marks: [],
          check: cpu.lowered,
        },
        {
          id: 'list',
          text: 'List the pods to see how far the rollout gets.',
          hint: 'The new pods have a different hash in the middle of their names.',
          command: 'kubectl get pods -l app=big',
          prints: 'Pending',
          marks: ['Pending'],
          isKeyMoment: true,
          answersPrediction: true,
          check: look('pods/big-*', facts.podStatus),
        },
        {
          id: 'unblock',
          text: 'It’s stuck. Get five of the new pods running on the two workers.',
          isSpoiler: true,
          hint: 'The new pods are waiting for CPU that the old pods have requested.',
          moreHints: ['Free some of it. Deleting one running pod is enough.'],
          command: 'kubectl delete pod POD',
          solution: [`kubectl delete $(${RUNNING_BIG} | head -n 1)`, 'sleep 30'],
          check: goal(cpu.checkAllRunning),
        },
      ],
      done: 'the rollout needed free CPU before it could replace a pod.',
    },
    {
      id: 'stays',
      title: 'Cordon and uncordon a node',
      view: 'workloads',
      // Highlighting `small` also lets it take the app's strip from `big`.
      highlight: ['worker-1', 'Deployment/small'],
      focus: SCHEDULING,
      starts: [
        withoutDeployment('big'),
        asSpecified(deploymentSpec('small', 'nginx', 4)),
        ...cordon.starts,
      ],
      essentialAction: 'create deployment',
      predictsReversal: true,
      asserts: [
        none('node', { isCordoned: true }),
        some('pod', { app: 'small', node: 'worker-2' }),
        none('pod', { app: 'small', node: ['worker-1', undefined] }),
      ],
      tasks: [
        {
          id: 'cordon',
          text: 'Cordon `worker-1`: `kubectl cordon worker-1`.',
          hint: '`kubectl get nodes` then shows it as `SchedulingDisabled`.',
          command: 'kubectl cordon worker-1',
          check: cordon.cordoned,
        },
        {
          id: 'create',
          text: 'Create a Deployment `small` with four nginx replicas.',
          hint: 'Use `kubectl create deployment` again.',
          ...typed('kubectl create deployment small --image=nginx --replicas=4', 10),
          check: cordon.crowded,
        },
        {
          id: 'uncordon',
          text: 'Uncordon `worker-1`, then check which nodes the pods are on.',
          hint: 'Run `kubectl uncordon worker-1`. `-o wide` adds each pod’s node to a list.',
          command: 'kubectl get pods -l app=small -o wide',
          solution: [
            'kubectl uncordon worker-1',
            'sleep 30',
            'kubectl get pods -l app=small -o wide',
          ],
          prints: 'worker-2',
          marks: ['worker-2'],
          isKeyMoment: true,
          answersPrediction: true,
          check: [goal(cordon.checkUncordoned), look('pods/small-*', facts.podNodes)],
        },
        {
          id: 'rebalance',
          text: 'Get `small` running on both workers.',
          isSpoiler: true,
          hint: 'The scheduler only places new pods.',
          moreHints: ['Delete a pod or two, or replace them all with `kubectl rollout restart`.'],
          ...typed('kubectl rollout restart deployment small', 20),
          check: goal(cordon.checkRebalanced),
        },
      ],
      done: 'a scheduled pod stays on its node, so you rebalance by replacing pods.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Schedule onto the control plane',
      isUnguided: true,
      view: 'scheduler',
      highlight: ['cp-1'],
      app: 'audit',
      starts: yourTurnStarts,
      essentialAction: 'kubectl patch',
      tasks: [
        {
          id: 'generate',
          text: `Generate a manifest: \`${WRITE_AUDIT}\`.`,
          hint: '`--dry-run=client -o yaml` prints the object instead of creating it.',
          command: WRITE_AUDIT,
          check: goal(checkManifest),
        },
        {
          id: 'place',
          text:
            'Edit it under Files, and run `kubectl apply -f audit.yaml`. The pod must run on ' +
            '`cp-1`, and never on a worker.',
          hint: 'Look up the labels and the taint of `cp-1`. You need both.',
          moreHints: [
            'A toleration allows a node, but doesn’t require it. Select the node as well.',
            'Tolerate the key `node-role.kubernetes.io/control-plane`, and select the label ' +
              '`kubernetes.io/hostname: cp-1`.',
          ],
          solution: [
            'kubectl apply -f audit.yaml',
            `kubectl patch deployment audit -p '{"spec":{"template":{"spec":{${PLACEMENT}}}}}'`,
            'kubectl rollout status deployment audit --timeout=1m',
          ],
          check: goal(checkPlacement),
        },
      ],
      done: 'a toleration lets the pod onto `cp-1`, and a placement rule keeps it off the workers.',
    },
  ],
});

export const { words } = lab;
