import type { LessonText } from '../steps.ts';

export const words: LessonText = {
  id: 'proxy',
  title: 'Follow a Service to its pods',
  summary:
    'Create a Service, find its iptables rules, then freeze kube-proxy on one node and ' +
    'replace the pods.',
  minutes: 20,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'service',
      title: 'Create a Service',
      view: 'network',
      highlight: ['Service/shop'],
      text:
        'Create the Deployment `shop` with three replicas of `nginx`, and a Service for it. ' +
        'Curl its cluster IP from `worker-1`.',
      done: 'the Service has a cluster IP, and a pod responded.',
      hints: [
        '`kubectl expose` creates a Service for a Deployment.',
        '`kubectl get service shop` shows its `CLUSTER-IP`.',
        'Run `kubectl create deployment shop --image=nginx --replicas=3`, then `kubectl ' +
          'expose deployment shop --port=80`, then `ssh worker-1 curl` with the cluster IP.',
      ],
      solution: [
        'kubectl create deployment shop --image=nginx --replicas=3; sleep 5',
        'kubectl expose deployment shop --port=80; sleep 2',
        "ip=$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')",
        'ssh worker-1 curl http://$ip/',
      ],
    },
    {
      id: 'rules',
      title: 'Find the iptables rules',
      view: 'network',
      highlight: ['worker-1'],
      text:
        'No network interface has the cluster IP. Look for it in the iptables rules on ' +
        '`worker-1`.',
      done: 'the cluster IP exists as rules, with one chain per endpoint.',
      hints: [
        '`iptables-save` prints all of a node’s rules.',
        'Filter them with `grep shop`.',
        'Run `ssh worker-1 iptables-save -t nat | grep shop`.',
      ],
      solution: ['ssh worker-1 iptables-save -t nat | grep shop'],
    },
    {
      id: 'frozen',
      title: 'Freeze kube-proxy on worker-1',
      view: 'network',
      highlight: ['worker-1/kube-proxy'],
      text: 'Freeze it with `pkill -STOP`, then curl the Service from `worker-1` again.',
      done: 'kube-proxy is frozen, and the Service still responds.',
      hints: [
        '`pkill` sends a signal to processes by name.',
        'The process is called `kube-proxy`.',
        'Run `ssh worker-1 pkill -STOP kube-proxy`, then repeat the `curl`.',
      ],
      solution: [
        'ssh worker-1 pkill -STOP kube-proxy',
        "ip=$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')",
        'ssh worker-1 curl http://$ip/',
      ],
    },
    {
      id: 'stale',
      title: 'Replace the pods',
      view: 'network',
      highlight: ['Service/shop'],
      text: 'Delete the `shop` pods so that they’re replaced. Curl the Service from both workers.',
      done: 'one worker reaches the new pods, and the other still has rules for the old ones.',
      hints: [
        '`kubectl delete pods -l app=shop` deletes them all.',
        'Use `curl -m 2` to time out after two seconds.',
        'Run `kubectl delete pods -l app=shop`, wait a few seconds, then `curl` from ' +
          '`worker-2` and from `worker-1`.',
      ],
      solution: [
        'kubectl delete pods -l app=shop; sleep 10',
        "ip=$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')",
        'ssh worker-2 curl -m 2 http://$ip/',
        'ssh worker-1 curl -m 2 http://$ip/',
      ],
    },
    {
      id: 'awake',
      title: 'Resume kube-proxy',
      view: 'network',
      highlight: ['worker-1/kube-proxy'],
      text: 'Resume it with `pkill -CONT`, then curl the Service from `worker-1`.',
      done: 'kube-proxy synced its rules with the current endpoints.',
      hints: [
        'The signal is `CONT`.',
        'Give it a few seconds to sync.',
        'Run `ssh worker-1 pkill -CONT kube-proxy`, wait a few seconds, then repeat the ' +
          '`curl`.',
      ],
      solution: [
        'ssh worker-1 pkill -CONT kube-proxy; sleep 5',
        "ip=$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')",
        'ssh worker-1 curl -m 2 http://$ip/',
      ],
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Send a quarter of the traffic to a canary',
      isUnguided: true,
      view: 'network',
      highlight: ['Service/shop'],
      text:
        'Make the Service `shop` send one connection in four to `nginx:1.28`, and the rest to ' +
        'the current image.',
      done:
        'a Service picks evenly among the ready pods that match its selector, whoever created ' +
        'them.',
      hints: [
        'How does a Service decide which pods are its endpoints, and how does it choose among ' +
          'them?',
        'The Service doesn’t know about the Deployment. Any ready pod with the right label ' +
          'becomes a fourth endpoint.',
        'Run `kubectl run canary --image=nginx:1.28 --labels=app=shop`, then `kubectl get ' +
          'endpointslices`.',
      ],
      solution: [
        'kubectl run canary --image=nginx:1.28 --labels=app=shop',
        'sleep 10; kubectl describe service shop | grep Endpoints',
      ],
    },
  ],
};
