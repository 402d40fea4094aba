// Source: stateful_set_control.go `updateStatefulSet`, `processReplica`, `processCondemned`
import type { Pod, StatefulSet } from '../../api/index.ts';
import {
  isActive,
  isAvailable,
  isTerminal,
  REVISION_LABEL,
} from '../../client/pod-control/index.ts';
import { desiredOrdinals, isCondemned, ordinalOf } from './identity.ts';
import type { Revision, Revisions } from './identity.ts';

export interface Plan {
  /** The ordinals to create pods for. */
  readonly missing: readonly number[];
  readonly victims: readonly Pod[];
}

/** One of the desired ordinals, and the pod that has it. */
interface Slot {
  readonly ordinal: number;
  readonly pod: Pod | undefined;
}

const isTerminating = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined;

/** Plans the next step. Creating missing pods comes first, then scaling down, then updating. */
export function planPods(
  set: StatefulSet,
  pods: readonly Pod[],
  updateRevision: string,
  nowSeconds: number,
): Plan {
  const isHealthy = (pod: Pod | undefined): boolean =>
    pod !== undefined &&
    isActive(pod) &&
    isAvailable(pod, set.spec.minReadySeconds ?? 0, nowSeconds);
  const byOrdinal = new Map(pods.map((pod) => [ordinalOf(set, pod), pod]));
  const slots = desiredOrdinals(set).map((ordinal) => ({ ordinal, pod: byOrdinal.get(ordinal) }));
  const condemned = pods
    .filter((pod) => isCondemned(set, pod))
    .sort((a, b) => ordinalOf(set, a) - ordinalOf(set, b));
  const outdated = nextToUpdate(set, slots, updateRevision, isHealthy);

  if (set.spec.podManagementPolicy === 'Parallel') {
    const { missing, victims } = repair(slots);
    const all = new Set([...victims, ...condemned.toReversed(), ...outdated]);
    return { missing, victims: [...all].filter((pod) => !isTerminating(pod)) };
  }
  const blocked = slots.find(({ pod }) => !isHealthy(pod));
  if (blocked) return repair([blocked]);
  const last = condemned.at(-1);
  if (!last) return { missing: [], victims: outdated };
  // When scaling down, delete an unhealthy pod only if all pods with lower ordinals are healthy.
  const mayGo = isHealthy(last) || condemned.find((pod) => !isHealthy(pod)) === last;
  return { missing: [], victims: mayGo && !isTerminating(last) ? [last] : [] };
}

/** Creates missing pods and deletes terminated ones, whose replacements need the same name. */
function repair(slots: readonly Slot[]): Plan {
  return {
    missing: slots.filter(({ pod }) => !pod).map(({ ordinal }) => ordinal),
    victims: slots.flatMap(({ pod }) => (pod && isTerminal(pod) && !isTerminating(pod) ? pod : [])),
  };
}

/** The outdated pod with the highest ordinal, once every pod above it is healthy. */
function nextToUpdate(
  { spec }: StatefulSet,
  slots: readonly Slot[],
  updateRevision: string,
  isHealthy: (pod: Pod | undefined) => boolean,
): Pod[] {
  if (spec.updateStrategy?.type === 'OnDelete') return [];
  for (const { pod } of slots.slice(spec.updateStrategy?.rollingUpdate?.partition).toReversed()) {
    if (!pod || isTerminating(pod)) break;
    if (pod.metadata.labels?.[REVISION_LABEL] !== updateRevision) return [pod];
    if (!isHealthy(pod)) break;
  }
  return [];
}

/**
 * Chooses the revision for a new pod. Ordinals below `partition` keep the old template.
 *
 * Source: `newVersioned…Pod`
 */
export function revisionFor(
  { spec, status }: StatefulSet,
  ordinal: number,
  { current, update }: Revisions,
): Revision {
  if (spec.updateStrategy?.type === 'OnDelete') return update;
  const partition = spec.updateStrategy?.rollingUpdate?.partition ?? status?.currentReplicas ?? 0;
  return ordinal < (spec.ordinals?.start ?? 0) + partition ? current : update;
}
