import type { Incident } from '../incident.ts';
import { restartAddon } from '../lines/restarts.ts';

const OLD_LABEL = 'node-role.kubernetes.io/master';
const NEW_LABEL = 'node-role.kubernetes.io/control-plane';
const COREDNS_PODS = 'pods -n kube-system -l k8s-app=kube-dns';

function selectNodes(nodeSelector: Record<string, string | null>): string {
  const patch = JSON.stringify({ spec: { template: { spec: { nodeSelector } } } });
  return `kubectl -n kube-system patch deployment coredns -p '${patch}'`;
}

export const incident: Incident = {
  title: 'Everything is down after the upgrade',
  ticket:
    'The upgrade automation finished on `cp-1` and reported success. Since then, every customer ' +
    'request has returned 502. All nodes are `Ready`, the shop’s pods are running, and the same ' +
    'upgrade went fine in staging.\n\n' +
    'Get the shop back. The automation will run again next month, so the fix can’t depend on ' +
    'undoing what it did.',
  symptom: ['service/storefront'],
  difficulty: 'hard',
  components: ['CoreDNS', 'kube-scheduler'],
  assumes: ['scheduler', 'proxy', 'names'],
  setup: [
    `kubectl label node cp-1 ${OLD_LABEL}=`,
    selectNodes({ [OLD_LABEL]: '' }),
    'kubectl -n kube-system rollout status deployment coredns',
    // Delete the old ReplicaSets: the selector is meant to be years old, so there's no undo.
    'kubectl -n kube-system delete replicaset $(kubectl -n kube-system get replicaset -o json | ' +
      `jq -r '.items[] | select(.spec.replicas == 0) | .metadata.name')`,
  ],
  shortcuts: [
    {
      when:
        `kubectl get ${COREDNS_PODS} -o ` +
        `jsonpath='{.items[*].spec.nodeSelector}' | grep ${OLD_LABEL}`,
      reason:
        'Putting the old label back is a quick way to end the outage, but the next upgrade will ' +
        `remove it again. Change CoreDNS so that it doesn’t need \`${OLD_LABEL}\`.`,
    },
  ],
  chapter: {
    title: 'kube-scheduler: node selectors, taints and FailedScheduling',
    url: '/scheduler/#node-selectors-taints-and-failedscheduling',
  },
  source: {
    title: 'Reddit, March 2023: You Broke Reddit: The Pi-Day Outage',
    url: 'https://www.reddit.com/r/RedditEng/comments/11xx5o0/you_broke_reddit_the_piday_outage/',
  },
  causes: [
    {
      id: 'node-label-removed',
      title: 'CoreDNS selected a node label that the upgrade removed',
      inject: [
        {
          run: `kubectl label node cp-1 ${OLD_LABEL}-`,
          note:
            `The automation removes the obsolete \`${OLD_LABEL}\` ` +
            `label. Running pods aren’t affected.`,
        },
        'sleep 30',
        {
          run: 'kubectl drain cp-1 --ignore-daemonsets',
          note: 'It drains `cp-1`, which evicts both CoreDNS pods.',
        },
        'sleep 30',
        {
          run: 'kubectl uncordon cp-1',
          note: 'It uncordons `cp-1`, sees that every node is `Ready`, and reports success.',
        },
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'all', api: 'none' },
      hints: [
        'The `storefront` logs say why it returns 502. Then look beyond the `default` namespace.',
        'The CoreDNS pods are `Pending`. Compare what they ask for with the nodes’ labels.',
        `CoreDNS has a node selector for \`${OLD_LABEL}\`, and no node has that label any more.`,
      ],
      evidence: [
        {
          run: 'kubectl logs -l app=storefront --tail=2',
          shows: 'lookup shop: Temporary failure in name resolution',
          note: '`storefront` can’t resolve `shop`.',
        },
        {
          run: 'kubectl -n kube-system get pods',
          shows: 'Pending',
          note: 'Neither CoreDNS pod is scheduled.',
        },
        {
          run: `kubectl describe ${COREDNS_PODS} --show-events`,
          shows: `didn't match Pod's node affinity/selector`,
          note: `No node matches their selector, which includes \`${OLD_LABEL}\`.`,
        },
        {
          run: 'kubectl get nodes --show-labels',
          shows: NEW_LABEL,
          note: `\`cp-1\` has only \`${NEW_LABEL}\`.`,
        },
      ],
      explanation:
        'Long ago, CoreDNS was pinned to the control plane by hand, in this cluster only. A node ' +
        'selector is checked when a pod is scheduled, so removing the label didn’t disturb the ' +
        'running pods. After the drain, their replacements matched no node, and cluster DNS had ' +
        'no endpoints.\n\n' +
        'kubeadm removed this label in Kubernetes 1.24. At Reddit, Calico’s route reflectors ' +
        'selected it, and that upgrade took the site down for over five hours.',
      view: 'network',
      highlight: ['Service/kube-dns'],
      fix: [selectNodes({ [OLD_LABEL]: null })],
      restart: restartAddon('deployment/coredns'),
      prevention:
        'Before an upgrade, search live objects for every label and API that the release notes ' +
        'remove. Keep customizations in version control so that staging has them too. A ' +
        'PodDisruptionBudget for CoreDNS would have stopped this drain with one pod still serving.',
      wrongFixes: [
        {
          run: [`kubectl label node cp-1 ${OLD_LABEL}=`],
          verdict: 'refused',
          says: 'the old label',
        },
      ],
      otherFixes: [
        [
          'kubectl -n kube-system get deployment coredns -o yaml | ' +
            `sed 's,${OLD_LABEL},${NEW_LABEL},' | kubectl replace -f -`,
        ],
      ],
    },
  ],
};
