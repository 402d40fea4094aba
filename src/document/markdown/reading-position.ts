/*
 * A Markdown lab's text appears after the page has loaded, which is too late for the browser to
 * restore the scroll position. So the page keeps it in its history entry.
 */
import { holdStep } from '../../chapter/frame/follow-scroll.ts';
import { frame } from '../../chapter/frame/frame.ts';

interface Position {
  readonly readingY?: number;
  /** Next can stop in the previous step's text, so the position doesn't tell the step. */
  readonly readingStep?: number;
}

/** Safari limits how often a page may call `replaceState`. */
const SAVE_DELAY_MS = 400;

/** Call this once the text is on the page. Returns whether there was a position to restore. */
export function keepReadingPosition(): boolean {
  const { readingStep, readingY } = (history.state ?? {}) as Position;
  if (readingY !== undefined) restore(readingY);
  if (readingStep) holdStep(readingStep);
  let timer: ReturnType<typeof setTimeout> | undefined;
  addEventListener('scroll', () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      const position: Position = { readingY: scrollY, readingStep: frame.at };
      history.replaceState({ ...(history.state as object), ...position }, '');
    }, SAVE_DELAY_MS);
  });
  return readingY !== undefined;
}

/** The page grows when the step card appears, so a position near its end takes a second try. */
function restore(top: number): void {
  scrollTo({ top, behavior: 'instant' });
  const reached = scrollY;
  if (reached >= top - 1) return;
  const observer = new ResizeObserver(() => {
    if (scrollY === reached) scrollTo({ top, behavior: 'instant' });
    // Either it worked, or the reader has scrolled since.
    if (scrollY !== reached) observer.disconnect();
  });
  observer.observe(document.body);
}
