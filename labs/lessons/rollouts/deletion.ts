/* The steps about what a deletion leaves behind: orphans, and objects with finalizers. */
import { findObject } from '../kit/checks/checks.ts';
import { matches } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { advising, briefly, condition, deployment, exists, miss } from '../kit/tasks/index.ts';
import type { Fact, Since, StateCheck } from '../kit/tasks/index.ts';
import { findShop } from './deployment.ts';

export const STAGING = '/registry/namespaces/staging';
export const HELD = '/registry/configmaps/default/held';
const DNS_RECORD = '/registry/configmaps/staging/dns-record';
const DELETE_STAGING = /kubectl delete (ns|namespaces?)\b.*\bstaging\b/;

export function hasOrphans(view: LabView): boolean {
  const replicaSets = view.objects?.('/registry/replicasets/default/shop-') ?? [];
  return (
    findShop(view) === undefined &&
    replicaSets.some(({ metadata, spec }) => !('ownerReferences' in metadata) && spec?.['replicas'])
  );
}

interface PodTemplate {
  readonly metadata: { readonly annotations?: unknown };
  readonly spec: { readonly containers: readonly { readonly image: string }[] };
}

/** Orphans with another image, or the annotation from a restart, would be replaced in a rollout. */
export function hasOrphansToKeep(view: LabView): boolean {
  const replicaSets = view.objects?.('/registry/replicasets/default/shop-') ?? [];
  const templates = replicaSets
    .filter(({ spec }) => spec?.['replicas'])
    .map(({ spec }) => spec!['template'] as PodTemplate);
  const isUnmodified = ({ metadata, spec }: PodTemplate): boolean =>
    !metadata.annotations && spec.containers[0]?.image === 'nginx:1.28';
  return hasOrphans(view) && templates.every(isUnmodified);
}

export const orphansToKeep = briefly(
  condition('the orphans of an unmodified `nginx:1.28` Deployment', hasOrphansToKeep),
);

export const orphaned = advising(
  (view) =>
    findShop(view)
      ? undefined
      : 'The Deployment took its pods with it. Create it again, with four replicas of ' +
        '`nginx:1.28`, then use `--cascade=orphan`.',
  condition('`shop` orphaned', hasOrphans),
);

const recreated = deployment('shop', { image: 'nginx:1.28', replicas: 4 });

/** Scaling up afterward would start new pods, and the next task is about the old ones' ages. */
export const adopted: StateCheck = {
  ...recreated,
  judge(view, since) {
    const verdict = recreated.judge(view, since);
    const count = Number(findShop(view)?.spec?.['replicas'] ?? 4);
    if (count >= 4 || verdict === 'done' || verdict?.isOtherTarget) return verdict;
    return miss(
      `\`shop\` asks for ${count} ${count === 1 ? 'replica' : 'replicas'}, not 4, so it adopted ` +
        'the pods and deleted the extra ones. Use Undo, and create it with `--replicas=4`.',
    );
  },
};

export function checkCascaded(view: LabView): string | undefined {
  if (findShop(view)) return '';
  return hasOrphans(view)
    ? 'That orphaned them again. Create `shop`, and delete it without `--cascade`.'
    : undefined;
}

export const withFinalizer = briefly(
  exists('configmaps/held', ({ metadata }) =>
    'finalizers' in metadata ? undefined : '`held` has no finalizer yet. Run the `kubectl patch`.',
  ),
);

export function checkMarked(view: LabView): string | undefined {
  const held = findObject(view, HELD);
  if (!held) return '`held` is gone, because it had no finalizer. Run the first command again.';
  return 'deletionTimestamp' in held.metadata ? undefined : '';
}

export const deletionTimestamp: Fact = {
  what: 'that it’s marked for deletion',
  shows: /deletionTimestamp/,
  field: /deletionTimestamp/,
  tip: 'Add `-o yaml`.',
  formats: ['yaml', 'json'],
};

export function checkReleased(view: LabView, { programs }: Since): string | undefined {
  if (!findObject(view, HELD)) return undefined;
  return programs.some(({ output }) => output.includes('held patched (no change)'))
    ? 'A patch merges this list, so an empty one removes nothing. Set it to `null`.'
    : '';
}

export function checkFinalizer(view: LabView): string | undefined {
  const phase = findObject(view, STAGING)?.status?.['phase'];
  if (phase === 'Terminating') return '`staging` is still `Terminating`.';
  // A blocked `kubectl delete` fails or is interrupted, so its exit status doesn't matter.
  const wasDeleted = view.programs.some((one) => matches(one, DELETE_STAGING));
  if (phase !== undefined || !wasDeleted) return '';
  return findObject(view, DNS_RECORD) === undefined
    ? undefined
    : 'Forcing the namespace out left an object in etcd. Recreate `staging` and release it.';
}
