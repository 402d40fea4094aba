// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  leader: 'endpoint status',
  write: 'etcdctl put',
  'one-down': 'stop etcd',
  'two-down': 'stop etcd',
  'stale-read': '--consistency',
  back: 'start etcd',
  cut: 'ssh etcd-1 etcdctl put',
  'your-turn': 'etcdctl put',
};
