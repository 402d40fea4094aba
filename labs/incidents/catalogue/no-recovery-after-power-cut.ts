import type { Change, Incident } from '../incident.ts';
import {
  CONFIGURATION,
  excludeNamespaces,
  POLICY_RULE,
  restartShop,
  restartWebhook,
  setWebhookField,
  withPolicyWebhook,
} from '../lines/policy-webhook.ts';

const failOpen = setWebhookField('failurePolicy', '"Ignore"');
const failClosed = setWebhookField('failurePolicy', '"Fail"');
const exemptApps = (...apps: readonly string[]): string =>
  setWebhookField(
    'objectSelector',
    JSON.stringify({ matchExpressions: [{ key: 'app', operator: 'NotIn', values: apps }] }),
  );
const WEBHOOK = '-n policy deployment/policy-webhook';

const switchWorkers = (kind: 'power-off' | 'power-on', note: string): Change[] => [
  { run: { kind, machine: 'worker-1' }, note },
  { kind, machine: 'worker-2' },
];

export const incident: Incident = {
  title: 'The workers are back after a power cut, but the shop isn’t',
  ticket:
    'Both workers lost power for about seven minutes. They have restarted and are `Ready`, but ' +
    'customers still get a 502. We expected Kubernetes to bring everything back by itself.\n\n' +
    `Restore the shop, and make sure that it would recover unaided next time. ${POLICY_RULE}`,
  symptom: ['service/storefront'],
  difficulty: 'medium',
  components: ['kube-apiserver', 'workloads'],
  assumes: ['scheduler', 'controllers', 'kubelet', 'webhooks'],
  ...withPolicyWebhook,
  chapter: { title: 'Admission webhooks and aggregated APIs', url: '/webhooks/' },
  causes: [
    {
      id: 'webhook-blocks-itself',
      title: 'An admission webhook had to approve its own replacement pods',
      inject: [
        {
          run: excludeNamespaces('kube-system'),
          note:
            'After an audit, the policy webhook’s own namespace is no longer excluded. ' +
            'Everything keeps working, because the webhook is running.',
        },
        'sleep 30',
        ...switchWorkers('power-off', 'Both workers lose power, and with them both webhook pods.'),
        'sleep 355',
        {
          run: 'sleep 45',
          note:
            'The nodes have been unreachable for five minutes, so their pods are evicted. The ' +
            'replacements are rejected.',
        },
        ...switchWorkers('power-on', 'The workers restart, and remove the evicted pods.'),
      ],
      impact: { customers: 'all', api: 'none' },
      hints: [
        '`shop` has no pods. Read the events of its ReplicaSet.',
        'The API server can’t reach a webhook. Find out why that has no pods either.',
        'The webhook must approve its own pods. Add `policy` to the namespaces that its ' +
          '`namespaceSelector` leaves out, then restart both rollouts to skip the back-off.',
      ],
      evidence: [
        {
          run: 'kubectl get events --field-selector reason=FailedCreate',
          shows: 'failed calling webhook "labels.example.com"',
          note: 'Each new `shop` pod is rejected, because a webhook doesn’t answer.',
        },
        {
          run: 'kubectl -n policy get events --field-selector reason=FailedCreate',
          shows: 'failed calling webhook "labels.example.com"',
          note: 'The webhook’s own pods are rejected with the same error.',
        },
        {
          run: `kubectl get ${CONFIGURATION} -o yaml | grep -A6 namespaceSelector`,
          shows: '- kube-system',
          note: 'Only `kube-system` is excluded, so the webhook also checks pods in `policy`.',
        },
      ],
      explanation:
        'After a short reboot, the kubelet restarts the existing pods, and admission isn’t ' +
        'involved. This outage outlasted the pods’ five-minute toleration, so they were evicted ' +
        'and had to be created again. Each new pod needed the webhook’s approval, including the ' +
        'webhook’s own, and with `failurePolicy: Fail` a failed call rejects the pod. ' +
        '`storefront` survived because DaemonSet pods tolerate an unreachable node ' +
        'indefinitely.\n\n' +
        'A webhook that’s registered through the API isn’t called for changes to webhook ' +
        'configurations, so you can still edit or delete one. Failing open for a moment breaks ' +
        'the deadlock, but only an exclusion stops it from happening again.',
      view: 'workloads',
      highlight: ['Deployment/policy-webhook'],
      fix: [excludeNamespaces('kube-system', 'policy'), restartWebhook, restartShop],
      restart: {
        title: 'Stopping every pod of the policy webhook, then starting them again',
        run: [
          `count=$(kubectl get ${WEBHOOK} -o jsonpath={.spec.replicas}) && ` +
            `kubectl scale ${WEBHOOK} --replicas=0 && sleep 15 && ` +
            `kubectl scale ${WEBHOOK} --replicas=$count`,
        ],
      },
      prevention:
        'Exclude a webhook’s own namespace and everything that it depends on, such as ' +
        '`kube-system`, and limit who can create pods there. Spread its replicas over failure ' +
        'domains, and rehearse a start with none of them running.',
      source: {
        title: 'Jetstack, 2019: an unresponsive webhook kept GKE’s API servers from starting',
        url: 'https://blog.jetstack.io/blog/gke-webhook-outage/',
      },
      wrongFixes: [
        {
          run: [failOpen, restartWebhook, restartShop],
          verdict: 'refused',
          says: 'set it back to `Fail`',
        },
        { run: [failOpen, restartWebhook, failClosed, restartShop], verdict: 'relapsed' },
        { run: [exemptApps('shop', 'policy-webhook')], verdict: 'refused', says: 'its own pods' },
        { run: [exemptApps('policy-webhook')], verdict: 'refused', says: 'chooses its labels' },
      ],
      otherFixes: [
        // Nothing is restarted, and by now both ReplicaSets are in a long back-off.
        ['sleep 240', excludeNamespaces('kube-system', 'policy')],
        [
          `kubectl get ${CONFIGURATION} -o yaml > saved.yaml && kubectl delete ${CONFIGURATION}`,
          `${restartShop} && ${restartWebhook}`,
          "sed 's/^\\( *\\)- kube-system/&\\n\\1- policy/' saved.yaml | kubectl create -f -",
        ],
      ],
    },
  ],
};
