import type { Lesson } from '../../lessons/kit/definition/lesson.ts';
import { isRunCheck } from '../../lessons/kit/tasks/check.ts';
import { checksOf } from '../../lessons/kit/tasks/declare.ts';
import { findObjects, parseTarget } from '../../lessons/kit/tasks/kinds/object-target.ts';
import type { RepairContext } from './repair-context.ts';

const CREATES = /^kubectl (?:-n \S+ )?(?:create|run|expose) /;

/** Commands that delete what the step's tasks have created, so that the reader can do it again. */
export function deleteLeftovers(lesson: Lesson, step: string, { view }: RepairContext): string[] {
  const tasks = lesson.declared?.find(({ id }) => id === step)?.tasks ?? [];
  return tasks
    .filter(({ command = '' }) => CREATES.test(command))
    .flatMap(checksOf)
    .flatMap(
      (check) => (!isRunCheck(check) && check.target?.kind === 'object' && check.target) || [],
    )
    .map(({ object }) => parseTarget(object))
    .filter((target) => target.isOne && findObjects(view, target).length > 0)
    .map(({ name, namespace = 'default', resource }) => {
      const scope = namespace === 'default' ? '' : ` -n ${namespace}`;
      // The step may start with the pod's kubelet stopped, which would leave it Terminating.
      return `kubectl delete ${resource} ${name}${scope}${resource === 'pods' ? ' --force' : ''}`;
    });
}
