// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  fetch: 'curl',
  closed: 'DROP',
  forward: 'port-forward',
  lost: 'kubectl delete',
  without: 'manifests/kube-apiserver.yaml',
  'your-turn': 'DROP',
};
