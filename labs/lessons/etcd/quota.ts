/* The steps that fill etcd to its quota, and recover from the NOSPACE alarm. */
import type { Scene } from '../../observers/scene-shape.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import {
  added,
  afterFailure,
  exists,
  holds,
  KUBECTL_WRITE,
  run,
  when,
} from '../kit/checklists/tasks.ts';
import { podsNamed } from '../kit/checks/checks.ts';
import { matches, ran, requested } from '../kit/checks/programs.ts';
import { addFlag } from './flag.ts';

export const DIARY = '/registry/configmaps/default/diary';
export const QUOTA_FLAG = '--quota-backend-bytes=16000000';

export function isFull(scene: Scene): boolean {
  return podsNamed(scene, 'etcd').some(({ etcd }) => etcd?.hasNoSpace === true);
}

export const fill: Checklist = {
  tasks: [
    addFlag('etcd', QUOTA_FLAG),
    { ...exists(DIARY), isSetup: true },
    holds(({ programs, scene }) => isFull(scene) || programs.some((one) => isFull(one.scene))),
  ],
};

const whenFull = afterFailure(isFull, 'a full database');
const stillFull = when(isFull, 'The database is below its quota again. Fill it as before.');

export const deleteObject: Checklist = {
  ...whenFull,
  tasks: [
    added(ranOnce((one) => ran(one, /df\b/) && one.machine === 'cp-1')),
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
      isProgram: (one) => matches(one, /kubectl /) && requested(one, /^(POST|PUT|PATCH) /),
      advise: ({ scene }) =>
        isFull(scene) ? undefined : 'The alarm is cleared. Now create an object.',
    },
  ],
};
