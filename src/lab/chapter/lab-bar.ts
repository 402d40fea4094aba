/* The progress in the bar that opens the lab on a narrow window: see TwoColumnContent.astro. */
import type { LabSession } from '../session/lab-session.ts';

/** How long the bar names a step that has just passed. */
const ANNOUNCEMENT_MS = 6_000;

function findStatus(): HTMLElement | null {
  return document.querySelector('.split-jump [role=status]');
}

/** Switches the bar from the chapter's first lab to another. `stepIds` are separated by spaces. */
export function setBarLab(title: string, stepIds: string): void {
  const status = findStatus();
  if (!status) return;
  status.dataset['steps'] = stepIds;
  status.parentElement!.replaceChildren(title, status);
}

/** Shows how many of the lab's steps are among `passed`, and `announcement` before that. */
export function showBarProgress(passed: readonly string[], announcement?: string): void {
  const status = findStatus();
  const ids = status?.dataset['steps']?.split(' ');
  if (!status || !ids?.[0]) return;
  const count = `${ids.filter((id) => passed.includes(id)).length} of ${ids.length} steps done`;
  const text = announcement === undefined ? count : `${announcement} ${count}`;
  if (status.textContent !== text) status.textContent = text;
  status.toggleAttribute('data-news', announcement !== undefined);
}

/** Keeps the bar up to date, and announces each step that the reader passes. */
export function followBarProgress({ isReady, steps, words }: LabSession): void {
  let known: readonly string[] | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  steps.subscribe((results) => {
    if (results.length === 0) return void (known = undefined);
    const passed = results.filter(({ state }) => state === 'passed').map(({ id }) => id);
    if (passed.length === known?.length) return;
    const fresh = words.steps.findLast(({ id }) => passed.includes(id) && !known?.includes(id));
    const shouldAnnounce = known !== undefined && fresh !== undefined && isReady.peek();
    known = passed;
    clearTimeout(timer);
    showBarProgress(passed, shouldAnnounce ? `Done: ${fresh.title}.` : undefined);
    if (shouldAnnounce) timer = setTimeout(() => showBarProgress(passed), ANNOUNCEMENT_MS);
  });
}
