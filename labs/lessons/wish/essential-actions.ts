// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  wish: 'create deployment',
  'no-node': 'kubectl scale',
  unnoticed: 'kubectl delete',
  visitor: 'kube-apiserver.yaml',
  back: 'mv /root/',
  manifest: 'sed -i',
  'your-turn': 'kube-controller-manager.yaml',
};
