/* What the diagram says about each host and about quorum, for a design and one of its failures. */
import { hostsOf, membersOf, type Design, type Host } from '../../../labs/designer/design.ts';
import type { FailureResult } from '../../../labs/designer/results.ts';
import type { ComponentName } from '../../../labs/host/protocol/protocol.ts';
import { quorum } from '../../../labs/rules/quorum.ts';

export interface ComponentState {
  readonly name: ComponentName;
  /** Set if its host has power, but it can't do its job. */
  readonly problem?: string;
  /** The API servers that a load balancer still uses. */
  readonly note?: string;
}

export interface HostState extends Host {
  readonly isOff: boolean;
  readonly components: readonly ComponentState[];
}

export interface QuorumState {
  readonly members: number;
  readonly needed: number;
  /** The most members that any one of them can reach, counting itself. */
  readonly connected: number;
}

export interface DiagramState {
  readonly hosts: readonly HostState[];
  readonly quorum: QuorumState;
  readonly partitioned: string | undefined;
}

/** The design says what to draw. Whatever is wrong with it comes from the simulation's result. */
export function diagramStateOf(
  design: Design,
  result?: Pick<FailureResult, 'damage' | 'failure' | 'lost'>,
): DiagramState {
  const { damage, failure, lost = [] } = result ?? {};
  const stateOf = (host: string, name: ComponentName): ComponentState => {
    if (!damage || lost.includes(host)) return { name };
    const broken = damage.components.find((other) => other.host === host && other.name === name);
    if (broken) return { name, problem: broken.condition };
    const rotation = name === 'haproxy' && damage.rotations.find((other) => other.host === host);
    return rotation ? { name, note: `to ${rotation.backends.join(', ')}` } : { name };
  };
  const hosts = hostsOf(design).map((host) => ({
    ...host,
    isOff: lost.includes(host.name),
    components: listDrawn(design, host).map((name) => stateOf(host.name, name)),
  }));

  const planned = membersOf(design).length;
  const { available = planned, members = planned, needed = quorum(planned) } = damage?.etcd ?? {};
  return {
    hosts,
    quorum: { members, needed, connected: available },
    partitioned: failure?.kind === 'partition' ? failure.zone : undefined,
  };
}

function listDrawn({ etcd, loadBalancers }: Design, { role }: Host): ComponentName[] {
  switch (role) {
    case 'worker':
      return ['kubelet'];
    case 'balancer':
      return loadBalancers > 1 ? ['haproxy', 'keepalived'] : ['haproxy'];
    case 'etcd':
      return ['etcd'];
    case 'control-plane':
      return etcd === 'stacked' ? ['kube-apiserver', 'etcd'] : ['kube-apiserver'];
  }
}
