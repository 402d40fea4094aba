/* The steps that fill etcd to its quota, and recover from the NOSPACE alarm. */
import type { Pod } from '../../cluster/api/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { readObject } from '../api-objects.ts';
import { ranOnce, setUp, type Checklist } from '../checklists/index.ts';
import { afterFailure, exists, holds, KUBECTL_WRITE, run, when } from '../checklists/tasks.ts';
import { countServing, podsNamed } from '../checks.ts';
import type { LabView } from '../lesson.ts';
import { matches, ran, requested } from '../programs.ts';

export const DIARY = '/registry/configmaps/default/diary';
const QUOTA_FLAG = '--quota-backend-bytes';

export function isFull(scene: Scene): boolean {
  return podsNamed(scene, 'etcd').some(({ etcd }) => etcd?.hasNoSpace === true);
}

const hasQuota = (view: LabView): boolean =>
  view.file?.('cp-1', manifestPath('etcd'))?.includes(QUOTA_FLAG) ?? false;

/** Whether the kubelet runs the static pod with this flag, and the API is serving again. */
export function hasRestartedWith(view: LabView, pod: string, flag: string): boolean {
  const mirror = readObject<Pod>(view, `/registry/pods/kube-system/${pod}-cp-1`);
  const hasFlag = mirror?.spec.containers[0]?.command?.some((word) => word.startsWith(flag));
  return hasFlag === true && countServing(view.scene, 'kube-apiserver') > 0;
}

export const fill: Checklist = {
  tasks: [
    setUp(checkQuota, (_, view) => hasQuota(view)),
    { ...exists(DIARY), isSetup: true },
    holds(({ programs, scene }) => isFull(scene) || programs.some((one) => isFull(one.scene))),
  ],
};

function checkQuota(view: LabView): string | undefined {
  if (hasRestartedWith(view, 'etcd', QUOTA_FLAG)) return undefined;
  return hasQuota(view) ? 'etcd is restarting, which can take up to a minute.' : '';
}

const whenFull = afterFailure(isFull, 'a full database');
const stillFull = when(isFull, 'The database is below its quota again. Fill it as before.');

export const deleteObject: Checklist = {
  ...whenFull,
  tasks: [
    ranOnce((one) => ran(one, /df\b/) && one.machine === 'cp-1'),
    run(/kubectl delete /, stillFull),
    {
      isProgram: ({ output }) => output.includes('database space exceeded'),
      findMissing: stillFull,
    },
  ],
};

export const makeRoom: Checklist = {
  ...whenFull,
  tasks: [
    run(/etcdctl compact/),
    run(/etcdctl defrag/),
    // A reader who has already cleared the alarm can't be refused any more.
    {
      findMissing: ({ program, scene }) =>
        !isFull(scene) || (program && matches(program, KUBECTL_WRITE)) ? undefined : '',
    },
    {
      isProgram: (one) => requested(one, /^(POST|PUT|PATCH) /),
      advise: ({ scene }) =>
        isFull(scene) ? undefined : 'The alarm is cleared. Now create an object.',
    },
  ],
};
