// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  'by-hand': 'binding.json',
  bind: 'solutions/',
  filter: 'solutions/',
  score: 'solutions/',
  'your-turn': 'solutions/',
};
