// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  holder: 'get lease',
  'two-elections': 'move-leader',
  'cannot-renew': '-STOP',
  'go-on': '-CONT',
  'holder-off': 'power-off',
  'your-turn': 'lease-duration',
};
