// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  stranger: 'curl',
  'wrong-proof': 'Bearer',
  right: 'create clusterrole ',
  checked: 'Opening_Hours',
  watch: '--watch',
  shut: 'crictl stop',
  open: 'mv /root/',
  'your-turn': 'create role ',
};
