// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  fetch: 'curl',
  closed: 'DROP',
  forward: 'port-forward',
  lost: 'kubectl delete',
  without: 'manifests/kube-apiserver.yaml',
  'your-turn': 'DROP',
};
