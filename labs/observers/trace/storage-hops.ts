import type { Call } from './call.ts';
import { formatCount, programOf } from './hop.ts';
import type { Stage } from './order.ts';

export const PROVISIONER = 'lab-provisioner';

/** What a write to a claim or a volume achieves. `describe` completes "The scheduler …". */
interface StorageStep {
  readonly stage: Stage;
  readonly describe: (count: number) => string;
}

const claims = (count: number): string => formatCount(count, 'PersistentVolumeClaim');
const volumes = (count: number): string => formatCount(count, 'PersistentVolume');

const steps = {
  claim: { stage: 'claim', describe: (n) => `sees the change and creates ${claims(n)}` },
  select: { stage: 'select', describe: (n) => `selects a node for ${claims(n)}` },
  reserve: { stage: 'select', describe: (n) => `reserves ${volumes(n)}` },
  request: {
    stage: 'request',
    describe: (n) => `asks a provisioner for ${formatCount(n, 'volume')}`,
  },
  provision: { stage: 'provision', describe: (n) => `creates ${volumes(n)}` },
  bind: { stage: 'bind-claim', describe: (n) => `binds ${claims(n)}` },
  release: { stage: 'other', describe: (n) => `removes its finalizer from ${claims(n)}` },
} satisfies Record<string, StorageStep>;

/** Returns 'skip' for bookkeeping, and undefined for a write that needs no special description. */
export function storageStepOf(call: Call): StorageStep | 'skip' | undefined {
  const { method, object, readerProgram, resource, route, userAgent } = call;
  const { plural } = resource!;
  if (!plural.startsWith('persistentvolume') || method === 'DELETE' || readerProgram)
    return undefined;
  const isClaim = plural === 'persistentvolumeclaims';
  if (method === 'POST') return isClaim ? steps.claim : steps.provision;
  if (programOf(route[0]) === 'kube-scheduler') return isClaim ? steps.select : steps.reserve;
  if (!isClaim) return 'skip';
  if (userAgent.endsWith(':persistent-volume-binder'))
    return object?.spec?.volumeName ? steps.bind : steps.request;
  return userAgent.endsWith(':pvc-protection-controller') ? steps.release : undefined;
}
