// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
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
