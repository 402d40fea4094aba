// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  stranger: 'curl',
  'wrong-proof': 'Bearer',
  right: 'create clusterrole ',
  checked: 'Opening_Hours',
  admission: '-n missing',
  watch: '--watch',
  shut: 'crictl stop',
  open: 'mv /root/',
  'your-turn': 'create role ',
};
