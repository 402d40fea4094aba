// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  containers: 'crictl ps',
  broken: 'sed -i',
  reason: 'crictl logs',
  mended: 'sed -i',
  restarted: 'crictl stop',
  'no-runtime': 'stop containerd',
  'your-turn': '4000000000',
};
