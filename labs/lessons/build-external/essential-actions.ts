// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  kubelets: 'scp',
  certificates: 'issue-certs.sh',
  members: 'etcd local',
  init: 'cni.yaml',
  join: '--control-plane',
  reset: 'kubeadm reset',
  'your-turn': 'member add',
};
