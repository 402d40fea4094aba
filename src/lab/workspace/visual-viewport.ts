/**
 * Fits the sheet to the area above the on-screen keyboard, so that the prompt stays visible.
 * Browsers differ in whether the keyboard changes the height of the page.
 */
export function trackVisualViewport({ style }: HTMLElement): void {
  const { visualViewport } = window;
  const fit = (): void => {
    // Don't resize the sheet while the reader is zoomed in.
    if (visualViewport === null || visualViewport.scale > 1.01) return;
    style.setProperty('--q-view-top', `${visualViewport.offsetTop}px`);
    style.setProperty('--q-view-height', `${visualViewport.height}px`);
  };
  visualViewport?.addEventListener('resize', fit);
  visualViewport?.addEventListener('scroll', fit);
  fit();
}
