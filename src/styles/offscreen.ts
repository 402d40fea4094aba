/*
 * Turns on offscreen.css for a reader who starts at the top. It's inlined in every page's head.
 *
 * A browser remembers a reader's place in pixels, which only works if every block above it has its
 * real height. So a link to a place, Back, a reload and a search each get the whole page laid out.
 */
function skipOffscreenBlocks(): void {
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const { dataset } = document.documentElement;

  // A link to some text, `#:~:text=…`, is in the entry's URL but not in `location`.
  if (arrival?.type === 'navigate' && !(arrival.name + location.hash).includes('#'))
    dataset['skipsOffscreen'] = '';

  // Unlike `hashchange`, `popstate` comes before the browser draws the new place. The page loses
  // the focus when its find bar opens, and a match mustn't move once it has been found.
  for (const type of ['popstate', 'blur']) {
    addEventListener(type, () => delete dataset['skipsOffscreen']);
  }
}

skipOffscreenBlocks();
