import { kinds, type Kind } from '../../api/index.ts';
import { deny, type Admission, type Plugin } from './plugin.ts';

export const PODS_MAX = 3_000;

/** The default maximum number of objects per kind. */
const OBJECTS_MAX = 5_000;
const OBJECTS_MAX_BY_KIND: Readonly<Record<string, number>> = {
  Pod: PODS_MAX,
  Event: 20_000,
  // These kinds have lower limits, because each object creates other objects or work on every node.
  CustomResourceDefinition: 200,
  Namespace: 500,
  Node: 500,
  Service: 500,
};

/** The maximum total size of all objects in etcd. Events have a separate limit of the same size. */
const STORED_MIB_MAX = 16;

/**
 * Updates may grow an object by this many bytes even in a full lab, so that statuses and leases
 * keep working.
 */
const SMALL_GROWTH = 4_096;

/**
 * Limits the number and size of objects, which all live in the browser's memory. It reads the watch
 * cache instead of etcd, so concurrent writes can overshoot a limit slightly.
 *
 * Real Kubernetes has no such plugin.
 */
export const storageLimit: Plugin = {
  name: 'LabStorageLimit',
  *admit(admission) {
    const { kind, operation, user } = admission;
    if (operation === 'delete') return undefined;
    // A kubelet must still be able to register its node, its lease and its static pods.
    if (kind.kind !== 'Event' && user.groups.includes('system:nodes')) return undefined;
    const problem = checkCount(admission) ?? checkBytes(admission);
    return problem === undefined ? undefined : deny(admission, problem);
  },
};

export function formatCount(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

function checkCount({ kind, operation, admissionContext }: Admission): string | undefined {
  const max = OBJECTS_MAX_BY_KIND[kind.kind] ?? OBJECTS_MAX;
  if (operation !== 'create' || admissionContext.usageOf(kind).count < max) return undefined;
  const limit = `lab limit: ${formatCount(max)} ${kind.plural}`;
  return `too many ${kind.plural}; delete some first\n(${limit})`;
}

const objectKinds: readonly Kind[] = kinds.filter((one) => one.isStored && one.kind !== 'Event');

function checkBytes({ kind, object, old, admissionContext }: Admission): string | undefined {
  const counted = kind.kind === 'Event' ? [kind] : objectKinds;
  const bytes = counted.reduce((sum, one) => sum + admissionContext.usageOf(one).bytes, 0);
  if (bytes < STORED_MIB_MAX * 1_048_576) return undefined;
  const growth = old ? JSON.stringify(object).length - JSON.stringify(old).length : Infinity;
  if (growth <= SMALL_GROWTH) return undefined;
  return `too much stored data; delete some objects first\n(lab limit: ${STORED_MIB_MAX} MiB)`;
}
