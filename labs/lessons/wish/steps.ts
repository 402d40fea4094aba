import type { LessonText } from '../steps.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const RUNNING = '--field-selector=status.phase=Running';

export const words: LessonText = {
  id: 'wish',
  title: 'Stop the control plane',
  summary:
    'Create a Deployment, then stop the scheduler, the controller manager and the API server ' +
    'one at a time to see what each of them does.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'wish',
      title: 'Create a Deployment',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      text: 'Create the Deployment `shop` with three replicas of `nginx`, then list its pods.',
      done: 'one command, and three pods are running.',
      hints: [
        'Use `kubectl create deployment`.',
        'It needs a name, `--image` and `--replicas`.',
        'Run `kubectl create deployment shop --image=nginx --replicas=3`, then ' +
          '`kubectl get pods`.',
      ],
      solution: [
        'kubectl create deployment shop --image=nginx --replicas=3',
        'sleep 5; kubectl get pods -l app=shop -o wide',
      ],
    },
    {
      id: 'no-node',
      title: 'Stop the scheduler and scale up',
      view: 'workloads',
      highlight: ['kube-scheduler'],
      text:
        'On `cp-1`, move the scheduler’s manifest out of `/etc/kubernetes/manifests`. Then scale ' +
        '`shop` to four replicas and list the pods.',
      done: 'the new pod exists, but it stays `Pending` without a node.',
      hints: [
        'Move `/etc/kubernetes/manifests/kube-scheduler.yaml` to `/root/`.',
        '`kubectl scale` changes the replica count.',
        'Run `ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/`, then ' +
          '`kubectl scale deployment shop --replicas=4` and `kubectl get pods`.',
      ],
      solution: [
        'ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/; sleep 5',
        'kubectl scale deployment shop --replicas=4; sleep 5; kubectl get pods -l app=shop',
      ],
    },
    {
      id: 'unnoticed',
      title: 'Stop the controller manager and delete a pod',
      view: 'workloads',
      highlight: ['kube-controller-manager'],
      text: 'Move its manifest out too. Delete a running pod, then list the pods.',
      done: 'a pod is missing, and nothing replaces it.',
      hints: [
        'The manifest is `kube-controller-manager.yaml`.',
        'Pick a name from `kubectl get pods` and pass it to `kubectl delete pod`.',
        'Run `ssh cp-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/`, then ' +
          '`kubectl delete pod` with a name, then `kubectl get pods`.',
      ],
      solution: [
        'ssh cp-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root/; sleep 5',
        `pod=$(kubectl get pods -l app=shop -o name ${RUNNING} | head -n 1)`,
        'kubectl delete $pod; sleep 5; kubectl get pods -l app=shop',
      ],
    },
    {
      id: 'visitor',
      title: 'Stop the API server and curl a pod',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      text: 'Note a pod’s IP address. Stop the API server, then `curl` that address.',
      done: '`kubectl` fails, but the pod still serves requests.',
      hints: [
        '`kubectl get pods -o wide` shows pod IPs. Get one before you stop the API server.',
        'The manifest is `kube-apiserver.yaml`.',
        'Run `kubectl get pods -o wide`, then ' +
          `\`ssh cp-1 mv ${MANIFESTS}/kube-apiserver.yaml /root/\`, wait a few seconds, ` +
          'then `curl` the IP of a running pod.',
      ],
      solution: [
        "ips=$(kubectl get pods -l app=shop -o jsonpath='{.items[*].status.podIP}')",
        `ssh cp-1 mv ${MANIFESTS}/kube-apiserver.yaml /root/; sleep 10; kubectl get pods`,
        'curl http://${ips%% *}/',
      ],
    },
    {
      id: 'back',
      title: 'Restart all three components',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      text: 'Move the manifests back on `cp-1`, wait a minute and list the pods.',
      done: 'the cluster reconciled by itself, and every replica is running.',
      hints: [
        'All three manifests are in `/root/` on `cp-1`.',
        '`mv /root/kube-*.yaml /etc/kubernetes/manifests/` moves them all at once.',
        "Run `ssh cp-1 'mv /root/kube-*.yaml /etc/kubernetes/manifests/'`, wait a minute, then " +
          '`kubectl get pods`.',
      ],
      solution: [
        "ssh cp-1 'mv /root/kube-*.yaml /etc/kubernetes/manifests/'; sleep 60",
        'kubectl get pods -l app=shop',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Freeze a scale-up',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Deployment/news'],
      text:
        'Create an nginx Deployment `news` and hold it at three replicas: one running, one ' +
        'without a node and one not created.',
      done: 'each replica got only as far as the running components could take it.',
      hints: [
        'Which component creates a pod, and which one gives it a node? Each has to stop at ' +
          'the right time.',
        'Start with one replica. Add the others one at a time, and stop a component before ' +
          'each.',
        'Create `news`, stop the scheduler and scale to 2. Then stop the controller manager ' +
          'and scale to 3.',
      ],
      solution: [
        'kubectl create deployment news --image=nginx; kubectl rollout status deployment news',
        `ssh cp-1 mv ${MANIFESTS}/kube-scheduler.yaml /root/; sleep 10`,
        'kubectl scale deployment news --replicas=2; sleep 2',
        `ssh cp-1 mv ${MANIFESTS}/kube-controller-manager.yaml /root/; sleep 10`,
        'kubectl scale deployment news --replicas=3; kubectl get pods -l app=news -o wide',
      ],
    },
  ],
};
