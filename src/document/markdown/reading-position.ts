/*
 * A Markdown lab's text appears after the page has loaded, which is too late for the browser to
 * restore the scroll position. So the page keeps it in its history entry.
 */

/** Safari limits how often a page may call `replaceState`. */
const SAVE_DELAY_MS = 400;

/** Call this once the text is on the page. Returns whether there was a position to restore. */
export function keepReadingPosition(): boolean {
  const { readingY } = (history.state ?? {}) as { readingY?: number };
  if (readingY !== undefined) restore(readingY);
  let timer: ReturnType<typeof setTimeout> | undefined;
  addEventListener('scroll', () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      history.replaceState({ ...(history.state as object), readingY: scrollY }, '');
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
