import type { Problem } from './problem.ts';

export const schedulingProblems: readonly Problem[] = [
  {
    id: 'insufficient-cpu',
    title: 'Insufficient cpu or memory',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx --replicas=0',
      'kubectl set resources deployment shop --requests=cpu=16',
      'kubectl scale deployment shop --replicas=1',
      'sleep 5',
    ],
    command: 'kubectl events --types=Warning',
    message: '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu. …',
  },
  {
    id: 'untolerated-taint',
    title: 'node(s) had untolerated taint',
    topology: 'stacked-1-2',
    setup: [
      'kubectl taint nodes worker-1 worker-2 dedicated=gpu:NoSchedule',
      'kubectl run shop --image=nginx',
      'sleep 5',
    ],
    command: 'kubectl events --types=Warning',
    message: '0/3 nodes are available: 3 node(s) had untolerated taint(s). …',
  },
  {
    id: 'node-selector-mismatch',
    title: "node(s) didn't match Pod's node affinity/selector",
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx --replicas=0',
      "kubectl patch deployment shop -p 'spec: {template: {spec: {nodeSelector: {disk: ssd}}}}'",
      'kubectl scale deployment shop --replicas=1',
      'sleep 5',
    ],
    command: 'kubectl events --types=Warning',
    message:
      "0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't " +
      "match Pod's node affinity/selector. …",
  },
  {
    id: 'nodes-unschedulable',
    title: 'node(s) were unschedulable',
    topology: 'stacked-1-2',
    setup: ['kubectl cordon worker-1 worker-2', 'kubectl run shop --image=nginx', 'sleep 5'],
    command: 'kubectl events --types=Warning',
    message:
      '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) were ' +
      'unschedulable. …',
  },
  {
    id: 'pending-no-events',
    title: 'Pod Pending with no events',
    topology: 'stacked-1-2',
    setup: [
      'ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /opt/',
      'sleep 25',
      'kubectl run shop --image=nginx',
      'sleep 5',
    ],
    command: "kubectl describe pod shop | grep -E '^(Status|Node|Events):'",
    message: 'Node:     <none>\nStatus:   Pending\nEvents:   <none>',
  },
  {
    id: 'disruption-budget',
    title: "Cannot evict pod as it would violate the pod's disruption budget",
    topology: 'stacked-1-2',
    setup: [
      'kubectl delete pod web-1 web-2',
      'kubectl create deployment shop --image=nginx --replicas=2',
      'kubectl rollout status deployment/shop',
      'kubectl create pdb shop --selector=app=shop --min-available=2',
    ],
    command: 'kubectl drain worker-1 --ignore-daemonsets --timeout=4s',
    message:
      'error when evicting pods/"shop-…" -n "default" (will retry after 5s): Cannot ' +
      "evict pod as it would violate the pod's disruption budget.",
  },
  {
    id: 'drain-daemonsets',
    title: 'cannot delete DaemonSet-managed Pods',
    topology: 'stacked-1-2',
    setup: ['kubectl delete pod web-1 web-2'],
    command: 'kubectl drain worker-1',
    message:
      'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): ' +
      'kube-system/kube-proxy-…',
  },
];
