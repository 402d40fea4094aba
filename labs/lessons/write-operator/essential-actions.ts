// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  define: '-f website.yaml',
  create: 'solutions/',
  own: 'solutions/',
  status: 'solutions/',
  drill: 'drill.sh',
  'your-turn': 'delete service',
};
