// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  init: 'kubectl apply',
  readiness: 'index.html',
  'crash-loop': '--previous',
  liveness: 'db-startup.yaml',
  diagnose: 'set resources',
  terminate: 'kubectl delete',
  'your-turn': '-- rm',
};
