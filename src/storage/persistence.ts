const ASKED = 'quorate:persistence-requested';

/**
 * Asks the browser not to evict the site's storage. Firefox shows a prompt, so call this only after
 * the reader has earned some progress or saved the site. Other browsers decide by how much the
 * site is used, so a refusal is worth retrying on the next visit.
 */
export function requestPersistence(): void {
  try {
    // An embedded lab shouldn't raise a prompt on someone else's site.
    if (window !== top || sessionStorage.getItem(ASKED) !== null) return;
    sessionStorage.setItem(ASKED, '');
    navigator.storage.persist().catch(() => undefined);
  } catch {
    // Storage is blocked, or the page isn't served over HTTPS.
  }
}
