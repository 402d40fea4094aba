/*
 * Answers for the site where there is no network. It is there only after a reader has asked to keep
 * the course, and it keeps nothing itself: see src/offline/site-cache.ts.
 */
const scope = new URL('./', location.href).href;

addEventListener('install', () => skipWaiting());
addEventListener('activate', (event) => event.waitUntil(clients.claim()));

addEventListener('fetch', (event) => {
  const { method, url } = event.request;
  // Whoever asks for the list wants to know whether there is a network.
  if (method !== 'GET' || !url.startsWith(scope) || url.endsWith('/offline.json')) return;
  event.respondWith(answer(event.request));
});

async function answer(request) {
  // What lies there never changes: its name has a hash.
  if (request.url.startsWith(`${scope}_astro/`))
    return (await findKept(request.url)) ?? fetch(request);
  try {
    return await fetch(request);
  } catch (error) {
    const kept = (await findKept(request.url)) ?? (await findKept(`${request.url}/`));
    if (kept !== undefined) return kept;
    if (request.mode !== 'navigate') throw error;
    const lost = await findKept(`${scope}404.html`);
    return lost
      ? new Response(lost.body, { status: 404, headers: lost.headers })
      : Response.error();
  }
}

/** The question mark and what follows it say how to show a page, and not which. */
async function findKept(url) {
  return caches.match(url.replace(/[?#].*?(\/?)$/, '$1'), { ignoreVary: true });
}
