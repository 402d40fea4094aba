// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  plan: 'upgrade plan',
  apply: 'upgrade apply',
  skew: 'get nodes',
  'control-plane': 'cp-3 kubeadm upgrade node',
  kubelets: 'restart kubelet',
  worker: 'kubectl drain',
  'your-turn': 'create pdb',
};
