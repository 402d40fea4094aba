/* The checks for deleting the claims with one volume retained, and restoring from it. */
import { claimNamesOf, type PersistentVolume } from '../../cluster/api/index.ts';
import { findPod, isReady } from '../kit/checks/api-objects.ts';
import { findObject } from '../kit/checks/checks.ts';
import { requested } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  briefly,
  condition,
  gone,
  look,
  miss,
  once,
  otherTarget,
  waiting,
  type Miss,
  type StateCheck,
  type Verdict,
} from '../kit/tasks/index.ts';
import { DB } from './starts.ts';
import { findClaim, findVolumeOf, hasOrders, oldVolumes, oldVolumesWithOrders } from './volumes.ts';

export const DB_CLAIMS = 'persistentvolumeclaims/data-db-*';

const isKept = ({ spec }: PersistentVolume): boolean =>
  spec.persistentVolumeReclaimPolicy === 'Retain';
const keptVolumes = (view: LabView): PersistentVolume[] =>
  oldVolumesWithOrders(view).filter(isKept);

/** The volume of `db-0`, before or after its claim is deleted. */
function findOrders(view: LabView): PersistentVolume | undefined {
  const volume = findVolumeOf(view, 'data-db-0');
  return keptVolumes(view)[0] ?? (volume && hasOrders(view, volume) ? volume : undefined);
}

export const ordersSaved = condition(
  'an order number saved on the volume of `db-0`',
  (view) => findOrders(view) !== undefined,
);

export const ordersRetained = briefly(
  condition('a retained volume that has the old orders', (view) => keptVolumes(view).length > 0),
);

function judgeRetained(view: LabView): Verdict {
  const volume = findOrders(view);
  return volume && isKept(volume) ? 'done' : undefined;
}

export const retained: StateCheck = {
  what: 'the volume of `db-0` retained',
  holds: judgeRetained,
  judge: (view, { programs }) =>
    judgeRetained(view) ??
    (programs.some((one) => requested(one, /^(PATCH|PUT) .*\/persistentvolumes\//))
      ? miss('The volume of the claim `data-db-0` still has the reclaim policy `Delete`.')
      : undefined),
};

const allGone = gone(DB_CLAIMS);

export const claimsDeleted: StateCheck = {
  ...allGone,
  judge(view, since) {
    const [first, second] = ['data-db-0', 'data-db-1'].map((name) => findClaim(view, name));
    if (!first && second && !second.metadata.deletionTimestamp) {
      return otherTarget('`data-db-1` is still there. Delete it too.');
    }
    if (!second && first && !first.metadata.deletionTimestamp) {
      return miss('`data-db-0` is still there. Delete it too.');
    }
    return allGone.judge(view, since);
  },
};

export const volumesLeft = once(
  (view) => keptVolumes(view).some(({ status }) => status?.phase === 'Released'),
  'The volume hasn’t been released yet. Look again in a few seconds.',
  look('persistentvolumes', { what: 'their status', shows: /Released/ }, { isAnyEnough: true }),
);

export function checkRestored(view: LabView): string | Miss | undefined {
  const old = oldVolumesWithOrders(view).map(({ metadata }) => metadata.name);
  if (old.length === 0) {
    return (
      'No PersistentVolume holds the old `orders` key. Its directory may still be in ' +
      '`/srv/nfs`. If not, set the key in `db-0` and repeat the previous step.'
    );
  }
  const pod = findPod(view, 'db-0');
  if (!pod || !findObject(view, DB)) return '';
  const claims = claimNamesOf(pod).flatMap((name) => findClaim(view, name) ?? []);
  if (claims.some(({ status }) => status?.phase !== 'Bound')) {
    return 'The claim of `db-0` isn’t bound. Check its events, and the volume’s `claimRef`.';
  }
  if (!claims.some(({ spec }) => old.includes(spec.volumeName))) {
    const isRetained = oldVolumes(view).some(({ metadata }) =>
      claims.some(({ spec }) => spec.volumeName === metadata.name),
    );
    const problem = isRetained
      ? 'This retained volume has no `orders` key. Look for the one that does in `/srv/nfs`.'
      : '`db-0` got a new, empty volume.';
    const undo = 'A bound claim can’t change volumes, so delete the StatefulSet and that claim';
    return oldVolumesWithOrders(view).every(({ status }) => status?.phase === 'Released')
      ? `${problem} The old one is still \`Released\`, so no new claim can bind to it. ${undo}, ` +
          'and then make the old volume available before you try again.'
      : `${problem} ${undo} before you try again.`;
  }
  return isReady(pod) ? undefined : waiting('`db-0` has its old volume, but isn’t ready yet.');
}
