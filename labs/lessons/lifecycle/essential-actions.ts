// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  phases: 'kubectl apply',
  init: 'kubectl apply',
  readiness: 'html/index.html',
  'crash-loop': '--previous',
  liveness: 'db-startup.yaml',
  diagnose: 'set resources',
  terminate: 'kubectl delete',
  sigterm: 'kubectl delete',
  'your-turn': '-- rm',
};
