/* Finds the figure that a link with an edited rule is for. rule/rule-link.ts reads the rest. */

export const EDIT_MARK = '&edit=';

export function findLinkedEdit(hash: string): { id: string; packed: string } | undefined {
  const at = hash.indexOf(EDIT_MARK);
  if (at === -1) return undefined;
  return { id: hash.slice(1, at), packed: hash.slice(at + EDIT_MARK.length) };
}

/** Such a fragment is no element's id, so the browser doesn't scroll to it. */
export function scrollToLinkedEdit(): void {
  const linked = findLinkedEdit(location.hash);
  if (linked) scrollToPart(document.getElementById(linked.id), 'start');
}

/** A link's note and edit make a figure taller, which can push its button off a phone's screen. */
export function revealButton(root: HTMLElement): void {
  scrollToPart(root.querySelector('.q-figure-bar'), 'nearest');
}

function scrollToPart(part: Element | null, block: ScrollLogicalPosition): void {
  // In a frame, this would scroll someone else's page.
  if (document.documentElement.hasAttribute('data-embed')) return;
  part?.scrollIntoView({ behavior: 'instant', block });
}
