// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  holder: 'ip addr',
  'taken-over': 'power-off',
  'your-turn': 'disabled',
};
