// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  update: 'set image',
  stuck: 'set image',
  undo: 'rollout undo',
  drain: 'create pdb',
  orphan: '--cascade',
  finalizer: 'kubectl patch',
};
