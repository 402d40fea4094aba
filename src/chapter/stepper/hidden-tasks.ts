import type { ChecklistTask } from '../../../labs/lessons/kit/definition/steps.ts';

/** Announces the tasks that are hidden, since a list that looks complete makes readers move on. */
export function formatHiddenTasks(upcoming: readonly ChecklistTask[]): string {
  const count = upcoming.filter(({ isSpoiler }) => isSpoiler).length;
  if (count === 0) return '';
  return count === 1 ? '1 more task follows.' : `${count} more tasks follow.`;
}
