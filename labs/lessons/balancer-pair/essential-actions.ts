// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  holder: 'ip addr',
  'taken-over': 'power-off',
  'your-turn': 'disabled',
};
