// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  'no-volume': 'redis-cli set',
  'pending-claim': 'kubectl apply',
  claim: 'kubectl apply',
  outlive: 'kubectl delete',
  statefulset: 'kubectl delete',
  unreachable: 'stop kubelet',
  'force-delete': '--force',
  'out-of-service': 'nodeshutdown',
  reclaim: 'Retain',
  'your-turn': 'claimRef',
};
