// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  find: 'create configmap',
  secret: 'create secret',
  'delete-key': 'etcdctl del',
  fill: 'kubectl annotate',
  'delete-object': 'kubectl delete',
  'make-room': 'alarm disarm',
  encrypt: 'kubectl replace',
  'your-turn': 'etcdctl compact',
};
