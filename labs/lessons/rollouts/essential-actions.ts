// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  update: 'set image',
  stuck: 'set image',
  undo: 'rollout undo',
  drain: 'create pdb',
  orphan: '--cascade',
  finalizer: 'kubectl patch',
};
