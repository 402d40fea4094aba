import type { LessonText } from '../steps.ts';

const STATUS = 'kubectl rollout status deployment shop';
const BUDGET = 'kubectl create pdb shop --selector=app=shop --min-available=3';
const DRAIN = 'kubectl drain worker-1 --ignore-daemonsets --force';
const PATCH = `kubectl patch configmap dns-record -n staging -p '{"metadata":{"finalizers":null}}'`;

export const words: LessonText = {
  id: 'rollouts',
  title: 'Replace and delete pods safely',
  summary:
    'Update a Deployment, roll back a bad release, drain a node, and find out why a namespace ' +
    'won’t go away.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  teachesPullFailure: true,
  steps: [
    {
      id: 'update',
      title: 'Run a rolling update',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      text: 'Create `shop` with four replicas of `nginx:1.27`, then update it to `nginx:1.28`.',
      done: 'a new ReplicaSet has taken over from the old one.',
      hints: [
        'Create a Deployment, then change the image in its pod template.',
        '`kubectl set image` takes `CONTAINER=IMAGE`. The container is named `nginx`.',
        'Run `kubectl create deployment shop --image=nginx:1.27 --replicas=4`, then ' +
          '`kubectl set image deployment/shop nginx=nginx:1.28`.',
      ],
      solution: [
        'kubectl create deployment shop --image=nginx:1.27 --replicas=4',
        STATUS,
        'kubectl set image deployment/shop nginx=nginx:1.28',
        STATUS,
      ],
    },
    {
      id: 'stuck',
      title: 'Deploy a bad image',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      text: 'Update `shop` to `nginx:1.82`, a tag that doesn’t exist, and check on the rollout.',
      done: 'the new pods can’t start, so the rollout is stuck.',
      hints: [
        'Use `kubectl set image` again.',
        '`kubectl rollout status` follows a rollout. Give it a `--timeout`.',
        'Run `kubectl set image deployment/shop nginx=nginx:1.82`, then ' +
          `\`${STATUS} --timeout=30s\`.`,
      ],
      solution: [
        'kubectl set image deployment/shop nginx=nginx:1.82',
        `${STATUS} --timeout=30s`,
        'kubectl get pods -l app=shop',
      ],
    },
    {
      id: 'undo',
      title: 'Roll back',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      text: 'Return `shop` to its last working revision.',
      done: 'every replica runs a working image again.',
      hints: [
        '`kubectl rollout history deployment shop` lists the revisions.',
        '`kubectl rollout undo` goes back one revision, or to the one in `--to-revision`.',
        `Run \`kubectl rollout undo deployment shop\`, then \`${STATUS}\`.`,
      ],
      solution: ['kubectl rollout undo deployment shop', STATUS],
    },
    {
      id: 'drain',
      title: 'Drain a node',
      view: 'workloads',
      highlight: ['worker-1'],
      text: 'Protect `shop` with a PodDisruptionBudget, then drain `worker-1`.',
      done: 'the node was drained within the budget.',
      hints: [
        'Use `kubectl create pdb` and `kubectl drain`.',
        'If the drain is blocked, check `ALLOWED DISRUPTIONS` in `kubectl get pdb`.',
        `Delete any stricter budget, then run \`${BUDGET}\` and \`${DRAIN}\`.`,
      ],
      solution: [BUDGET, `${DRAIN} --timeout=2m`, 'kubectl get pods -l app=shop -o wide'],
    },
    {
      id: 'orphan',
      title: 'Orphan a ReplicaSet',
      view: 'workloads',
      highlight: ['kube-controller-manager'],
      text: 'Delete the Deployment `shop` but keep its pods running. Then list what’s left.',
      done: 'the ReplicaSet and its pods outlived their Deployment.',
      hints: [
        'By default, deleting an owner also deletes its dependents.',
        'The `--cascade` flag of `kubectl delete` changes that.',
        'Run `kubectl delete deployment shop --cascade=orphan`, then `kubectl get rs,pods`.',
      ],
      solution: [
        'kubectl delete deployment shop --cascade=orphan',
        'kubectl get rs,pods -l app=shop',
      ],
    },
    {
      id: 'finalizer',
      title: 'Unblock a deletion',
      isUnguided: true,
      view: 'architecture',
      highlight: ['kube-controller-manager'],
      text: 'Delete the namespace `staging`. Find out what’s holding it up, and fix it.',
      done: 'with the finalizer removed, the namespace is gone.',
      hints: [
        'Read the conditions in `kubectl describe namespace staging`.',
        'List the ConfigMaps in `staging`. Remove the finalizer with `kubectl edit` or `patch`.',
        `Run \`kubectl delete namespace staging --wait=false\`, then \`${PATCH}\`.`,
      ],
      solution: [
        'kubectl delete namespace staging --timeout=15s',
        'kubectl describe namespace staging',
        PATCH,
        'kubectl wait --for=delete namespace/staging --timeout=2m',
      ],
    },
  ],
};
