// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  'by-hand': 'binding.json',
  bind: 'solutions/',
  filter: 'solutions/',
  score: 'solutions/',
  'your-turn': 'solutions/',
};
