import { MINUTE, runPreloaded } from '../../../labs/cluster/kernel/index.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { costOfAsync, type Cost } from './cost.ts';
import { firstCommands, type Chapter } from './first-commands.ts';

/** The simulator's share of the first answer: booting a lab and running one command, in Node. */
export function boot(chapter: Chapter): Promise<Cost> {
  const { command, answer } = firstCommands[chapter];
  return costOfAsync(async () => {
    const { cluster } = await openSession({ lesson: findLesson(chapter)! });
    const { process, output } = cluster.startHidden(cluster.machine('workstation'), command);
    runPreloaded(cluster.awaitExit(process!, MINUTE));
    if (!output.text.includes(answer)) throw new Error(`${command} printed: ${output.text}`);
  });
}
