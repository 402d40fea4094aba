// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  wish: 'create deployment',
  'no-node': 'kubectl scale',
  unnoticed: 'kubectl delete',
  visitor: 'kube-apiserver.yaml',
  back: 'mv /root/',
  'your-turn': 'kube-controller-manager.yaml',
};
