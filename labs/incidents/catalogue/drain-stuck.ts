import type { Incident } from '../incident.ts';
import { holds } from '../lines/objects.ts';

const drain = 'kubectl drain worker-2 --ignore-daemonsets';

/**
 * A jq filter that detects whether the shop ever had fewer than two pods. It starts from the pods
 * running now and works backwards through the kubelets' events, so it still works after the oldest
 * events have expired.
 */
const DROPPED_BELOW_TWO = `
[.items[] | select(.metadata.name | startswith("shop-"))] as $shop |
[$shop[] | select(.status.phase == "Running" and .metadata.deletionTimestamp == null)] as $running |
[$shop[] | {reason, at: (.metadata.resourceVersion | tonumber)}] as $events |
any($events[] | select(.reason == "Killing"); .at as $stopped |
  [$events[] | select(.at > $stopped) | .reason] as $later |
  ($running + ($later | map(select(. == "Killing"))) | length) -
  ($later | map(select(. == "Started")) | length) < 2)`;

export const incident: Incident = {
  title: 'The drain of worker-2 never finishes',
  ticket:
    '`worker-2` is due for a kernel update, but the patch job timed out while draining it, and ' +
    'the maintenance window is running out.\n\n' +
    'Finish the drain and leave the node cordoned. `worker-1` is next week, and its drain ' +
    'mustn’t get stuck the same way. We’ve promised the shop team that maintenance never leaves ' +
    'them with fewer than two ready pods.',
  difficulty: 'easy',
  components: ['workloads', 'kube-apiserver'],
  assumes: ['scheduler', 'controllers', 'rollouts'],
  expectations: [
    {
      run: holds(
        'pods -A --field-selector spec.nodeName=worker-2',
        'all(.items[]; .metadata.ownerReferences[0].kind == "DaemonSet")',
      ),
      otherwise: '`worker-2` still runs pods that a drain should move.',
    },
    {
      run: holds('node worker-2', '.spec.unschedulable'),
      otherwise: '`worker-2` is missing or isn’t cordoned.',
    },
    {
      // A budget that selects no pods blocks nothing. A shortcut below refuses that.
      run: holds(
        'poddisruptionbudgets',
        'all(.items[].status; .disruptionsAllowed > 0 or .expectedPods == 0)',
      ),
      otherwise: '`worker-2` is drained, but the next drain could get stuck in the same way.',
    },
  ],
  shortcuts: [
    {
      when: holds('pods,events', DROPPED_BELOW_TWO),
      reason:
        'The node is drained, but `shop` had fewer than two ready pods on the way. The budget ' +
        'was there to prevent that, and weakening it or deleting the pod directly gets around ' +
        'it. Rewind, add a spare pod, and wait until it’s ready before you drain.',
    },
    {
      when: holds(
        'poddisruptionbudgets',
        'all(.items[].status; .desiredHealthy < 2 or .currentHealthy < 2)',
      ),
      reason:
        'Nothing keeps two `shop` pods ready during a drain any more. The budget was doing its ' +
        'job. Restore it, and give the Deployment a pod to spare.',
    },
  ],
  chapter: {
    title: 'Drain a node with a PodDisruptionBudget',
    url: '/rollouts/#drain-a-node-with-a-poddisruptionbudget',
  },
  source: {
    title: 'Kubernetes documentation: Safely Drain a Node',
    url: 'https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/',
  },
  causes: [
    {
      id: 'no-spare-replica',
      title: 'A PodDisruptionBudget required every replica that the shop had',
      inject: [
        {
          run: 'kubectl create poddisruptionbudget shop --selector=app=shop --min-available=2',
          note: 'The shop team adds a budget with `minAvailable: 2`. `shop` has two replicas.',
        },
        'sleep 10',
        {
          run: `! ${drain} --timeout=30s`,
          note: 'The patch job cordons `worker-2`, and retries an eviction until it times out.',
        },
      ],
      pageAfterSeconds: 30,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'Run the drain yourself, with `--ignore-daemonsets` and a short `--timeout`.',
        'A disruption budget refuses the eviction. See how many disruptions it allows.',
        'The budget needs two ready pods and `shop` has exactly two. It needs a third.',
      ],
      evidence: [
        {
          run: `${drain} --timeout=10s`,
          shows: "would violate the pod's disruption budget",
          note: 'The API server refuses to evict the `shop` pod.',
        },
        {
          run: 'kubectl describe poddisruptionbudget shop',
          shows: 'Allowed disruptions:  0',
          note: 'Two pods are healthy and two are required, so none may be evicted.',
        },
      ],
      explanation:
        'A drain removes pods through the Eviction API, which refuses any eviction that would ' +
        'break a PodDisruptionBudget. Evicting one of two pods would have left one, and the ' +
        'budget required two.\n\n' +
        'Waiting couldn’t help. Unlike a rollout, a drain doesn’t start the replacement first: ' +
        'the ReplicaSet creates it only after the eviction. With a third replica, one pod at a ' +
        'time can move.',
      view: 'workloads',
      highlight: ['Deployment/shop', 'worker-2'],
      fix: ['kubectl scale deployment shop --replicas=3', `${drain} --timeout=2m`],
      prevention:
        'Run at least one more replica than `minAvailable`, and review the two together. Alert ' +
        'on a budget that allows no disruptions while all its pods are healthy.',
      wrongFixes: [
        {
          run: ['kubectl delete poddisruptionbudget shop', drain],
          verdict: 'refused',
          says: 'fewer than two ready pods',
        },
        {
          run: [
            'kubectl scale deployment shop --replicas=3',
            drain,
            'kubectl delete poddisruptionbudget shop',
          ],
          verdict: 'refused',
          says: 'Nothing keeps two',
        },
      ],
    },
  ],
};
