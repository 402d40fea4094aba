// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  'no-volume': 'redis-cli set',
  claim: 'kubectl apply',
  outlive: 'kubectl delete',
  statefulset: 'kubectl delete',
  unreachable: 'stop kubelet',
  'force-delete': '--force',
  'out-of-service': 'kubectl taint',
  reclaim: 'Retain',
  'your-turn': 'claimRef',
};
