/* The steps that delete the claims with one volume retained, and restore the database from it. */
import { claimNamesOf, type PersistentVolume } from '../../cluster/api/index.ts';
import { findPod, isReady } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { holds, optional } from '../kit/checklists/tasks.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { GET, ran } from '../kit/checks/programs.ts';
import { DB } from './starts.ts';
import { findClaim, findVolumeOf, hasOrders, oldVolumes, oldVolumesWithOrders } from './volumes.ts';

const isKept = ({ spec }: PersistentVolume): boolean =>
  spec.persistentVolumeReclaimPolicy === 'Retain';
const isReleased = (view: LabView): boolean => oldVolumesWithOrders(view).some(isKept);

export const reclaim: Checklist = {
  tasks: [
    { check: checkRetained },
    optional(holds((view) => !findObject(view, DB))),
    holds(isReleased),
    ranOnce((one) => ran(one, GET) && one.output.includes('Released')),
  ],
};

function checkRetained(view: LabView): string | undefined {
  if (isReleased(view)) return undefined;
  const volume = findVolumeOf(view, 'data-db-0');
  if (!volume) return 'There is no volume for `db-0` to retain. Apply `db.yaml` first.';
  if (!hasOrders(view, volume)) {
    return '`db-0` has no data to keep yet. Run `kubectl exec db-0 -- redis-cli incr orders`.';
  }
  return isKept(volume) ? undefined : '';
}

export const yourTurn: Checklist = { tasks: [{ check: checkRestored }] };

function checkRestored(view: LabView): string | undefined {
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
    return (
      `${problem} A bound claim can’t change volumes, so delete the StatefulSet and that ` +
      'claim before you try again.'
    );
  }
  return isReady(pod) ? undefined : '`db-0` has its old volume, but isn’t ready yet.';
}
