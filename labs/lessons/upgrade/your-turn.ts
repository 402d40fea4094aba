/* The task: upgrade the last worker without downtime, although both shop replicas run on it. */
import type { Scene } from '../../observers/scene-shape.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { checkDrained, checkWorker } from './nodes.ts';
import { countFailuresSince, countShopPods, isTrafficRunning } from './shop.ts';

export const RETRY = 'bash retry.sh';

export function isAllOnLastWorker(scene: Scene): boolean {
  return countShopPods(scene, 'worker-2') >= 2 && countShopPods(scene, 'worker-1') === 0;
}

/**
 * Judges only the reader's latest attempt, which starts when both replicas were last seen on the
 * last worker. Requests that failed before then don't count.
 */
export function checkLastWorker(view: LabView): string | undefined {
  const scenes = [...view.commands.map(({ scene }) => scene), view.scene];
  const start = scenes.findLastIndex(isAllOnLastWorker);
  if (start === -1) return `Run \`${RETRY}\` to set up the task.`;
  const attempt = scenes.slice(start);
  if (!isTrafficRunning(view.scene))
    return 'The traffic has stopped. Run `systemctl start traffic`.';
  if (!attempt.every(isTrafficRunning)) {
    return `The traffic was stopped for a while. Run \`${RETRY}\` to try again.`;
  }
  const failures = countFailuresSince(view, attempt[0]!.atUs);
  if (failures > 0) {
    const count = failures === 1 ? 'One request' : `${failures} requests`;
    return `${count} failed. Work out why, then run \`${RETRY}\` to try again.`;
  }
  return checkWorker(view, 'worker-2') ?? checkDrained(attempt, 'worker-2');
}
