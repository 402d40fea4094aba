/*
 * Turns on offscreen.css for a reader who starts at the top. It's inlined in every page's head.
 *
 * A browser remembers a reader's place in pixels, which only works if every block above it has its
 * real height. So a link to a heading, Back and a reload each get the whole page laid out.
 */
function skipOffscreenBlocks(): void {
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const { dataset } = document.documentElement;

  if (arrival?.type === 'navigate' && location.hash === '') dataset['skipsOffscreen'] = '';
  // Unlike `hashchange`, this comes before the browser draws the new place.
  addEventListener('popstate', () => delete dataset['skipsOffscreen']);
}

skipOffscreenBlocks();
