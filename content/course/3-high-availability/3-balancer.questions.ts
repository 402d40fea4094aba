import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'balancer-idle-after-restart',
    step: '/balancer/#the-control-plane-endpoint-and-health-checks',
    topic: 'Why load is uneven across API servers',
    ask:
      'You restart one of three API servers behind HAProxy, which uses plain round-robin ' +
      'balancing. Ten minutes later, that server passes its health checks, but handles far ' +
      'fewer requests than the other two. Why?',
    options: [
      {
        text: 'Clients still use the addresses they resolved earlier',
        why:
          'Clients resolve only the control plane endpoint, which hasn’t changed. HAProxy ' +
          'chooses the backend.',
      },
      {
        text: 'HAProxy sends it only reads until it holds a Lease',
        why:
          'API servers have no leader, and HAProxy can’t tell reads from writes, because it ' +
          'doesn’t decrypt them.',
      },
      {
        text: 'HAProxy ramps up connections to a recovered backend',
        why:
          'By default, a backend gets its full share of new connections as soon as it’s marked ' +
          'up.',
      },
      {
        text: 'Clients still use the connections they opened earlier',
        right: true,
        why:
          'HAProxy balances connections, not requests. Clients moved to the other two during ' +
          'the restart, and have no reason to reconnect.',
      },
    ],
    source: 'https://kubernetes.io/docs/reference/command-line-tools-reference/kube-apiserver/',
  },
  {
    id: 'balancer-who-still-renews',
    step: '/balancer/#when-the-load-balancer-fails',
    topic: 'Which components depend on the load balancer',
    ask:
      'The leading scheduler and the kubelet on `worker-1` each have a Lease to renew. In this ' +
      'kubeadm cluster, which of them can still do that?',
    figure: {
      lesson: 'balancer',
      after: 'dark',
      view: 'architecture',
      shows: ['haproxy on lb: powered off'],
    },
    options: [
      {
        text: 'The scheduler, but not the kubelet',
        right: true,
        why:
          'The load balancer is off, which cuts off the workers. The scheduler talks directly ' +
          'to the API server on its own node.',
      },
      {
        text: 'The kubelet, but not the scheduler',
        why:
          'It’s the worker’s kubelet that depends on the load balancer. The scheduler uses its ' +
          'local API server.',
      },
      {
        text: 'Both the scheduler and the kubelet',
        why:
          'A worker’s kubelet knows only the control plane endpoint, and doesn’t fall back to ' +
          'an API server’s own address.',
      },
      {
        text: 'Neither the scheduler nor the kubelet',
        why:
          'Only the load balancer is off. The scheduler doesn’t go through it, and the API ' +
          'servers are healthy.',
      },
    ],
    source: 'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/',
  },
  {
    id: 'balancer-standby-config',
    step: '/balancer/#your-turn',
    topic: 'What moves with a virtual IP, and what doesn’t',
    ask:
      '`lb-1` and `lb-2` share a virtual IP through keepalived. On `lb-1`, which holds it, you ' +
      'add a fourth API server to HAProxy and reload. Then `lb-1` loses power. Which API ' +
      'servers get new connections?',
    options: [
      {
        text: 'All four of them, within seconds',
        why:
          'keepalived doesn’t copy HAProxy’s configuration. You have to change it on both ' +
          'hosts.',
      },
      {
        text: 'The original three, once DNS updates',
        why: 'The virtual IP itself moves to `lb-2`, so no DNS record has to change.',
      },
      {
        text: 'The original three, within seconds',
        right: true,
        why:
          'keepalived moves the address, but not HAProxy’s configuration. `lb-2` has never ' +
          'heard of the fourth backend.',
      },
      {
        text: 'All four of them, once DNS updates',
        why: 'DNS keeps pointing at the same virtual IP, and `lb-2` uses its own list of backends.',
      },
    ],
    source: 'https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md',
  },
];
