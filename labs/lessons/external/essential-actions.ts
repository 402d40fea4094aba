// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  look: 'member list',
  'two-planes': 'power-off cp-2',
  'one-member': 'power-off etcd-1',
  'two-members': 'power-off',
  back: 'power-on etcd-2',
  'your-turn': 'member remove',
};
