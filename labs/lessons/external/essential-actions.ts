// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  look: 'endpoint status',
  'two-planes': 'power-off cp-2',
  'one-member': 'power-off etcd-1',
  'two-members': 'power-off',
  back: 'power-on',
  'your-turn': 'member remove',
};
