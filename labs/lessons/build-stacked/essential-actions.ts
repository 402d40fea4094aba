// For tests: the part of each step's solution without which the step must stay open.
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
