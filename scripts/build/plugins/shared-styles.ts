// Astro copies each small stylesheet into every page that might need it, and joins neighbors. The
// lab's panes have dozens, which add up to 40 kB a page. This moves each long run to a file that
// pages share, and links it in the same place, because the order of the rules matters.
import { createHash } from 'node:crypto';
import type { HtmlEditor } from '../../../src/ui/edit-html.ts';

/** A stylesheet up to this size joins its neighbors, so it doesn't split a run into two files. */
const JOINED_MAX_BYTES = 16_000;
/** A shorter run isn't worth a request. */
const LINKED_MIN_CHARS = 4_000;

/** For Vite's `assetsInlineLimit`. Other assets keep its default. */
export function isJoined(file: string, content: Buffer): boolean | undefined {
  return file.endsWith('.css') ? content.length <= JOINED_MAX_BYTES : undefined;
}

/** @returns the files that the page now links to, by their paths in the site */
export function linkStyles(page: HtmlEditor, base: string): Map<string, string> {
  const files = new Map<string, string>();
  for (const style of page.root.querySelector('head')?.querySelectorAll('style') ?? []) {
    const css = style.rawText;
    if (css.length < LINKED_MIN_CHARS || Object.keys(style.attrs).length > 0) continue;
    const path = `_astro/styles.${createHash('sha256').update(css).digest('hex').slice(0, 8)}.css`;
    files.set(path, css);
    page.replace(style, `<link rel="stylesheet" href="${base}${path}">`);
  }
  return files;
}
