// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  'nobody-looks': 'kube-scheduler.yaml',
  'by-hand': 'nodeName',
  picky: 'kubectl label',
  full: 'set resources',
  stays: 'create deployment',
  'your-turn': 'kubectl patch',
};
