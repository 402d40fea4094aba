/* Runs the commands of a block one after another, by pressing their own Run buttons. */
import { onActivity, type CommandExit } from '../activity.ts';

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
 * Resolves with whether the command succeeded. It never resolves if the reader rewinds or
 * clears the queue meanwhile, so the remaining commands don't run.
 */
export async function runAndWait(source: Element): Promise<boolean> {
  const outcome = await new Promise<CommandExit | undefined>((resolve) => {
    awaited = { source, resolve };
    source.querySelector<HTMLElement>('[data-do=run]')!.click();
  });
  return !outcome?.code;
}
