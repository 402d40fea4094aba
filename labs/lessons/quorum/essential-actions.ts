// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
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
