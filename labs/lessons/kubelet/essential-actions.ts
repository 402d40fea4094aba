// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  pods: 'create deployment',
  mirror: 'kubectl delete',
  silent: 'stop kubelet',
  'given-up': 'curl',
  returns: 'start kubelet',
  'your-turn': 'scp',
};
