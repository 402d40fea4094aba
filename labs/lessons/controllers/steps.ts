import type { LessonText } from '../steps.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-controller-manager.yaml';

export const words: LessonText = {
  id: 'controllers',
  title: 'Test the reconciliation loops',
  summary:
    'Delete pods, scale a ReplicaSet directly, and power off a node while the controller ' +
    'manager is stopped.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'replaced',
      title: 'Delete a Deployment’s pods',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      text: 'Create the Deployment `shop` with three replicas. Delete its pods, then list them.',
      done: 'every deleted pod was replaced.',
      hints: [
        'Use `kubectl create deployment`.',
        '`-l app=shop` selects all of its pods.',
        'Run `kubectl create deployment shop --image=nginx --replicas=3`, then `kubectl ' +
          'delete pods -l app=shop` and `kubectl get pods`.',
      ],
      solution: [
        'kubectl create deployment shop --image=nginx --replicas=3; sleep 5',
        'kubectl delete pods -l app=shop; kubectl get pods -l app=shop',
      ],
    },
    {
      id: 'contradict',
      title: 'Scale the ReplicaSet directly',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      text:
        'Scale the ReplicaSet of `shop` to five without changing the Deployment. Then list ' +
        'the ReplicaSets.',
      done: 'the Deployment controller reverted your change.',
      hints: [
        '`rs` is short for ReplicaSet. This one has the label `app=shop`.',
        '`kubectl scale` changes the replica count.',
        'Run `kubectl scale rs -l app=shop --replicas=5`, then `kubectl get rs`.',
      ],
      solution: ['kubectl scale rs -l app=shop --replicas=5; sleep 2; kubectl get rs'],
    },
    {
      id: 'unnoticed',
      title: 'Lose a worker without the controller manager',
      view: 'workloads',
      highlight: ['kube-controller-manager', 'worker-1'],
      text:
        'On `cp-1`, move the controller manager’s manifest to `/root/`. Power off `worker-1`, ' +
        'wait five minutes and list the nodes.',
      done: 'the node is off, but the API still says `Ready`.',
      hints: [
        'The manifest is `/etc/kubernetes/manifests/kube-controller-manager.yaml`.',
        'Use `ssh worker-1 poweroff`. The lab fast-forwards `sleep`.',
        'Run `ssh cp-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/`, ' +
          'then `ssh worker-1 poweroff`, then `sleep 300; kubectl get nodes`.',
      ],
      solution: [
        `ssh cp-1 mv ${MANIFEST} /root/; sleep 5`,
        'ssh worker-1 poweroff; sleep 300; kubectl get nodes',
      ],
    },
    {
      id: 'noticed',
      title: 'Restart the controller manager',
      view: 'workloads',
      highlight: ['kube-controller-manager', 'worker-1'],
      text: 'Move the manifest back. Wait for the eviction, then list the nodes and pods.',
      done: 'the failed node’s pods were evicted and replaced.',
      hints: [
        'It takes about a minute for the node to become `NotReady`.',
        'Its pods are evicted and replaced five minutes after that.',
        'Run `ssh cp-1 mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/`, ' +
          'wait seven minutes, then run `kubectl get nodes` and `kubectl get pods -o wide`.',
      ],
      solution: [
        `ssh cp-1 mv /root/kube-controller-manager.yaml ${MANIFEST}; sleep 90; kubectl get nodes`,
        'sleep 360; kubectl get pods -l app=shop -o wide',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Quarantine a pod',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Deployment/shop'],
      text:
        'Take one running pod out of `shop` without stopping it. `shop` must return to three ' +
        'replicas.',
      done: 'the ReplicaSet released the pod and created a replacement.',
      hints: [
        'How does a ReplicaSet decide which pods to count? Look at `kubectl get rs -o wide`.',
        'A pod that stops matching the selector is no longer a replica, and `kubectl label` ' +
          'works on pods.',
        'Choose a `Running` pod and run `kubectl label pod NAME app=quarantine --overwrite`.',
      ],
      solution: [
        "pod=$(kubectl get pods -l app=shop | grep Running | head -1 | cut -d ' ' -f 1)",
        'kubectl label pod $pod app=quarantine --overwrite',
        'sleep 5; kubectl get pods --show-labels',
      ],
    },
  ],
};
