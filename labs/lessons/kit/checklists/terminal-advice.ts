import type { LabView } from '../definition/lesson.ts';
import { failed, matches } from '../checks/programs.ts';
import type { ChecklistTask } from '../definition/steps.ts';

const WATCH = /kubectl get .*--watch=true/;

/** Explains a right command that can't do the task: it's on the wrong host, or hasn't ended. */
export function adviseOnTerminal(
  view: LabView,
  { command = '' }: ChecklistTask,
): string | undefined {
  if (
    command.startsWith('kubectl get') &&
    !command.includes('--watch') &&
    view.running?.().some((one) => matches(one, WATCH))
  ) {
    return 'Once you’ve seen it, press Ctrl+C to end the watch.';
  }
  const last = view.programs.findLast((one) => !matches(one, /(ssh|bash|sleep)\b/));
  if (last === undefined) return undefined;
  const { machine, output } = last;
  if (failed(last, /kubectl /) && machine !== 'workstation' && output.includes('localhost:8080')) {
    return (
      `\`kubectl\` isn’t set up on \`${machine}\`. Run it on the workstation: \`exit\` ends an ` +
      `\`ssh\` session.`
    );
  }
  return failed(last, /etcdctl /) && machine === 'workstation' && output.includes('127.0.0.1:2379')
    ? 'etcd isn’t on your workstation. Run `etcdctl` on its host, with `ssh`.'
    : undefined;
}
