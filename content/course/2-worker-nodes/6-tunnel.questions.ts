import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'tunnel-blocked-port',
    step: '/tunnel/#block-the-kubelets-port',
    topic: 'What needs the kubelet’s port',
    ask:
      'A firewall blocks incoming connections to port 10250 on a worker. A rollout now needs to ' +
      'start a new pod on that node, and stop an old one there. Which of the two can happen?',
    options: [
      {
        text: 'Both the start and the stop',
        right: true,
        why:
          'The kubelet learns of both through its watch, over a connection that it opens to the ' +
          'API server.',
      },
      {
        text: 'The start, but not the stop',
        why:
          'The API server doesn’t call the kubelet to stop a pod. The kubelet watches for ' +
          'deletions.',
      },
      {
        text: 'The stop, but not the start',
        why:
          'Nothing pushes pods to that port. The kubelet watches for them, and the node stays ' +
          '`Ready`.',
      },
      {
        text: 'Neither the start nor the stop',
        why:
          'The API server uses that port for `logs`, `exec` and `port-forward`, not to manage ' +
          'pods.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/',
  },
  {
    id: 'tunnel-forward-works',
    step: '/tunnel/#forwarding-to-a-service',
    topic: 'What a working port-forward proves',
    ask:
      'Other pods report errors when they call the Service `api`, which has three ' +
      'replicas. You run `kubectl port-forward service/api 8080:80`, and twenty requests ' +
      'through it all succeed. What do you now know is working?',
    options: [
      {
        text: 'One pod, and the cluster IP too',
        why: '`kubectl` only reads the Service to pick a pod. It never connects to the cluster IP.',
      },
      {
        text: 'All three pods, but not the cluster IP',
        why: 'Every forwarded connection goes to the pod that `kubectl` picked at the start.',
      },
      {
        text: 'All three pods, and the cluster IP too',
        why: '`port-forward` doesn’t use the cluster IP, so nothing spreads the requests.',
      },
      {
        text: 'One pod, but not the cluster IP',
        right: true,
        why:
          '`port-forward` picks one pod and reaches it through the kubelet, bypassing the ' +
          'Service’s rules.',
      },
    ],
    source:
      'https://kubernetes.io/docs/tasks/access-application-cluster/' +
      'port-forward-access-application-cluster/',
  },
  {
    id: 'tunnel-noisy-container',
    step: '/tunnel/#where-container-logs-are',
    topic: 'Where container logs are stored',
    ask:
      'A pod starts printing thousands of debug lines a second to standard output. The ' +
      'cluster has no logging add-on, and nobody is running `kubectl logs`. Where are ' +
      'those lines stored?',
    options: [
      {
        text: 'In files inside the container',
        why: 'The runtime captures the output and stores it outside the container’s filesystem.',
      },
      {
        text: 'In files on the pod’s node',
        right: true,
        why:
          'The runtime writes a container’s output under `/var/log/pods`, whether or not anyone ' +
          'reads it.',
      },
      {
        text: 'In the pod’s key in etcd',
        why: 'etcd stores the pod’s spec and status, but never its logs.',
      },
      {
        text: 'In a buffer in the kubelet',
        why: 'The kubelet doesn’t hold logs in memory. It reads them from disk when asked.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/cluster-administration/logging/',
  },
];
