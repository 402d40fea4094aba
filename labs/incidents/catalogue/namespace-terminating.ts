import type { Incident } from '../incident.ts';
import { holds } from '../lines/objects.ts';

const preview = `apiVersion: v1
kind: Namespace
metadata: {name: preview}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: shop-settings, namespace: preview}
data: {currency: EUR}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-tls
  namespace: preview
  labels: {app.kubernetes.io/managed-by: cert-operator}
  finalizers: [certs.example.com/revoke]
stringData: {host: preview.shop.example.com}
`;

export const incident: Incident = {
  title: 'A namespace is stuck in Terminating',
  ticket:
    'The preview pipeline deletes the `preview` namespace and creates it again for each branch. ' +
    'The last deletion never finished, and every run since has failed with `AlreadyExists`.\n\n' +
    'Nothing in there is needed, inside the cluster or outside it. Get rid of the namespace and ' +
    'everything in it, so that the next run starts clean.',
  symptom: ['namespace/preview'],
  difficulty: 'easy',
  components: ['kube-controller-manager', 'kube-apiserver'],
  assumes: ['apiserver', 'controllers', 'rollouts'],
  expectations: [
    {
      run: holds('namespaces', 'all(.items[]; .status.phase != "Terminating")'),
      otherwise: 'A namespace is still `Terminating`.',
    },
  ],
  shortcuts: [
    {
      when: holds('secrets -A', 'any(.items[].metadata; .name == "shop-tls")'),
      reason:
        'You removed the namespace without emptying it. A Secret is still in etcd, and the next ' +
        '`preview` namespace will inherit it. Create the namespace again, clear what blocks that ' +
        'Secret, and then delete the namespace.',
    },
  ],
  chapter: {
    title: 'Finalizers: a namespace stuck in Terminating',
    url: '/rollouts/#finalizers-a-namespace-stuck-in-terminating',
  },
  source: {
    title: 'Kubernetes issue 60807: deleting namespace stuck at “Terminating” state',
    url: 'https://github.com/kubernetes/kubernetes/issues/60807',
  },
  causes: [
    {
      id: 'orphaned-finalizer',
      title: 'A Secret had the finalizer of an operator that was no longer installed',
      inject: [
        {
          run: `kubectl create -f - <<'END'\n${preview}END`,
          note:
            'A certificate operator puts its finalizer on Secret `shop-tls` in `preview`. The ' +
            'operator is later uninstalled.',
        },
        'sleep 20',
        {
          run: 'kubectl delete namespace preview --wait=false',
          note: 'The pipeline deletes the namespace.',
        },
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'A namespace is removed only once it’s empty. Its conditions say what’s left.',
        '`kubectl get all` doesn’t list Secrets. Look at the metadata of the one that remains.',
        'Secret `shop-tls` has a finalizer, and no controller is running to remove it.',
      ],
      evidence: [
        {
          run: 'kubectl describe namespace preview',
          shows: 'certs.example.com/revoke',
          note: 'One Secret remains, and it has a finalizer.',
        },
        {
          run: 'kubectl get secrets -n preview -o yaml',
          shows: 'managed-by: cert-operator',
          note: 'It has a `deletionTimestamp`, and is waiting for `cert-operator`.',
        },
        {
          run: 'kubectl get deployments -A',
          shows: 'coredns',
          note: 'No such operator runs here, so the finalizer will never be removed.',
        },
      ],
      explanation:
        'The namespace controller deletes everything in a namespace, and releases the namespace ' +
        'only when nothing is left. An object with a finalizer is only marked for deletion, ' +
        'until the controller that added the finalizer has cleaned up and removed it. That ' +
        'controller was gone.\n\n' +
        'Clearing the namespace’s own finalizer through `/finalize` makes the namespace ' +
        'disappear, but leaves the Secret in etcd.',
      highlight: ['kube-controller-manager'],
      fix: [
        `kubectl patch secret shop-tls -n preview -p '{"metadata": {"finalizers": null}}'`,
        'kubectl wait --for=delete namespace/preview --timeout=5m',
      ],
      prevention:
        'Before you uninstall an operator for good, back up the data that it manages, and then ' +
        'delete its objects. If you have to remove a finalizer by hand, first find out what ' +
        'cleanup it stood for, and do that yourself.',
      wrongFixes: [
        {
          run: [
            "kubectl get namespace preview -o json | jq '.spec.finalizers = []' > preview.json",
            'kubectl replace --raw /api/v1/namespaces/preview/finalize -f preview.json',
          ],
          verdict: 'refused',
          says: 'without emptying it',
        },
      ],
    },
  ],
};
