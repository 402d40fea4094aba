// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  replaced: 'kubectl delete',
  contradict: 'kubectl scale',
  unnoticed: 'poweroff',
  noticed: 'mv /root/',
  'your-turn': 'kubectl label',
};
