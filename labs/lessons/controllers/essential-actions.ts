// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  replaced: 'kubectl delete',
  contradict: 'kubectl scale',
  missed: 'kubectl scale',
  unnoticed: 'power-off',
  'not-ready': 'mv /root/',
  noticed: 'get pods',
  'your-turn': 'kubectl label',
};
