// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  name: 'kubectl expose',
  outside: 'nslookup',
  questions: 'configmap coredns',
  stale: 'kubectl delete',
  awake: '-CONT',
  plugin: 'conflist off',
  'your-turn': 'create service',
};
