/* The steps that restore the snapshot. A restored member is recognized by its new ID. */
import type { Scene, StaticPodSnapshot } from '../../observers/scene-shape.ts';
import { ranOnce, setUp, type Checklist, type Task } from '../kit/checklists/index.ts';
import { added, holds, optional } from '../kit/checklists/tasks.ts';
import {
  controlPlane,
  countInRotation,
  countServing,
  findLostSite,
  inspectedThenReached,
  podsNamed,
  staticPods,
  viewAt,
} from '../kit/checks/checks.ts';
import type { Check, History, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { GET, GET_PODS, matches, ran, wasRun } from '../kit/checks/programs.ts';
import { isVisit } from './snapshot.ts';
import { RESTORE } from './your-turn.ts';

const breaks = /^cp-\d\/(etcd|kube-)/;
const NODES = ['cp-1', 'cp-2', 'cp-3'];
/** Only `--bump-revision` gets the revision this high. Ordinary writes never do. */
const BUMPED = 100_000_000;

const isBumped = (scene: Scene): boolean => revisionOf(scene) > BUMPED;
const isStarted = (scene: Scene): boolean =>
  staticPods(scene, 'etcd').every(({ hasManifest }) => hasManifest);
const hasFile = (view: LabView, host: string, path: string): boolean =>
  view.modifiedAt?.(host, path) !== undefined;
const requires: Check = (view) =>
  wasRun(view, /etcdctl snapshot save /) || hasFile(view, 'cp-1', '/root/backup.db')
    ? undefined
    : 'This step needs the snapshot from the first step.';

export const oneAlone: Checklist = {
  breaks,
  requires,
  tasks: [
    stopControlPlane(['cp-1']),
    optional(holds((view) => !hasFile(view, 'cp-1', '/var/lib/etcd/member/snap/db'))),
    optional(ranOnce((one) => ran(one, RESTORE), explainFailedRestore)),
    { check: checkOneAlone, isWaiting: (scene) => isStarted(scene) && !hasIsolatedMember(scene) },
  ],
};

export const all: Checklist = {
  breaks,
  requires,
  tasks: [
    optional(holds((view) => NODES.every((node) => hasFile(view, node, '/root/backup.db')))),
    stopControlPlane(NODES),
    restoreEach(RESTORE),
    { check: checkAll, isWaiting: (scene) => isStarted(scene) && countInRotation(scene) === 0 },
  ],
};

export const forgotten: Checklist = {
  requires: (view) => (isRestored(view) ? undefined : 'Restore all three members first.'),
  tasks: [
    added(
      sinceRestore((one) => ran(one, GET_PODS) || matches(one, /kubectl (get|describe) .*web-2/)),
    ),
    sinceRestore((one) => one.code === 0 && isVisit(one), explainLostPod),
  ],
};

export const noticed: Checklist = {
  breaks,
  tasks: [
    stopControlPlane(NODES),
    restoreEach(
      /etcdutl .*--bump-revision/,
      'That restore had no `--bump-revision`. Run it again with both flags.',
    ),
    setUp(({ scene }) => (isBumped(scene) ? undefined : ''), isStarted),
    {
      ...ranOnce(
        (one) => isVisit(one) && one.code !== 0 && isBumped(one.scene),
        ({ programs }) =>
          programs.some((one) => isVisit(one) && isBumped(one.scene))
            ? 'That was too soon. Its kubelet can take two minutes to reconnect.'
            : '',
      ),
      isWaiting: (scene) => findLostSite(scene) === undefined,
    },
  ],
};

/** It's done once etcd and the API server have exited on these nodes. */
function stopControlPlane(nodes: readonly string[]): Task {
  const podsOf = (scene: Scene): StaticPodSnapshot[] =>
    controlPlane(scene)
      .flatMap(({ name, pods }) => (nodes.includes(name) ? pods : []))
      .filter(({ name }) => name === 'etcd' || name === 'kube-apiserver');
  const isMoved = (scene: Scene): boolean => podsOf(scene).every(({ hasManifest }) => !hasManifest);
  return setUp(({ scene }) => {
    if (!isMoved(scene)) return '';
    return podsOf(scene).some(({ state }) => state === 'running')
      ? 'Wait for the processes to exit.'
      : undefined;
  }, isMoved);
}

/** It's done once `pattern` has run on every node while no member was running. */
function restoreEach(pattern: RegExp, otherwise?: string): Task {
  return setUp((view) => {
    const offline = view.programs.filter((one) => podsNamed(one.scene, 'etcd').length === 0);
    const done = offline.filter((one) => ran(one, pattern)).map(({ machine }) => machine);
    const left = NODES.filter((node) => !done.includes(node));
    if (left.length === 0) return undefined;
    const lastServed = view.programs.findLastIndex((one) => countServing(one.scene, 'etcd') > 0);
    const since = { ...view, programs: view.programs.slice(lastServed + 1) };
    if (done.length > 0)
      return explainFailedRestore(since) ?? `Still to restore: \`${left.join('`, `')}\`.`;
    return explainFailedRestore(since) ?? (wasRun(since, RESTORE) ? otherwise : undefined) ?? '';
  });
}

function explainFailedRestore({ programs }: LabView): string | undefined {
  const last = programs.findLast((one) => matches(one, RESTORE));
  return last && last.code !== 0
    ? `The restore failed on \`${last.machine}\`. Read its error.`
    : undefined;
}

function explainLostPod({ scene }: LabView): string | undefined {
  return (
    findLostSite(scene) &&
    '`web-2` has stopped, or was never recreated. “Solve this step” repeats the restore ' +
      'with it running.'
  );
}

function sinceRestore(isMatch: (program: ProgramRun) => boolean, advise?: Check): Task {
  return holds(({ programs }) => {
    const back = programs.findIndex((_, at) => isRestored(viewAt(programs, at)));
    return back !== -1 && programs.slice(back).some(isMatch);
  }, advise);
}

function checkOneAlone(view: LabView): string | undefined {
  const { programs, scene } = view;
  const restoredAt = programs.findIndex((one) => matches(one, RESTORE));
  const isLook = (one: ProgramRun, at: number): boolean =>
    at >= restoredAt && matches(one, GET) && isStarted(one.scene);
  if (restoredAt !== -1 && inspectedThenReached(view, isLook, hasIsolatedMember)) return undefined;
  return hasIsolatedMember(scene) ? 'The restored member is running. Look for `customers`.' : '';
}

function checkAll(view: LabView): string | undefined {
  const { programs } = view;
  // The API answers as soon as two of the members are up.
  const isLook = (one: ProgramRun): boolean =>
    ran(one, GET) && countRestored({ scene: one.scene, programs }) >= 2;
  if (inspectedThenReached(view, isLook, (scene) => isRestored({ scene, programs })))
    return undefined;
  return isRestored(view) && countInRotation(view.scene) > 0
    ? 'The API is back. Look for `customers`.'
    : '';
}

/** Whether one running member has no leader while the other two have one. */
function hasIsolatedMember(scene: Scene): boolean {
  const members = podsNamed(scene, 'etcd').map(({ etcd }) => etcd?.leaderId !== undefined);
  return members.length === 3 && members.filter((hasLeader) => hasLeader).length === 2;
}

export function isRestored(view: History): boolean {
  return countRestored(view) === 3;
}

/** Counts the restored members: those with a leader and a new ID, which a restore assigns. */
function countRestored({ scene, programs }: History): number {
  const first = programs[0] && podsNamed(programs[0].scene, 'etcd');
  const old = new Set(first?.map(({ etcd }) => etcd?.memberId));
  if (old.size === 0) return 0;
  return podsNamed(scene, 'etcd').filter(({ etcd }) => etcd?.leaderId && !old.has(etcd.memberId))
    .length;
}

/** The latest revision among members that have a leader, or 0 if there is no quorum. */
function revisionOf(scene: Scene): number {
  const led = podsNamed(scene, 'etcd').flatMap(({ etcd }) =>
    etcd?.leaderId === undefined ? [] : [etcd.revision],
  );
  return led.length >= 2 ? Math.max(...led) : 0;
}
