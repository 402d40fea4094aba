// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  name: 'kubectl expose',
  outside: 'nslookup',
  'query-log': 'configmap coredns',
  questions: 'wget',
  stale: 'kubectl delete',
  awake: '-CONT',
  partition: 'cut',
  plugin: 'conflist off',
  'your-turn': 'create service',
};
