/* API Priority and Fairness: a level that several clients share, and how to see it fill up. */
import { AUDIT_LOG } from '../../topology/with-audit-log.ts';
import type { Evidence, Shortcut } from '../incident.ts';
import { holds } from './objects.ts';

export function flowSchema(
  name: string,
  level: string,
  precedence: number,
  namespaces: string[],
): string {
  const subjectOf = (namespace: string): string =>
    `    - {kind: ServiceAccount, serviceAccount: {namespace: ${namespace}, name: "*"}}\n`;
  return `\
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: ${name}}
spec:
  matchingPrecedence: ${precedence}
  priorityLevelConfiguration: {name: ${level}}
  rules:
  - subjects:
${namespaces.map(subjectOf).join('')}\
    resourceRules:
    - {apiGroups: ["*"], resources: ["*"], verbs: ["*"], namespaces: ["*"], clusterScope: true}
`;
}

/** The FlowSchema has no distinguisher, so CI and the controller are one flow. */
export const automation = `\
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: automation}
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 1
    borrowingLimitPercent: 0
    limitResponse:
      type: Queue
      queuing: {queues: 16, handSize: 1, queueLengthLimit: 10}
---
${flowSchema('automation', 'automation', 8_000, ['ci', 'reports'])}`;

export const separateFlows =
  'kubectl patch flowschema automation --type=merge -p ' +
  `'{"spec": {"distinguisherMethod": {"type": "ByUser"}}}'`;

export const FIND_LEVEL =
  'A 429 comes from API Priority and Fairness. Look for `apiserver_flowcontrol` in ' +
  '`kubectl get --raw /metrics`, and find the priority level that rejects requests.';
export const rejectingLevel: Evidence = {
  run: 'kubectl get --raw /metrics | grep ^apiserver_flowcontrol_rejected',
  shows: 'priority_level="automation",reason="queue-full"',
  note: 'Only one priority level rejects requests. Administrators use another.',
};
export const flowControlDocs = {
  title: 'Kubernetes documentation: API Priority and Fairness',
  url: 'https://kubernetes.io/docs/concepts/cluster-administration/flow-control/',
};

/** Prints the most common value of a field among the audit log's latest rejected requests. */
export function countRejected(field: string): string {
  return (
    `ssh cp-1 tail -n 500 ${AUDIT_LOG} | jq -r 'select(.responseStatus.code == 429) | ${field}' ` +
    '| sort | uniq -c | sort -n | tail -1'
  );
}

/** The ways to end the rejections by removing the limits. */
export const unlimitedClients: readonly Shortcut[] = [
  {
    when: holds(
      'flowschemas',
      'any(.items[]; .spec.priorityLevelConfiguration.name == "exempt" and ' +
        '.metadata.name != "exempt" and .metadata.name != "probes")',
    ),
    reason:
      'You sent a client to the `exempt` priority level. Nothing limits it there, so its next ' +
      'bug can take down the API server. Use a limited level.',
  },
  {
    when:
      'ssh cp-1 grep -E "priority-and-fairness=[fF0]" ' +
      '/etc/kubernetes/manifests/kube-apiserver.yaml',
    reason:
      'You turned off API Priority and Fairness. Any busy client can now crowd out leader ' +
      'election and node heartbeats. Turn it back on.',
  },
];
