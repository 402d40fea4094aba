// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  fetch: 'curl',
  path: '-v=6',
  closed: '-A INPUT',
  forward: 'port-forward',
  'one-pod': 'curl -s',
  lost: 'kubectl delete',
  without: 'manifests/kube-apiserver.yaml',
  'your-turn': 'DROP',
};
