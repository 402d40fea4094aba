import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'names-coredns-down',
    step: '/names/#reach-a-service-by-name',
    topic: 'What depends on CoreDNS',
    ask:
      'Every CoreDNS pod is down. A new pod with default DNS settings tries three addresses: the ' +
      'Service name `shop`, that Service’s cluster IP, and the external site `example.com`. ' +
      'Which work?',
    options: [
      {
        text: 'Only `example.com`',
        why:
          'External names go through CoreDNS too, while a cluster IP ' +
          'only needs the node’s rules.',
      },
      {
        text: 'Only the cluster IP',
        right: true,
        why:
          'A pod sends all its lookups to CoreDNS, even for external names. An IP address needs ' +
          'no lookup.',
      },
      {
        text: 'The cluster IP and `example.com`',
        why:
          'The pod’s `resolv.conf` points only at CoreDNS. It doesn’t fall back to the node’s ' +
          'DNS server.',
      },
      {
        text: 'None of the three',
        why: 'kube-proxy’s rules make the cluster IP work, with no help from DNS.',
      },
    ],
    source: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/',
  },
  {
    id: 'names-same-name-twice',
    step: '/names/#search-domains-and-ndots',
    topic: 'How search domains complete a short name',
    ask:
      'The namespaces `default` and `staging` each have an ordinary ClusterIP Service named ' +
      '`db`. The one in `staging` has no ready pods. A pod in `staging` looks up `db`. What does ' +
      'it get?',
    options: [
      {
        text: 'The cluster IP of `db` in `default`',
        why:
          'DNS doesn’t fail over between namespaces, and `default` isn’t among this pod’s search ' +
          'domains.',
      },
      {
        text: 'The cluster IPs of both Services',
        why:
          'They have different fully qualified names, and the resolver ' +
          'stops at the first match.',
      },
      {
        text: 'An `NXDOMAIN` response, with no IP',
        why: 'The record exists as long as the Service does. It’s the connection that will fail.',
      },
      {
        text: 'The cluster IP of `db` in `staging`',
        right: true,
        why:
          'The first search domain is the pod’s own namespace, and a cluster IP resolves with or ' +
          'without ready pods.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/',
  },
  {
    id: 'names-cross-node-failure',
    step: '/names/#the-pod-network',
    topic: 'How to recognize a broken pod network',
    ask:
      'After a firewall change, every node is still `Ready`. Using pod IPs, pods can reach ' +
      'others on their own node, but none on other nodes. Which blocked traffic would ' +
      'explain that?',
    options: [
      {
        text: 'kube-proxy traffic to the API server',
        why: 'That would make Service rules stale, but connections to pod IPs don’t use them.',
      },
      {
        text: 'kubelet traffic to the API server',
        why: 'The nodes would be `NotReady`, and pod traffic doesn’t take that path.',
      },
      {
        text: 'CNI network traffic to other workers',
        right: true,
        why: 'The plugin’s network carries pod traffic between nodes, and `Ready` doesn’t test it.',
      },
      {
        text: 'DNS traffic to other workers',
        why: 'Connecting to an IP address needs no DNS lookup.',
      },
    ],
    source: 'https://kubernetes.io/docs/concepts/services-networking/',
  },
];
