/* The steps that misspell a flag of the API server, find the error on its node, and fix it. */
import { manifestPath } from '../../topology/static-pods.ts';
import { wallSecondsOf } from '../kit/checks/api-objects.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { brokenManifest, ensure } from '../kit/starts/starts.ts';
import { condition, goal, otherTarget, output, waiting } from '../kit/tasks/index.ts';
import type { StateCheck, Verdict } from '../kit/tasks/index.ts';

const MANIFEST = manifestPath('kube-apiserver');
const [RIGHT, WRONG] = ['--etcd-servers=', '--etcd-server='];
/** The old container takes 30 seconds to stop, and then the new one has to crash. */
const CRASH_SECONDS = 45;

const isDown = ({ scene }: LabView): boolean => countServing(scene, 'kube-apiserver') === 0;
const has = (view: LabView, flag: string) => view.file?.('cp-1', MANIFEST)?.includes(flag);

export const misspelled = brokenManifest(
  'cp-1',
  'kube-apiserver',
  WRONG,
  `ssh cp-1 sed -i s/${RIGHT}/${WRONG}/ ${MANIFEST}; sleep 50`,
);
export const untilDown = ensure(isDown, 'sleep 50');

function judgeTypo(view: LabView): Verdict {
  if (has(view, WRONG)) return 'done';
  if (has(view, RIGHT) !== false) return undefined;
  return otherTarget(`That’s a different edit. Make the flag read \`${WRONG}\`.`);
}

export const typo: StateCheck = {
  what: 'a misspelled flag in the API server’s manifest',
  judge: judgeTypo,
  holds: judgeTypo,
};

export function hasCrashed(view: LabView): boolean {
  const editedAt = view.modifiedAt?.('cp-1', MANIFEST) ?? Infinity;
  return wallSecondsOf(view.scene) - editedAt >= CRASH_SECONDS;
}

export const readError = output({
  by: /crictl .*\blogs\b|(cat|tail|less|grep) .*\/var\/log\/(pods|containers)\//,
  on: 'cp-1',
  what: 'the error',
  shows: /unknown flag/,
  tip: 'Use the API server’s newest ID in the `CONTAINER` column.',
});

export const outage = condition(
  'the API server down because of a misspelled flag',
  (view) => has(view, RIGHT) === false && isDown(view),
);

export const corrected = goal((view) => {
  if (has(view, WRONG)) return '';
  if (!has(view, RIGHT)) return `The manifest still has no \`${RIGHT}\` flag.`;
  return isDown(view) ? waiting('It’s starting, which can take up to half a minute.') : undefined;
});
