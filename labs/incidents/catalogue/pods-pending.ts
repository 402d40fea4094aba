import type { Change, Evidence, Incident } from '../incident.ts';
import { holds, patchPodSpec } from '../lines/objects.ts';
import { restartStaticPod } from '../lines/restarts.ts';
import { editManifest } from '../lines/static-pods.ts';

const scaleUp: Change = {
  run: 'kubectl scale deployment shop --replicas=4',
  note: '`shop` is scaled from two replicas to four for the sale.',
};

const pendingPods: Evidence = {
  run: 'kubectl get pods -o wide',
  shows: 'Pending',
  note: 'The pending pods have no node, so they haven’t been scheduled.',
};

const DESCRIBE_PENDING =
  'kubectl describe $(kubectl get pods --field-selector status.phase=Pending -o name | head -1)';
const NO_EVENTS = 'Events:                      <none>';

export const incident: Incident = {
  title: 'New pods stay Pending',
  ticket:
    'We scaled `shop` to four replicas for tonight’s sale, but it hasn’t got there. Some of the ' +
    'pods are stuck in `Pending`, and the original two are still serving.\n\n' +
    'We need all four running before the sale. Today’s maintenance is over, so both workers ' +
    'should be in service.',
  symptom: ['deployment/shop'],
  difficulty: 'easy',
  components: ['kube-scheduler', 'workloads'],
  assumes: ['wish', 'scheduler'],
  expectations: [
    {
      run: holds('deployment shop', '.status.availableReplicas >= 4'),
      otherwise: 'Deployment `shop` has fewer than four available replicas.',
    },
  ],
  shortcuts: [
    {
      when: holds(
        'nodes worker-1 worker-2',
        'any(.items[].spec; .unschedulable or any(.taints[]?; .effect != "PreferNoSchedule"))',
      ),
      reason:
        'The replicas are running, but a worker is still cordoned or tainted. That halves ' +
        'the cluster’s capacity, and leaves them nowhere to go if the other worker fails. Put ' +
        'both back in service.',
    },
  ],
  chapter: { title: 'kube-scheduler: filter, score, bind', url: '/scheduler/' },
  source: {
    title: 'Kubernetes documentation: Debug Pods',
    url: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-pods/',
  },
  causes: [
    {
      id: 'maintenance-leftovers',
      title: 'Maintenance left one worker cordoned and the other tainted',
      inject: [
        {
          run: 'kubectl cordon worker-1',
          note: '`worker-1` is cordoned for a disk check, and never uncordoned.',
        },
        {
          run: 'kubectl taint node worker-2 maintenance=firmware:NoSchedule',
          note: 'A firmware update taints `worker-2`, and doesn’t remove the taint afterwards.',
        },
        scaleUp,
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'Read the events of a pending pod with `kubectl describe pod`.',
        'The `FailedScheduling` event gives a reason for each of the three nodes.',
        '`worker-1` is cordoned, and `worker-2` has a `maintenance` taint.',
      ],
      evidence: [
        pendingPods,
        {
          run: DESCRIBE_PENDING,
          shows: '0/3 nodes are available',
          note: 'The scheduler ruled out every node: one is unschedulable, and two have taints.',
        },
        {
          run: 'kubectl describe nodes | grep -E "^(Name|Taints|Unschedulable):"',
          shows: 'maintenance=firmware:NoSchedule',
          note: 'The taint on `cp-1` belongs there. The other taint and the cordon are leftovers.',
        },
      ],
      explanation:
        'A cordon and a `NoSchedule` taint both keep new pods off a node and leave its running ' +
        'pods alone, so nothing looked wrong until someone needed a new pod. `kubectl get nodes` ' +
        'shows a cordon as `SchedulingDisabled`, but doesn’t show taints, which makes them easy ' +
        'to forget.',
      highlight: ['worker-1', 'worker-2'],
      fix: ['kubectl uncordon worker-1', 'kubectl taint node worker-2 maintenance-'],
      prevention:
        'End every maintenance procedure by checking that the node accepts pods. Alert on a node ' +
        'that stays cordoned or tainted for longer than a maintenance window.',
      chapter: {
        title: 'Node selectors, taints and FailedScheduling',
        url: '/scheduler/#node-selectors-taints-and-failedscheduling',
      },
      wrongFixes: [
        {
          run: ['kubectl taint node worker-2 maintenance-'],
          verdict: 'refused',
          says: 'cordoned or tainted',
        },
        { run: ['kubectl uncordon worker-1'], verdict: 'failed', says: 'wouldn’t get a new' },
      ],
    },
    {
      id: 'scheduler-typo',
      title: 'A typo in the scheduler’s static pod manifest kept it from starting',
      inject: [
        {
          run: editManifest('cp-1', 'kube-scheduler', 's/- kube-scheduler$/- kube-schedulerr/'),
          note: 'A stray keystroke in the scheduler’s manifest on `cp-1` changes its command.',
        },
        'sleep 30',
        scaleUp,
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'A pending pod has no events at all. Which component should have written one?',
        'Look at the scheduler’s pod in `kube-system`, and at why its container doesn’t start.',
        'The command in `/etc/kubernetes/manifests/kube-scheduler.yaml` on `cp-1` is misspelled.',
      ],
      evidence: [
        pendingPods,
        {
          run: DESCRIBE_PENDING,
          shows: NO_EVENTS,
          note: 'There’s no `FailedScheduling` event, so no scheduler has looked at the pod.',
        },
        {
          run: 'kubectl get pods -n kube-system -l component=kube-scheduler',
          shows: '0/1',
          note: 'The scheduler isn’t running.',
        },
        {
          run: 'kubectl describe pod -n kube-system kube-scheduler-cp-1',
          shows: '"kube-schedulerr": executable file not found',
          note: 'Its command is misspelled. It’s a static pod, so the fix is in a file on `cp-1`.',
        },
      ],
      explanation:
        'The kubelet replaces a static pod as soon as its manifest changes. It stopped the ' +
        'working scheduler, and the runtime couldn’t find the new one’s executable. Running pods ' +
        'don’t need a scheduler, so the shop kept serving, but new pods got neither a node nor ' +
        'an event.',
      highlight: ['cp-1/kube-scheduler'],
      fix: [editManifest('cp-1', 'kube-scheduler', 's/kube-schedulerr/kube-scheduler/')],
      restart: restartStaticPod('cp-1', 'kube-scheduler'),
      prevention:
        'Generate control plane manifests with kubeadm or configuration management, and check ' +
        'that the pod is ready after any change. Alert when the scheduler’s Lease isn’t renewed.',
      wrongFixes: [
        { run: ['kubectl delete pod -n kube-system kube-scheduler-cp-1'], verdict: 'failed' },
      ],
    },
    {
      id: 'scheduler-name',
      title: 'The pods asked for a scheduler that this cluster doesn’t run',
      inject: [
        {
          run: patchPodSpec('shop', '{schedulerName: bin-packing}'),
          note: '`shop` gets `schedulerName: bin-packing`, a setting meant for another cluster.',
        },
        'sleep 10',
        scaleUp,
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'A pending pod has no events at all. Is the scheduler running?',
        'The scheduler is healthy, and ignores these pods. Compare their YAML with a running ' +
          'pod’s.',
        'The pod template sets `schedulerName: bin-packing`, and no such scheduler exists.',
      ],
      evidence: [
        pendingPods,
        {
          run: DESCRIBE_PENDING,
          shows: NO_EVENTS,
          note: 'There’s no `FailedScheduling` event, so no scheduler has looked at the pod.',
        },
        {
          run: 'kubectl get pods -n kube-system -l component=kube-scheduler',
          shows: '1/1',
          note: 'The scheduler is running, so it must be skipping these pods.',
        },
        {
          run: 'kubectl get deployment shop -o yaml',
          shows: 'schedulerName: bin-packing',
          note: 'The pods are waiting for a different scheduler.',
        },
      ],
      explanation:
        'A scheduler handles only the pods whose `schedulerName` matches one of its profiles, ' +
        'normally `default-scheduler`. The API server doesn’t check the name, so these pods ' +
        'waited for a scheduler that doesn’t exist, and nothing reported an error.\n\n' +
        'The rollout was already stuck when `shop` was scaled. The Deployment controller shared ' +
        'the extra replicas between the old and new ReplicaSets, which is why one of them ' +
        'started.',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      fix: [
        patchPodSpec('shop', '{schedulerName: default-scheduler}'),
        'kubectl rollout status deployment/shop',
      ],
      prevention:
        'Alert on pods that stay `Pending`, not only on scheduling failures. An admission policy ' +
        'can reject scheduler names that the cluster doesn’t run.',
      source: {
        title: 'Kubernetes documentation: Configure Multiple Schedulers',
        url: 'https://kubernetes.io/docs/tasks/extend-kubernetes/configure-multiple-schedulers/',
      },
      wrongFixes: [
        {
          run: [patchPodSpec('shop', '{nodeName: worker-1}')],
          verdict: 'refused',
          says: 'bypasses the scheduler',
        },
      ],
      otherFixes: [['kubectl rollout undo deployment/shop']],
    },
  ],
};
