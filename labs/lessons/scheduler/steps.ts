import type { LessonText } from '../steps.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-scheduler.yaml';

const PLACEMENT =
  '"nodeSelector":{"kubernetes.io/hostname":"cp-1"},' +
  '"tolerations":[{"key":"node-role.kubernetes.io/control-plane","effect":"NoSchedule"}]';

export const words: LessonText = {
  id: 'scheduler',
  title: 'Debug Pending pods',
  summary:
    'Leave pods `Pending` in three ways: a stopped scheduler, a node selector and ' +
    'resource requests. Learn to tell the causes apart.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'nobody-looks',
      title: 'Create a pod without a scheduler',
      view: 'workloads',
      highlight: ['kube-scheduler'],
      text:
        'On `cp-1`, move the scheduler’s manifest to `/root/`. Then create a pod and describe ' +
        'it.',
      done: 'the pod is `Pending`, with no events.',
      hints: [
        'The manifest is `/etc/kubernetes/manifests/kube-scheduler.yaml`.',
        '`kubectl run` creates a pod, and `kubectl describe pod` shows its events.',
        'Run `ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/`, wait a few ' +
          'seconds, then run `kubectl run lonely --image=nginx` and `kubectl describe pod ' +
          'lonely`.',
      ],
      solution: [
        `ssh cp-1 mv ${MANIFEST} /root/; sleep 5`,
        'kubectl run lonely --image=nginx; sleep 5; kubectl describe pod lonely',
      ],
    },
    {
      id: 'by-hand',
      title: 'Assign a node yourself',
      view: 'workloads',
      highlight: ['Pod/placed'],
      text: 'Create a pod with `nodeName` set to `worker-1`, then list the pods.',
      done: 'the kubelet started the pod without a scheduler.',
      hints: [
        'The field is `spec.nodeName`.',
        '`--overrides` sets fields that `kubectl run` has no flag for.',
        'Run `kubectl run placed --image=nginx ' +
          '--overrides=\'{"spec":{"nodeName":"worker-1"}}\'`, then `kubectl get pods -o wide`.',
      ],
      solution: [
        `kubectl run placed --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`,
        'sleep 5; kubectl get pods -o wide',
      ],
    },
    {
      id: 'picky',
      title: 'Satisfy a node selector',
      view: 'workloads',
      highlight: ['Pod/picky'],
      text:
        'Restore the scheduler and create a pod with the node selector `disk=ssd`. Give a ' +
        'worker that label, then list the pods.',
      done: 'a node matches the selector, so the pod was scheduled.',
      hints: [
        'The scheduler’s manifest is in `/root/` on `cp-1`. The pod field is ' +
          '`spec.nodeSelector`.',
        '`kubectl label node` adds a label to a node.',
        'Run `ssh cp-1 mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/`, then ' +
          '`kubectl run picky --image=nginx ' +
          '--overrides=\'{"spec":{"nodeSelector":{"disk":"ssd"}}}\'`, then `kubectl label node ' +
          'worker-2 disk=ssd` and `kubectl get pods`.',
      ],
      solution: [
        `ssh cp-1 mv /root/kube-scheduler.yaml ${MANIFEST}; sleep 30`,
        `kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
        'sleep 5; kubectl describe pod picky',
        'kubectl label node worker-2 disk=ssd --overwrite; sleep 5; kubectl get pods -o wide',
      ],
    },
    {
      id: 'full',
      title: 'Request a whole CPU per pod',
      view: 'workloads',
      highlight: ['Deployment/big'],
      text:
        'Create the Deployment `big` with five replicas that each request one CPU. Then list ' +
        'the pods.',
      done: 'the workers are idle, but all their CPU is requested.',
      hints: [
        'Use `kubectl create deployment`, then `kubectl set resources`.',
        'The flag is `--requests=cpu=1`.',
        'Run `kubectl create deployment big --image=nginx --replicas=5`, then `kubectl set ' +
          'resources deployment big --requests=cpu=1`, wait, then `kubectl get pods`.',
      ],
      solution: [
        'kubectl create deployment big --image=nginx --replicas=5',
        'kubectl set resources deployment big --requests=cpu=1; sleep 20',
        'kubectl get pods -l app=big -o wide',
      ],
    },
    {
      id: 'stays',
      title: 'Cordon and uncordon a node',
      view: 'workloads',
      highlight: ['worker-1'],
      text:
        'Cordon `worker-1` and create the Deployment `small` with four replicas. Uncordon the ' +
        'node, then check where the pods are.',
      done: 'a scheduled pod stays on its node.',
      hints: [
        '`kubectl cordon` marks a node unschedulable, and `kubectl uncordon` reverses that.',
        '`kubectl get pods -o wide` shows each pod’s node.',
        'Run `kubectl cordon worker-1`, then `kubectl create deployment small --image=nginx ' +
          '--replicas=4`. Once the pods are running, run `kubectl uncordon worker-1` and ' +
          '`kubectl get pods -o wide`.',
      ],
      solution: [
        'kubectl cordon worker-1',
        'kubectl create deployment small --image=nginx --replicas=4; sleep 10',
        'kubectl uncordon worker-1; sleep 30; kubectl get pods -l app=small -o wide',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Schedule onto the control plane',
      isUnguided: true,
      view: 'workloads',
      highlight: ['cp-1'],
      text:
        'Have the scheduler place a Deployment `audit` on `cp-1`, and never on a worker. ' +
        'Keep the taint.',
      done:
        'a toleration lets the pod onto `cp-1`, and a placement rule keeps it off the ' +
        'workers.',
      hints: [
        '`kubectl describe node cp-1` shows its labels and its taint. You need both.',
        'A toleration allows a node but doesn’t require it. Add a `nodeSelector` to the pod ' +
          'template too.',
        'Tolerate `node-role.kubernetes.io/control-plane` with the effect `NoSchedule`, and ' +
          'select `kubernetes.io/hostname: cp-1`.',
      ],
      solution: [
        'kubectl create deployment audit --image=nginx',
        `kubectl patch deployment audit -p '{"spec":{"template":{"spec":{${PLACEMENT}}}}}'`,
        'kubectl rollout status deployment audit --timeout=1m; kubectl get pods -l app=audit ' +
          '-o wide',
      ],
    },
  ],
};
