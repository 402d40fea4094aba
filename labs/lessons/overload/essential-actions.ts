// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  'list-cost': 'fieldSelector',
  flood: 'kubectl apply',
  crash: 'kubectl describe',
  audit: 'jq',
  levels: 'flowschemas',
  contain: 'kubectl apply',
  fix: 'kubectl apply',
  'your-turn': 'kubectl apply',
};
