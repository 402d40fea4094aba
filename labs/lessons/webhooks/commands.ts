/* Command lines that both the solutions and the starting states use. */
export const PATCH = 'kubectl patch validatingwebhookconfiguration policy';
export const WAIT = 'kubectl wait --for';
export const API_SERVICE = 'apiservice/v1beta1.metrics.k8s.io';

export const POLICY_SERVER = 'deployment policy-webhook -n policy';
export const STOP_WEBHOOK =
  `kubectl scale ${POLICY_SERVER} --replicas=0; ` +
  'kubectl wait --for=delete pod -l app=policy-webhook -n policy';
export const EXCLUDE = `${PATCH} --patch-file policy/exclude.yaml`;
export const SCALE_METRICS = 'kubectl scale deployment metrics-server -n kube-system --replicas';
export const WAIT_FOR_METRICS = `${WAIT}=condition=Available ${API_SERVICE} --timeout=2m`;

export const inApiServer = { view: 'apiserver', highlight: ['kube-apiserver'] } as const;
export const APPLY_HINT = 'Use `kubectl apply -f`.';
