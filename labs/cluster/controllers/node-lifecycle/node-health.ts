import {
  copyOf,
  parseTimestamp,
  type Lease,
  type Node,
  type NodeCondition,
} from '../../api/index.ts';
import { EPOCH_SECONDS, formatRfc3339, SECOND, type Process } from '../../kernel/index.ts';

/** What the controller remembers about a node between checks. */
export interface NodeHealth {
  /** The last observed Ready condition. */
  readonly ready: NodeCondition | undefined;
  /** The last observed `renewTime` of the node's Lease. */
  readonly renewTime: string | undefined;
  /** When a heartbeat was last observed, by the controller's own clock. */
  readonly seenUs: number;
}

export function readyCondition({ status }: Node): NodeCondition | undefined {
  return status?.conditions?.find(({ type }) => type === 'Ready');
}

/**
 * Updates a node's health record. Any new Lease renewal or status report counts as a heartbeat now.
 * The node's timestamps aren't compared with our clock, because the clocks may be skewed.
 *
 * Source: the first half of `tryUpdateNodeHealth`
 */
export function observeHealth(
  before: NodeHealth | undefined,
  node: Node,
  lease: Lease | undefined,
  { nowUs, wallUs }: Pick<Process, 'nowUs' | 'wallUs'>,
): NodeHealth {
  const ready = readyCondition(node);
  const renewTime = lease?.spec?.renewTime;
  const hasRenewed = renewTime !== undefined && renewTime > (before?.renewTime ?? '');
  if (hasRenewed) return { ready, renewTime, seenUs: nowUs };
  const known = { ready, renewTime: before?.renewTime };
  if (before === undefined) {
    return { ...known, seenUs: ready ? nowUs : nowUs - (wallUs - createdUs(node)) };
  }
  const hasHeartbeat =
    (before.ready === undefined) !== (ready === undefined) ||
    before.ready?.lastHeartbeatTime !== ready?.lastHeartbeatTime;
  return { ...known, seenUs: hasHeartbeat ? nowUs : before.seenUs };
}

function createdUs({ metadata }: Node): number {
  const seconds = parseTimestamp(metadata.creationTimestamp) ?? EPOCH_SECONDS;
  return (seconds - EPOCH_SECONDS) * SECOND;
}

/** The kubelet's conditions, which become Unknown when its heartbeats stop. */
const reported = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

export function withUnknownConditions(node: Node, wallUs: number): Node {
  const updated = copyOf(node);
  updated.status ??= {};
  const conditions = (updated.status.conditions ??= []);
  const lastTransitionTime = formatRfc3339(wallUs);
  for (const type of reported) {
    const condition = conditions.find((one) => one.type === type);
    if (condition === undefined) {
      conditions.push({
        type,
        status: 'Unknown',
        lastHeartbeatTime: node.metadata.creationTimestamp ?? null,
        lastTransitionTime,
        reason: 'NodeStatusNeverUpdated',
        message: 'Kubelet never posted node status.',
      });
    } else if (condition.status !== 'Unknown') {
      condition.status = 'Unknown';
      condition.reason = 'NodeStatusUnknown';
      condition.message = 'Kubelet stopped posting node status.';
      condition.lastTransitionTime = lastTransitionTime;
    }
  }
  return updated;
}
