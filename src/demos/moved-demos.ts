import { linkTo } from '../link-to.ts';

/** Demos that a page used to have, and a page that has them now. Links and embeds are permanent. */
const HOMES = new Map([['demo-reconcile', '/answers/kubectl-apply/']]);

/** Follows a link or an embed to a demo that this page no longer has. */
export function followMovedDemo(): void {
  const { hash, search } = location;
  const id = new URLSearchParams(search).get('embed') ?? hash.slice(1);
  const home = HOMES.get(id);
  if (home && !document.getElementById(id)) location.replace(linkTo(home) + search + hash);
}
