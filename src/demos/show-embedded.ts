/* A page that shows one of its demos in a frame, and its side of public/embed.js. */

export function showEmbedded(roots: readonly HTMLElement[]): void {
  const wanted = new URLSearchParams(location.search).get('embed');
  if (!wanted?.startsWith('demo-')) return;
  const named = document.getElementById(wanted);
  const root = named?.closest<HTMLElement>('[data-demo]') ?? roots[0]!;
  root.classList.add('is-embedded');
  for (let holder = root.parentElement!; holder !== document.body; holder = holder.parentElement!)
    holder.classList.add('holds-embed');
  if (named?.dataset['panelAnchor']) root.dataset['only'] = named.dataset['panelAnchor'];
  reportHeight(root);
}

/** Tells the parent page the height of an embedded demo. */
function reportHeight(root: HTMLElement): void {
  const post = (): void => {
    const height = Math.ceil(root.getBoundingClientRect().bottom + scrollY);
    // A height is no secret, and the parent may hide its origin.
    parent.postMessage({ type: 'quorate:resize', height }, '*');
  };
  new ResizeObserver(post).observe(root);
  // The parent's script may load after this page has.
  addEventListener('message', ({ data, source }) => {
    if (source === parent && data?.type === 'quorate:measure') post();
  });
}
