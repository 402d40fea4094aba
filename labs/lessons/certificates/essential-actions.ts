// For tests: the part of each step's solution without which the step must stay open.
export const essentialActions = {
  authorities: 'check-expiration',
  user: 'create rolebinding',
  san: 'phase certs apiserver',
  expire: 'jump',
  renew: 'certs renew',
  restart: 'manifests',
  'your-turn': 'certs renew',
};
