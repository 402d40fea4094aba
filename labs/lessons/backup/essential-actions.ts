// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  snapshot: 'snapshot save',
  accident: 'delete configmap',
  'one-alone': 'snapshot restore',
  all: 'snapshot restore',
  forgotten: 'curl',
  noticed: '--bump-revision',
  'your-turn': 'snapshot restore',
};
