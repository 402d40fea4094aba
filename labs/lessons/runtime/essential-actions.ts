// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  containers: 'crictl ps',
  broken: 'sed -i',
  reason: 'crictl logs',
  mended: 'sed -i',
  restarted: 'crictl stop',
  'no-runtime': 'stop containerd',
  'your-turn': 'sed -i',
};
