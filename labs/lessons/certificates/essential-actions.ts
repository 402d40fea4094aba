// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  authorities: 'check-expiration',
  request: 'certificate approve',
  user: 'create rolebinding',
  revoke: 'delete csr',
  'san-config': 'sed -i',
  san: 'phase certs apiserver',
  expire: 'jump',
  renew: 'certs renew',
  restart: 'pkill',
  'your-turn': 'certs renew',
};
