// A custom element whose script is missing still renders, so the page looks right and does nothing.
import type { HTMLElement } from 'node-html-parser';
import { oncePerBuild } from '../../../src/curriculum/once-per-build.ts';
import { initialScripts, readScript } from '../page-scripts.ts';

/** Only the course's own. A team's page may get its elements from anywhere. */
const OWN_ELEMENT = /^q-/;
const DEFINITION = /customElements\.define\(\s*["'`]([\w-]+)/g;

/**
 * @param site the built site's folder, ending in `/`
 * @param path the page's file in that folder
 * @throws if none of the scripts that the page loads up front defines one of its elements
 */
export function assertElementsDefined(site: string, path: string, page: HTMLElement): void {
  const tags = new Set(page.getElementsByTagName('*').map(({ rawTagName }) => rawTagName));
  const defined = [
    ...page.querySelectorAll('script[type="module"]').flatMap(({ rawText }) => definedBy(rawText)),
    ...initialScripts(site, page).flatMap((file) => readDefined(site + file)),
  ];
  const missing = [...tags].find((tag) => OWN_ELEMENT.test(tag) && !defined.includes(tag));
  if (missing === undefined) return;
  throw new Error(
    `${path} has a <${missing}>, but no script that defines it. Astro writes a component's script only at its first use, so check whether that use is in content that the page leaves out.`,
  );
}

const readDefined = oncePerBuild((path: string) => definedBy(readScript(path)));

function definedBy(code: string): string[] {
  return Array.from(code.matchAll(DEFINITION), ([, name]) => name!);
}
