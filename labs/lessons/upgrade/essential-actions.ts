// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  plan: 'upgrade plan',
  apply: 'upgrade apply',
  skew: 'get nodes',
  'control-plane': 'cp-3 kubeadm upgrade node',
  kubelets: 'restart kubelet',
  worker: 'kubectl drain',
  'your-turn': 'create pdb',
};
