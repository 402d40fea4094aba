/* States that only need time. */
import type { Pod } from '../../../cluster/api/index.ts';
import type { BalancerView } from '../../../cluster/balancer/index.ts';
import { SECOND } from '../../../cluster/kernel/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { present, type Finding } from '../finding.ts';
import { formatSentence, type Statement } from '../statement.ts';
import type { World } from '../world.ts';
import { isOverdue, stuck } from './overdue.ts';

/** Whatever is still catching up this long after a repair has some other problem. */
export const RECOVERY_US = 20 * SECOND;

/**
 * @param subject What was failing before the repair.
 * @param onsetUs When this state began, if back-offs can make it outlast a repair for long.
 */
export function awaiting(
  world: World,
  subject: string,
  wait: string | Statement,
  onsetUs = Infinity,
): Finding {
  const statement = typeof wait === 'string' ? { text: wait } : wait;
  const mechanism = formatSentence(statement);
  if (isOverdue(world, Number.isFinite(onsetUs) ? onsetUs : 0)) {
    const [host, name] = subject.split('/');
    const log = name ? `the log of ${name} on ${host}` : 'the API servers’ logs';
    return { ...statement, mechanism, otherwise: stuck(log) };
  }
  const sinceUs = Math.min(onsetUs, world.kernel.nowUs - RECOVERY_US);
  return {
    ...statement,
    mechanism,
    recovery: { query: { subject }, sinceUs },
    otherwise: 'Ask again in a few seconds.',
  };
}

/** Since when a load balancer has had this host's API server down without a break. */
export function downSince(world: World, { machine }: ObservedHost): number {
  const servers = world
    .hostsOf('haproxy')
    .flatMap((host) => world.view<BalancerView>(host, 'haproxy')?.backendAt(6443)?.servers ?? [])
    .filter(({ config, isUp }) => !isUp && machine.addresses.includes(config.address));
  return Math.min(...servers.map(({ uptime }) => uptime.changedUs));
}

/** An old pod may be starting because its node is back. A new one may repair its Service. */
export function recoveryOf(world: World, pod: Pod): Finding['recovery'] {
  const { creationTimestamp, labels, namespace = '' } = pod.metadata;
  const host = world.host(pod.spec.nodeName);
  const backUs = host?.process('containerd')?.startedAtUs ?? -Infinity;
  if (host && backUs > Math.max(world.timeOf(creationTimestamp), world.kernel.nowUs - RECOVERY_US))
    return { query: { subject: `${host.name}/containerd` }, sinceUs: backUs - RECOVERY_US };
  // The change may fall in the second before the pod's timestamp.
  return recoveryOfService(world, namespace, labels, world.timeOf(creationTimestamp) - SECOND);
}

/** For the Service that selects pods with these labels, if there is one. */
export function recoveryOfService(
  world: World,
  namespace: string,
  labels: Pod['metadata']['labels'],
  sinceUs: number,
): Finding['recovery'] {
  const service = world.sources.stored
    .services()
    .find(
      ({ metadata, spec: { selector } }) =>
        metadata.namespace === namespace &&
        selector &&
        Object.entries(selector).every(([key, value]) => labels?.[key] === value),
    );
  return service && { query: { subject: `service/${service.metadata.name}`, namespace }, sinceUs };
}

/** Whether an etcd member or an API server is new enough for others to be catching up. */
export const hasJustStarted = ({ kernel, sources }: World): boolean =>
  sources.hosts.some((host) =>
    ['etcd', 'kube-apiserver'].some(
      (name) => kernel.nowUs - (host.process(name)?.startedAtUs ?? -Infinity) < RECOVERY_US,
    ),
  );

/** Whether every branch ends at something that only needs time. */
export function isRecovering(findings: readonly Finding[]): boolean {
  return (
    findings.length > 0 &&
    findings.every(
      ({ because = [], causes = [], recovery }) =>
        present(causes).length === 0 && (recovery || isRecovering(present(because))),
    )
  );
}
