// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  'one-left': 'kube-apiserver.yaml',
  list: 'mv /root/',
  frozen: '-STOP',
  dark: 'power-off lb',
  'given-up': 'sleep 360',
  returned: 'power-on lb',
};
