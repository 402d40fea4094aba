/* The steps that misspell a flag of the API server, find the error on its node, and fix it. */
import type { Scene } from '../../observers/scene-shape.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { wallSecondsOf } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, afterFailure, holds, optional, run, waitUntil } from '../kit/checklists/tasks.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { failed, matches, ran } from '../kit/checks/programs.ts';

export const MANIFEST = manifestPath('kube-apiserver');
const KUBECTL = /kubectl /;
const LOGS = /crictl .*\blogs\b|(cat|tail|less|grep) .*\/var\/log\/(pods|containers)\//;
/** The old container takes 30 seconds to stop, and then the new one has to crash. */
const CRASH_SECONDS = 45;

const isDown = (scene: Scene): boolean => countServing(scene, 'kube-apiserver') === 0;
const hasTypo = (view: LabView): boolean =>
  view.file?.('cp-1', MANIFEST)?.includes('--etcd-servers=') === false;
const editedAt = (view: LabView): number => view.modifiedAt?.('cp-1', MANIFEST) ?? Infinity;
const afterTypo = afterFailure(isDown, 'a misspelled flag in the API server’s manifest');

export const broken: Checklist = {
  tasks: [
    holds(hasTypo),
    added(waitUntil((view) => wallSecondsOf(view.scene) - editedAt(view) >= CRASH_SECONDS)),
    holds(({ programs }) => programs.some((one) => failed(one, KUBECTL) && isDown(one.scene))),
  ],
};

export const reason: Checklist = {
  ...afterTypo,
  tasks: [
    // A reader who goes straight to the node doesn't have to try `kubectl` afterwards.
    optional(ranOnce((one) => failed(one, /kubectl (logs|describe|(get )?events?)\b/))),
    optional(
      ranOnce((one) => ran(one, /crictl .*\bps\b/) && /Exited.*kube-apiserver/.test(one.output)),
    ),
    { check: checkErrorRead },
  ],
};

function checkErrorRead({ programs }: LabView): string | undefined {
  const logs = programs.filter((one) => matches(one, LOGS) && isDown(one.scene));
  if (logs.some(({ output }) => output.includes('unknown flag'))) return undefined;
  return logs.length > 0
    ? 'That doesn’t show the error. Use the newest ID in the `CONTAINER` column.'
    : '';
}

export const mended: Checklist = {
  ...afterTypo,
  tasks: [
    {
      findMissing: ({ scene }) => (isDown(scene) ? '' : undefined),
      advise: (view) =>
        hasTypo(view) ? undefined : 'It’s starting, which can take up to half a minute.',
      isWaiting: (scene, view) => isDown(scene) && !hasTypo(view),
    },
    run(KUBECTL),
  ],
};
