// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  packages: 'apt-get install',
  balancer: 'haproxy.cfg',
  init: 'kubeadm init',
  network: 'cni.yaml',
  second: '--control-plane',
  'two-members': 'poweroff',
  third: '--control-plane',
  worker: 'ssh worker-1 $join',
  replace: 'power-off',
  'your-turn': 'token delete',
};
