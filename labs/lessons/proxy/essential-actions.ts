// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  service: 'kubectl expose',
  rules: 'iptables-save',
  frozen: '-STOP',
  stale: 'kubectl delete',
  awake: '-CONT',
  'node-port': 'kubectl expose',
  'your-turn': 'kubectl run',
};
