/** The disaster recovery task: one surviving node has to serve the API by itself. */
import { parseTimestamp } from '../../cluster/api/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { wallSecondsOf } from '../kit/checks/api-objects.ts';
import {
  controlPlane,
  countInRotation,
  countServing,
  findObject,
  podsNamed,
} from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { matches } from '../kit/checks/programs.ts';
import { waiting, type Miss } from '../kit/tasks/index.ts';

/** Captures the name of the snapshot file. */
export const RESTORE = /etcd[cu]tl .*\bsnapshot restore\b(?:.*?([\w.-]*db)(?![\w/.-]))?/;
const COPY_DATA = /etcdctl snapshot save |(cp|mv|scp|etcdutl) .*\bmember\/snap\/db\b/;
/** A kubelet renews its Lease every 10 seconds. */
const RENEWAL_SLACK_SECONDS = 20;

export function checkYourTurn(view: LabView): string | Miss | undefined {
  const { scene } = view;
  if (controlPlane(scene).some(({ name, isOn }) => isOn && name !== 'cp-1')) {
    return '`cp-2` and `cp-3` are gone for good in this task. Power them off, and leave them off.';
  }
  const member = podsNamed(scene, 'etcd')[0]?.etcd;
  if (member === undefined) return 'etcd isn’t running on `cp-1`.';
  if (member.voters.length > 1) {
    return `etcd on \`cp-1\` is one of ${member.voters.length} members, so it has no quorum.`;
  }
  if (hasOldData(view)) {
    return (
      'That snapshot is older than the surviving member’s data, so the later changes are lost. ' +
      'Restore the survivor’s: a new snapshot, or `member/snap/db` in its old data directory. If ' +
      'you have neither, rewind to before you deleted it.'
    );
  }
  if (countServing(scene, 'kube-apiserver') === 0 || countInRotation(scene) === 0) {
    return waiting('etcd has a quorum, but the API isn’t available yet.');
  }
  if (findObject(view, '/registry/configmaps/default/customers') === undefined) {
    return 'The API is back, but `customers` is missing.';
  }
  const stopped = podsOfSurvivor(scene).find(({ state }) => state !== 'running');
  if (stopped) return waiting(`The API is back, but \`${stopped.name}\` isn’t running yet.`);
  return findStaleWatchers(view, member.revision);
}

/** True if the reader lost writes by restoring a file that wasn't taken from the survivor. */
function hasOldData(view: LabView): boolean {
  const { programs, scene } = view;
  const lost = controlPlane(scene).filter(({ isOn }) => !isOn);
  const outageUs = Math.max(...lost.map(({ lostPowerUs = 0 }) => lostPowerUs));
  const since = programs.filter(({ atUs }) => atUs >= outageUs);
  const restore = since.findLast((program) => matches(program, RESTORE));
  if (restore === undefined) return false;
  const file = RESTORE.exec(restore.command)![1] ?? '';
  if (since.some((one) => matches(one, COPY_DATA) && one.command.includes(file))) return false;
  // The dead nodes stopped renewing their Leases at the outage. If the stored renewal times are
  // much older than the outage, the data came from an old backup.
  const renewals = lost.map(({ name }) => {
    const lease = findObject(view, `/registry/leases/kube-node-lease/${name}`);
    return parseTimestamp(lease?.spec?.['renewTime'] as string | undefined) ?? 0;
  });
  return (
    Math.max(...renewals) < wallSecondsOf({ ...scene, atUs: outageUs }) - RENEWAL_SLACK_SECONDS
  );
}

/**
 * Returns a message if the restore lowered etcd's revision, which makes the kubelets' watches miss
 * changes. The reader can fix that with `--bump-revision` or by restarting the kubelets.
 */
function findStaleWatchers({ programs, scene }: LabView, revision: number): string | undefined {
  const before = programs.findLast((program) => countServing(program.scene, 'etcd') > 1)?.scene;
  if (before === undefined) return undefined;
  const highest = Math.max(...podsNamed(before, 'etcd').map(({ etcd }) => etcd?.revision ?? 0));
  const oldKubelets = workerKubelets(before);
  const areRestarted = workerKubelets(scene).every((pid, at) => pid && pid !== oldKubelets[at]);
  if (revision >= highest || areRestarted) return undefined;
  return (
    `The API is back, but the revision went from ${highest} down to ${revision}, so the ` +
    'workers’ kubelets are missing changes.'
  );
}

function podsOfSurvivor(scene: Scene) {
  return controlPlane(scene).flatMap(({ isOn, pods }) => (isOn ? pods : []));
}

function workerKubelets({ machines }: Scene): (number | undefined)[] {
  return machines
    .filter(({ role }) => role === 'worker')
    .map(({ units }) => units.find(({ name }) => name === 'kubelet')?.pid);
}
