// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  update: 'set image',
  stuck: 'set image',
  undo: 'rollout undo',
  budget: 'create pdb',
  drain: 'patch pdb',
  orphan: '--cascade',
  adopt: 'create deployment',
  held: ':null',
  finalizer: 'kubectl patch',
};
