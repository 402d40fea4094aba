/* Keeps the frame and the lab's card on the same step, and gives the frame the lab's results. */
import { signal } from '@preact/signals';
import { announcePassed } from '../../chapter/frame/draw-frame.ts';
import { frame, onSelect, selectStep } from '../../chapter/frame/frame.ts';
import type { TextScroll } from '../../chapter/model/chapter.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';

/** The position of the frame's selected step, for the card. */
export const frameAt = signal(0);

export function connectFrame(session: LabSession): void {
  syncSelection(session);
  followResults(session);
}

function syncSelection(session: LabSession): void {
  const hasResults = (): boolean => session.steps.peek().length > 0;
  /** A starting lab opens its current step, so a choice made meanwhile has to wait until then. */
  let isWaiting = frame.isChosen;
  let isFollowingCard = false;
  const showOnCard = (): void => {
    const id = frame.steps[frame.at]?.id;
    if (id !== undefined) session.showStep(id);
  };
  const followCard = (id: string | undefined, move?: TextScroll): void => {
    if (isWaiting) return;
    // Once every step has passed, the card shows none.
    const at = frame.steps.findLastIndex((step) => step.id && (id ?? step.id) === step.id);
    isFollowingCard = true;
    selectStep(at, move);
    isFollowingCard = false;
  };
  const noteSelection = (): void => {
    const selected = frame.steps[frame.at];
    frameAt.value = frame.at;
    session.shownSection.value = selected?.id === undefined ? selected : undefined;
  };
  noteSelection();
  onSelect.add(() => {
    noteSelection();
    if (isFollowingCard) return;
    isWaiting ||= !hasResults();
    showOnCard();
  });
  // The text may begin with a section to read, which stays selected until the card moves on.
  let known = session.firstStep === undefined ? session.shownStep.peek() : undefined;
  session.shownStep.subscribe((id) => {
    if (id !== known) followCard(id);
    known = id;
  });
  session.onNavigate.add((id) => followCard(id, 'return'));
  session.steps.subscribe(() => {
    if (!isWaiting || !hasResults()) return;
    queueMicrotask(() => {
      isWaiting = false;
      showOnCard();
    });
  });
}

function followResults({ isReady, steps, words }: LabSession): void {
  let known: readonly string[] | undefined;
  steps.subscribe((results) => {
    if (results.length === 0) return void (known = undefined);
    const passed = results.filter(({ state }) => state === 'passed').map(({ id }) => id);
    const fresh = words.steps.findLast(({ id }) => passed.includes(id) && !known?.includes(id));
    const justPassed = known && isReady.peek() ? fresh : undefined;
    if (justPassed) announcePassed(justPassed.title);
    known = passed;
    frame.setRun(words.id, passed, justPassed?.id);
  });
}
