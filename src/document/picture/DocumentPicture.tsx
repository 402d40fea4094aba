/*
 * In a narrow window, a document's step gets a picture of the running lab when it's selected. The
 * picture goes at the end of the step and stays there, so the text being read doesn't move.
 */
import { render } from 'preact';
import { frame, onSelect } from '../../chapter/frame/frame.ts';
import { tappedName } from '../../chapter/names/pointing.ts';
import LivePicture from '../../chapter/picture/LivePicture.tsx';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { openSheet } from '../../ui/sheet.ts';
import { isStatusCovered } from './status-cover.ts';
import { findStepBlocks } from './step-blocks.ts';

const PICTURE = '.q-step-picture';

export function showDocumentPictures(session: LabSession): void {
  const show = (): void => {
    if (!session.isReady.peek()) return;
    const blocks = findStepBlocks();
    if (blocks.some((one) => one.matches(PICTURE) || one.querySelector(PICTURE))) return;
    blocks.at(-1)?.after(createPicture(session, blocks));
  };
  onSelect.add(show);
  session.isReady.subscribe(show);
}

/** Shows the cluster under a fault's button, instead of at the end of its step. */
export function showPictureIn(fault: Element, session: LabSession): void {
  if (fault.querySelector(PICTURE)) return;
  const atEnd = findStepBlocks().find((one) => one.matches(PICTURE));
  if (atEnd) render(null, atEnd);
  atEnd?.remove();
  fault.append(createPicture(session, []));
}

/** @param blocks the text whose names bring the diagram into view */
function createPicture(session: LabSession, blocks: readonly Element[]): HTMLElement {
  const place = document.createElement('div');
  place.className = 'q-step-picture not-content';
  tappedName.subscribe((name) => {
    const isPinned = blocks.some((one) => one.contains(name));
    place.toggleAttribute('data-pinned', isPinned);
  });
  place.addEventListener('click', () => {
    // A tap on a pinned picture only lets it go.
    if (tappedName.value) return;
    openSheet();
    session.shownPart.value = 'picture';
  });
  const step = frame.steps[frame.at];
  // The diagram measures its width, so it's drawn once the caller has put it in the text.
  queueMicrotask(() => render(<DocumentPicture session={session} id={step?.id} />, place));
  return place;
}

function DocumentPicture({ session, id }: { session: LabSession; id: string | undefined }) {
  if (isStatusCovered.value) return <p>The live status is hidden. Tap to see the topology.</p>;
  return (
    <>
      <LivePicture session={session} step={session.words.steps.find((one) => one.id === id)} />
      <p>
        {session.isReady.value ? 'Your cluster now. Tap to change it.' : 'Tap to open the lab.'}
      </p>
    </>
  );
}
