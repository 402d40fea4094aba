/* Runs the commands of a block one after another, by pressing their own Run buttons. */
import type { Run } from '../../components/run.ts';
import { onActivity, type CommandExit } from '../chapter/activity.ts';

/** The command that a sequence is waiting for. Starting another sequence abandons that one. */
let awaited: { source: Element; resolve: (outcome?: CommandExit) => void } | undefined;

onActivity((activity) => {
  if (activity.type === 'button' && activity.source === awaited?.source) {
    const { resolve } = awaited;
    awaited = undefined;
    resolve(activity.outcome);
  }
});

/**
 * Resolves with the command that failed, if one did. It never resolves if the reader rewinds or
 * clears the queue meanwhile, so the remaining commands don't run.
 */
export async function runInOrder(block: Element, mayFail: boolean): Promise<Run | undefined> {
  for (const source of block.querySelectorAll<Run>('q-run')) {
    const outcome = await new Promise<CommandExit | undefined>((resolve) => {
      awaited = { source, resolve };
      source.querySelector<HTMLElement>('[data-do=run]')!.click();
    });
    if (outcome?.code && !mayFail) return source;
  }
  return undefined;
}
