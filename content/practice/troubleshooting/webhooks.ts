import type { Problem } from './problem.ts';

const NAME = 'policy.default.svc';
const TRY_POD = 'kubectl run test --image=nginx --dry-run=server';
const FAILED =
  'Error from server (InternalError): Internal error occurred: failed calling webhook ' +
  `"labels.example.com": failed to call webhook: Post "https://${NAME}:443/validate?timeout=10s": `;

/** Installs a webhook that requires a `team` label on new pods. */
function installWebhook(certificateDays: number): string[] {
  const newKey = 'openssl req -newkey rsa:2048 -noenc';
  return [
    `${newKey} -x509 -keyout ca.key -out ca.crt -subj /CN=policy-ca -days 365`,
    `${newKey} -keyout tls.key -out tls.csr -subj /CN=policy -addext subjectAltName=DNS:${NAME}`,
    'openssl x509 -req -in tls.csr -CA ca.crt -CAkey ca.key -copy_extensions copy ' +
      `-days ${certificateDays} -out tls.crt`,
    'kubectl create secret tls policy-tls --cert=tls.crt --key=tls.key',
    'kubectl create deployment policy --image=registry.example.com/policy-webhook:1.0',
    "kubectl patch deployment policy -p 'spec: {template: {spec: {volumes: [{name: certs, " +
      'secret: {secretName: policy-tls}}], containers: [{name: policy-webhook, env: [{name: ' +
      "REQUIRED_LABEL, value: team}], volumeMounts: [{name: certs, mountPath: /certs}]}]}}}'",
    'kubectl expose deployment policy --port=443 --target-port=8443',
    'kubectl rollout status deployment policy',
    'echo "apiVersion: admissionregistration.k8s.io/v1" > webhook.yaml',
    'echo "kind: ValidatingWebhookConfiguration" >> webhook.yaml',
    'echo "metadata: {name: policy}" >> webhook.yaml',
    'echo "webhooks: [{name: labels.example.com, sideEffects: None, admissionReviewVersions: ' +
      "[v1], rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: " +
      '[pods]}], clientConfig: {service: {namespace: default, name: policy, path: /validate}, ' +
      'caBundle: $(base64 -w0 ca.crt)}}]" >> webhook.yaml',
    'kubectl apply -f webhook.yaml',
    'sleep 5',
  ];
}

export const webhookProblems: readonly Problem[] = [
  {
    id: 'webhook-denied',
    title: 'admission webhook denied the request',
    topology: 'stacked-1-2',
    setup: installWebhook(90),
    command: TRY_POD,
    message:
      'Error from server (Forbidden): admission webhook "labels.example.com" denied the request: ' +
      'every Pod needs the label "team"',
  },
  {
    id: 'webhook-unreachable',
    title: 'failed calling webhook: connection refused or context deadline exceeded',
    topology: 'stacked-1-2',
    setup: [...installWebhook(90), 'kubectl scale deployment policy --replicas=0', 'sleep 5'],
    command: TRY_POD,
    message: `${FAILED}dial tcp …:443: connect: connection refused`,
  },
  {
    id: 'webhook-certificate',
    title: 'failed calling webhook: failed to verify certificate',
    topology: 'stacked-1-2',
    setup: installWebhook(0),
    command: TRY_POD,
    message:
      `${FAILED}tls: failed to verify certificate: ` +
      'x509: certificate has expired or is not yet valid: …',
  },
];
