import type { Scene } from '../../../observers/scene-shape.ts';
import { matches, ran, requested } from '../checks/programs.ts';
import { ranOnce, type Task } from './index.ts';

const KUBECTL = /kubectl (?!config|completion|version)\w/;
const WRITE = /^(POST|PUT|PATCH|DELETE) (?!.*reviews)/;

/** A task to change any API object while `isSo` is true of the cluster. */
export function writeWhile(isSo: (scene: Scene) => boolean): Task {
  return ranOnce(
    (one) => isSo(one.scene) && matches(one, KUBECTL) && requested(one, WRITE),
    ({ programs }) => {
      const last = programs.findLast((one) => matches(one, KUBECTL) && isSo(one.scene));
      if (last === undefined) return undefined;
      if (last.output.includes('already exists')) return 'That name is taken. Choose another.';
      return ran(last, KUBECTL)
        ? 'That only read from the API. Create, change or delete something.'
        : 'If the connection failed or timed out, try again. Failover takes a few seconds.';
    },
  );
}
