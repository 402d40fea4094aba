// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  find: 'create configmap',
  secret: 'create secret',
  'delete-key': 'etcdctl del',
  fill: 'kubectl annotate',
  'delete-object': 'kubectl delete',
  'make-room': 'alarm disarm',
  'encryption-key': 'scp',
  encrypt: 'kubectl replace',
  'your-turn': 'etcdctl compact',
};
