import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'proxy-scale-up-with-stale-rules',
    step: '/proxy/#replace-the-pods',
    topic: 'Which node’s rules decide where a connection goes',
    ask:
      'In this cluster, you add a `shop` replica, and it becomes ready on `worker-1`. Clients on ' +
      'both workers keep opening connections to the `shop` Service’s cluster IP. Whose ' +
      'connections can reach the new pod?',
    figure: {
      lesson: 'proxy',
      after: 'frozen',
      view: 'architecture',
      shows: ['kube-proxy on worker-1: frozen', 'kube-proxy on worker-2'],
    },
    options: [
      {
        text: 'Only those from `worker-1`',
        why:
          'Being on the same node doesn’t help. kube-proxy is frozen on `worker-1`, so it ' +
          'can’t add the pod to the rules there.',
      },
      {
        text: 'Only those from `worker-2`',
        right: true,
        why:
          'The client’s node picks the endpoint. kube-proxy is frozen on `worker-1`, so that ' +
          'node’s rules lack the new pod.',
      },
      {
        text: 'Those from both workers',
        why:
          'The EndpointSlice lists the pod, but the frozen kube-proxy on `worker-1` doesn’t ' +
          'update that node’s rules.',
      },
      {
        text: 'Those from neither worker',
        why:
          '`worker-2` rewrites the destination to the pod’s IP itself, so it doesn’t need the ' +
          'rules on `worker-1`.',
      },
    ],
    source: 'https://kubernetes.io/docs/reference/networking/virtual-ips/',
  },
  {
    id: 'proxy-one-connection',
    step: '/proxy/#how-a-cluster-ip-works',
    topic: 'What a Service balances',
    ask:
      'A load test opens one connection to a Service’s cluster IP, and sends 900 HTTP requests ' +
      'over it. The Service has three ready pods, and kube-proxy uses iptables. Where do the ' +
      'requests go?',
    options: [
      {
        text: 'All to one pod, the least busy',
        why: 'The rules know nothing about load. They pick at random.',
      },
      {
        text: 'To all three pods, in strict rotation',
        why: 'The rules don’t see HTTP requests. They only choose when a connection opens.',
      },
      {
        text: 'To all three pods, in random order',
        why: 'That would take a new connection for each request.',
      },
      {
        text: 'All to one pod, chosen at random',
        right: true,
        why:
          'The rules pick an endpoint once per connection, and ' +
          'connection tracking remembers it.',
      },
    ],
    source: 'https://kubernetes.io/docs/reference/networking/virtual-ips/',
  },
  {
    id: 'proxy-node-port-node-lost',
    step: '/proxy/#service-types',
    topic: 'What a node port depends on',
    ask:
      'A NodePort Service with default settings has one pod, on `worker-1`, one of three ' +
      'workers. You drain and power off that node, and the replacement runs on `worker-2`. ' +
      'At which workers’ IPs does the node port respond now?',
    options: [
      {
        text: '`worker-2` and `worker-3`',
        right: true,
        why:
          'Every running node has the rules, and forwards connections ' +
          'to the pod wherever it is.',
      },
      {
        text: 'Only `worker-2`',
        why: 'By default, a node doesn’t need a pod of its own. `worker-3` forwards to `worker-2`.',
      },
      {
        text: '`worker-1` and `worker-2`',
        why: 'A node’s IP doesn’t follow the pod. Nothing answers for a node that’s off.',
      },
      {
        text: 'All three workers',
        why: 'A node port uses each node’s own IP, so clients of `worker-1` get no answer.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/services-networking/service/',
  },
];
