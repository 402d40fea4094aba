// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  look: 'get pods',
  member: 'etcd.yaml',
  'member-back': 'etcd.yaml',
  server: 'manifests/kube-apiserver.yaml',
  machine: 'power-off',
  'two-machines': 'power-off',
  back: 'power-on cp-3',
  replace: 'member remove',
  'your-turn': 'rm -rf',
};
