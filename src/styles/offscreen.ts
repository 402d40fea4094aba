/*
 * Turns on offscreen.css for a reader who starts at the top. It's inlined in every page's head.
 *
 * A browser remembers a reader's place in pixels, which only works if every block above it has its
 * real height. So a link to a place, Back, a reload, a search and a jump each get the
 * whole page laid out.
 */
function skipOffscreenBlocks(): void {
  const [arrival] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const { dataset } = document.documentElement;

  // A link to some text, `#:~:text=…`, is in the entry's URL but not in `location`.
  if (arrival?.type === 'navigate' && !(arrival.name + location.hash).includes('#'))
    dataset['skipsOffscreen'] = '';

  // Unlike `hashchange`, `popstate` comes before the browser draws the new place. The page loses
  // the focus when its find bar opens, and a match mustn't move once it has been found.
  const layOutAll = (): void => void delete dataset['skipsOffscreen'];
  for (const type of ['popstate', 'blur']) addEventListener(type, layOutAll);

  // A jump, as with End or the scrollbar, passes blocks without ever showing them.
  let lastY = 0;
  addEventListener('scroll', () => {
    const isJump = scrollY - lastY > 2 * innerHeight;
    lastY = scrollY;
    if (!isJump || !('skipsOffscreen' in dataset)) return;

    // The browser hasn't chosen a block to keep still yet.
    const blocks = document.querySelectorAll('.sl-markdown-content *');
    const anchor = [...blocks].find(
      (block) =>
        block.checkVisibility?.({ contentVisibilityAuto: true }) &&
        block.getBoundingClientRect().top >= 0,
    );
    const top = anchor?.getBoundingClientRect().top ?? 0;
    layOutAll();
    if (anchor) scrollBy({ top: anchor.getBoundingClientRect().top - top, behavior: 'instant' });
  });
}

skipOffscreenBlocks();
