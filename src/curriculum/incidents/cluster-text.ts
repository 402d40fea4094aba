/* How the pages describe an incident's cluster. */
import type { IncidentSummary } from '../../../labs/host/protocol/incident.ts';

export const DIFFICULTY_LABELS: Readonly<Record<IncidentSummary['difficulty'], string>> = {
  easy: 'Easy',
  medium: 'Medium',
  hard: 'Hard',
};

export function isHighlyAvailable({ controlPlaneNodes, etcdHosts }: IncidentSummary): boolean {
  return controlPlaneNodes > 1 || etcdHosts > 1;
}

/** Paragraphs with `code` in backticks. */
export function describeCluster(incident: IncidentSummary): string {
  const { controlPlaneNodes, etcdHosts, profile, workers } = incident;
  const etcd = etcdHosts === 0 ? 'stacked etcd' : `external etcd on ${hosts('etcd', etcdHosts)}`;
  const balancer =
    profile === 'kubernetes-vip'
      ? 'a pair of HAProxy load balancers with a virtual IP'
      : 'an HAProxy load balancer';
  return (
    `The control plane runs on ${hosts('cp', controlPlaneNodes)} with ${etcd}, behind ` +
    `${balancer}. Workloads run on ${hosts('worker', workers)}. You’re on \`workstation\`, ` +
    'with `kubectl` and `ssh` access to every host.\n\n' +
    'Customers connect to NodePort 30080 on any worker, and reach `storefront`, a DaemonSet ' +
    '(one pod on each worker). It calls the `shop` Service by its DNS name, and the `shop` ' +
    'Deployment serves the page.'
  );
}

function hosts(prefix: string, count: number): string {
  if (count === 1) return `\`${prefix}-1\``;
  return `\`${prefix}-1\` ${count === 2 ? 'and' : 'to'} \`${prefix}-${count}\``;
}
