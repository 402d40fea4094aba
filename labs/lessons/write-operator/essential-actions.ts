// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  define: '-f website.yaml',
  create: 'solutions/',
  own: 'solutions/',
  status: 'solutions/',
  drill: 'drill.sh',
  'your-turn': 'delete service',
};
