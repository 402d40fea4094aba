// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  kubelets: 'scp',
  certificates: 'issue-certs.sh',
  members: 'etcd local',
  init: 'cni.yaml',
  join: '--control-plane',
  reset: 'kubeadm reset',
  'your-turn': 'member add',
};
