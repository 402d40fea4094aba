import type { CheckpointQuestion } from '../../checkpoint-question.ts';

export const questions: readonly CheckpointQuestion[] = [
  {
    id: 'apiserver-first-failing-stage',
    step: '/apiserver/#admission-control',
    topic: 'The order of the API server’s stages',
    ask:
      'A script has a valid token, and a role that only lets it read ConfigMaps. It tries to ' +
      'create one with an invalid field, under a name that’s already taken. Which response does ' +
      'it get?',
    options: [
      {
        text: '401, from authentication',
        why: 'The token is valid, so the API server knows who is asking.',
      },
      {
        text: '403, from authorization',
        right: true,
        why:
          'Authorization comes before any check of the object, and the first failure ends the ' +
          'request.',
      },
      {
        text: '409, from storage in etcd',
        why:
          'A duplicate name is only discovered at the last stage, which this request never ' +
          'reaches.',
      },
      {
        text: '422, from validation',
        why: 'The object is invalid, but only authorized requests get as far as validation.',
      },
    ],
    ordered: true,
    source: 'https://kubernetes.io/docs/concepts/security/controlling-access/',
  },
  {
    id: 'apiserver-two-bindings',
    step: '/apiserver/#authorization-with-rbac',
    topic: 'How RBAC grants add up',
    ask:
      'A ClusterRoleBinding gives Dana a ClusterRole that can list and delete pods. To protect ' +
      'the namespace `prod`, you also bind her there to a Role that can only list pods. Where ' +
      'can she delete pods now?',
    options: [
      {
        text: 'Only outside `prod`',
        why: 'A narrower role doesn’t override a wider one. She has the permissions of both.',
      },
      {
        text: 'Only in the namespace `prod`',
        why:
          'A ClusterRoleBinding applies in all namespaces, whether or not she has a RoleBinding ' +
          'there.',
      },
      {
        text: 'In every namespace',
        right: true,
        why:
          'RBAC only grants. To take a permission away, you have to change the role or binding ' +
          'that gives it.',
      },
      {
        text: 'In no namespace at all',
        why: 'A new binding doesn’t replace an earlier one, and her roles don’t have to agree.',
      },
    ],
    source: 'https://kubernetes.io/docs/reference/access-authn-authz/rbac/',
  },
  {
    id: 'apiserver-concurrent-updates',
    step: '/apiserver/#validation-and-conflicts',
    topic: 'How the API server handles concurrent updates',
    ask:
      'Two scripts read the same ConfigMap. Each changes a different key, and sends the whole ' +
      'object back with the `resourceVersion` that it read, one just after the other. Neither ' +
      'retries. What’s stored?',
    options: [
      {
        text: 'Only the second script’s change',
        why: 'The last write doesn’t win. Its `resourceVersion` is out of date, so it’s rejected.',
      },
      {
        text: 'The changes of both scripts',
        why: 'The API server doesn’t merge updates. A `resourceVersion` covers the whole object.',
      },
      {
        text: 'Only the first script’s change',
        right: true,
        why: 'The first update changes the `resourceVersion`, so the second gets a 409 Conflict.',
      },
      {
        text: 'The change of neither script',
        why: 'Reading locks nothing, so the first update has no conflict.',
      },
    ],
    source: 'https://kubernetes.io/docs/reference/using-api/api-concepts/',
  },
];
