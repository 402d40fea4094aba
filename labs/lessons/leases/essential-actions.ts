// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  holder: 'get lease',
  'two-elections': 'move-leader',
  'cannot-renew': '-STOP',
  'go-on': '-CONT',
  'holder-off': 'poweroff',
  'your-turn': 'lease-duration',
};
