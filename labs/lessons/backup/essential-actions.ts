// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  snapshot: 'snapshot save',
  accident: 'delete configmap',
  'one-alone': 'snapshot restore',
  all: 'snapshot restore',
  forgotten: 'curl',
  noticed: '--bump-revision',
  'your-turn': 'snapshot restore',
};
