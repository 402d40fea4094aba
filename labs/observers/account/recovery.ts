/* The facts that tell a cluster that has recovered from one that's still on its way. */
import { none, requests, some, type Fact } from './facts.ts';

/** Every API server that has power is ready, and the load balancer uses it. */
export const API_SERVERS_SERVE: readonly Fact[] = [
  requests('api', 'works'),
  none('component', { name: 'kube-apiserver', isOn: true, isWorking: false }),
  none('backend', { isOn: true, isUp: false }),
];

export const LEADERS_ELECTED: readonly Fact[] = [
  some('component', { name: 'kube-controller-manager', role: 'leader' }),
  some('component', { name: 'kube-scheduler', role: 'leader' }),
];

/** Nothing is broken or recovering, so a new fault shows only its own symptoms. */
export const SETTLED: readonly Fact[] = [
  ...API_SERVERS_SERVE,
  ...LEADERS_ELECTED,
  none('component', { isWorking: false }),
  none('node', { isReady: false }),
];
