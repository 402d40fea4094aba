// For each step, text that identifies the key action in its solution. The tests run the solution
// without that action, and expect the step's check to fail.
export const essentialActions = {
  authorities: 'check-expiration',
  user: 'create rolebinding',
  san: 'phase certs apiserver',
  expire: 'jump',
  renew: 'certs renew',
  restart: 'pkill',
  'your-turn': 'certs renew',
  request: 'certificate approve',
  revoke: 'delete csr',
  'san-config': 'sed -i',
};
