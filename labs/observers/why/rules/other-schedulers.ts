/* Why a pod that asks for another scheduler, such as the reader's own, has no node. */
import type { Pod } from '../../../cluster/api/index.ts';
import { programOf } from '../../state/hosts.ts';
import { listActions } from '../blame/actions.ts';
import { blamePodField } from '../blame/objects.ts';
import { causeOf, type Finding } from '../finding.ts';
import type { World } from '../world.ts';

export function whyOtherSchedulerIdle(world: World, pod: Pod, scheduler: string): Finding {
  const { files, processes } = world.workstation.machine;
  const text =
    `${pod.metadata.name} asks for the scheduler \`${scheduler}\`, ` +
    'which hasn’t assigned it a node.';
  const isNamedIn = (source = ''): boolean => source.split(/[^\w.-]+/).includes(scheduler);
  const script = files
    .list('/root')
    ?.find((name) => /\.(m?[jt]s|sh)$/.test(name) && isNamedIn(files.read(`/root/${name}`)));
  if (!script) {
    const read = ({ spec }: Pick<Pod, 'spec'>): unknown => spec.schedulerName;
    const cause = blamePodField(world, pod, { name: `\`schedulerName: ${scheduler}\``, read });
    return {
      text,
      remarks: ['Nothing here runs a scheduler of that name.'],
      topic: 'scheduler',
      causes: [cause],
    };
  }
  const runner = script.endsWith('.sh') ? 'bash' : 'node';
  const isRunning = [...processes.values()].some(
    (one) => programOf(one) === runner && one.argv.some((word) => word.endsWith(script)),
  );
  const kill = isRunning ? undefined : listActions(world, world.workstation, runner).at(-1);
  const program = {
    text:
      `\`${script}\` is that scheduler, and ` +
      `${isRunning ? 'it’s running' : 'it isn’t running'}.`,
    causes: [causeOf(kill, `ended \`${script}\` with ${kill?.what}`)],
    otherwise: isRunning ? 'Read its output.' : `Start it with \`${runner} ${script}\`.`,
  };
  return { text, topic: 'scheduler', because: [program] };
}
