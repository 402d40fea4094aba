import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'webhooks-ignore-and-deny',
    step: '/webhooks/#failing-open',
    topic: 'When a webhook’s failure policy applies',
    ask:
      'A validating webhook has `failurePolicy: Ignore`. It answers the call for pod A with a ' +
      'denial. The call for pod B, which breaks the same rule, times out. Which pods are ' +
      'created?',
    options: [
      {
        text: 'Only pod A',
        why: '`Ignore` skips failed calls, including timeouts. It doesn’t skip denials.',
      },
      {
        text: 'Both pods',
        why: '`Ignore` doesn’t make a webhook advisory. When it answers, its verdict counts.',
      },
      {
        text: 'Only pod B',
        right: true,
        why:
          'The failure policy applies only when a call fails. A denial is a successful call, ' +
          'so it’s still enforced.',
      },
      {
        text: 'Neither pod',
        why: 'That’s the result with `Fail`. With `Ignore`, a request continues after the timeout.',
      },
    ],
    source:
      'https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/',
  },
  {
    id: 'webhooks-injected-sidecar',
    step: '/webhooks/#mutating-webhooks',
    topic: 'Which version of an object a validating webhook sees',
    ask:
      'Two webhooks match only pods. A validating one requires every image to come from ' +
      'your registry, and a mutating one injects a sidecar from a public registry. What ' +
      'happens when you create a Deployment with an allowed image?',
    options: [
      {
        text: 'The Deployment is stored, but its pods are denied',
        right: true,
        why:
          'Mutating webhooks run first, so the validating one sees each pod with the sidecar’s ' +
          'image, and denies it.',
      },
      {
        text: 'The Deployment is denied, so it never gets any pods',
        why:
          'These webhooks match pods. They’re called later, when the ReplicaSet controller ' +
          'tries to create one.',
      },
      {
        text: 'The pods are created, and run with the sidecar',
        why: 'Validating webhooks check the final object, not the one that the client sent.',
      },
      {
        text: 'The pods are created, but run without the sidecar',
        why:
          'A validating webhook can only allow or deny the whole request. It can’t undo a ' +
          'change.',
      },
    ],
    source:
      'https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/',
  },
  {
    id: 'webhooks-crd-or-apiservice',
    step: '/webhooks/#part-2-aggregated-apis',
    topic: 'Who serves a CRD, and who serves an aggregated API',
    ask:
      'One add-on provides Backups through a CRD. Another provides Reports through an ' +
      'APIService that points to its own Service. Neither uses webhooks. All the pods of both ' +
      'add-ons are down. What can `kubectl get` still list?',
    options: [
      {
        text: 'Reports, but not Backups',
        why:
          'It’s the aggregated API that needs its pods for every request. The API server ' +
          'serves a CRD’s objects itself.',
      },
      {
        text: 'Both Backups and Reports',
        why:
          'The aggregation layer is only a proxy. It has no copy of the Reports to fall back ' +
          'on.',
      },
      {
        text: 'Backups, but not Reports',
        right: true,
        why:
          'The API server serves a CRD’s objects itself. It proxies requests for Reports to ' +
          'the add-on, which can’t answer.',
      },
      {
        text: 'Neither Backups nor Reports',
        why:
          'Nothing acts on Backups while their add-on is down, but the API server still serves ' +
          'them.',
      },
    ],
    source:
      'https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/',
  },
];
