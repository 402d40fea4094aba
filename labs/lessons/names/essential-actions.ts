// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  name: 'kubectl expose',
  outside: 'nslookup',
  questions: 'configmap coredns',
  stale: 'kubectl delete',
  awake: '-CONT',
  plugin: 'conflist off',
  'your-turn': 'create service',
};
