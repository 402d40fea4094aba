// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  service: 'kubectl expose',
  rules: 'iptables-save',
  frozen: '-STOP',
  stale: 'kubectl delete',
  awake: '-CONT',
  'your-turn': 'kubectl run',
};
