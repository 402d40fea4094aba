// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  'one-left': 'kube-apiserver.yaml',
  list: 'mv /root/',
  frozen: '-STOP',
  dark: 'power-off lb',
  'given-up': 'sleep 360',
  returned: 'power-on lb',
};
